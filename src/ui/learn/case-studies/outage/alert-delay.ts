/** Splits the time from an outage to its first notification into the stages that the alert waits for. */
import type {
  MetricLabels,
  MetricsAlert,
  MetricsAnswer,
  MetricsRule,
  NoticeDelivery,
} from '../../../../protocol/addons/metrics.ts';

export type DelayCause = 'scrape' | 'evaluation' | 'notice' | 'for' | 'group-wait';

export interface DelayStage {
  readonly cause: DelayCause;
  readonly fromUs: number;
  readonly toUs: number;
  /** The setting that asks for it: `for` and `group_wait`; 0 for what is nobody's wish. */
  readonly settingInUs: number;
}

export interface AlertDelay {
  readonly rule: MetricsRule;
  readonly labels: MetricLabels;
  /** Prometheus fires an alert a moment before Alertmanager knows of it. */
  readonly isFiring: boolean;
  /** One after the other, without gaps, from the outage on. */
  readonly waits: readonly DelayStage[];
  /** When a receiver is told; it may lie ahead. Infinity while no Alertmanager knows of the alert. */
  readonly toldAtUs: number;
  /** Empty while it is not known. */
  readonly receiver: string;
  readonly delivery: NoticeDelivery;
  readonly isMuted: boolean;
}

interface Found {
  readonly rule: MetricsRule;
  readonly alert: MetricsAlert;
}

const isSame = (a: MetricLabels, b: MetricLabels) =>
  Object.keys(a).length === Object.keys(b).length &&
  Object.entries(a).every(([name, value]) => b[name] === value);

/** When it will fire, at the soonest. */
const firesAtUs = ({ rule, alert }: Found) =>
  alert.firedAtUs >= 0 ? alert.firedAtUs : alert.activeAtUs + rule.holdInUs;

/**
 * The way of the alert that is told first. `failedAtUs` says when the first scrape of an alert's target was begun that got no answer, or undefined where the rule watches no single target.
 * Null as long as nothing is pending.
 */
export function alertDelayOf(
  { rules, notices }: Pick<MetricsAnswer, 'rules' | 'notices'>,
  sinceUs: number,
  failedAtUs: (labels: MetricLabels) => number | undefined,
): AlertDelay | null {
  const all = rules
    .flatMap((rule) => rule.alerts.map((alert): Found => ({ rule, alert })))
    .filter(({ alert }) => alert.activeAtUs >= sinceUs);
  const ways = all.map((found) => {
    const notice = notices.find(({ labels }) => isSame(labels, found.alert.labels));
    return { found, notice, endsAtUs: notice?.toldAtUs ?? firesAtUs(found) };
  });
  // What a silence holds back tells nobody anything: others go first.
  const [first] = ways.sort(
    (a, b) =>
      Number(a.notice?.isMuted ?? false) - Number(b.notice?.isMuted ?? false) || a.endsAtUs - b.endsAtUs,
  );
  if (first === undefined) return null;
  const { found, notice } = first;
  const { rule, alert } = found;
  const failed = failedAtUs(alert.labels);
  const waits: DelayStage[] = [];
  const wait = (cause: DelayCause, toUs: number, settingInUs = 0) => {
    const fromUs = waits.at(-1)?.toUs ?? sinceUs;
    if (toUs > fromUs) waits.push({ cause, fromUs, toUs, settingInUs });
  };
  if (failed !== undefined && failed >= sinceUs && failed < alert.activeAtUs) {
    wait('scrape', failed);
    wait('evaluation', alert.activeAtUs);
  } else wait('notice', alert.activeAtUs);
  wait('for', firesAtUs(found), rule.holdInUs);
  if (notice !== undefined) wait('group-wait', notice.toldAtUs, notice.groupWaitInUs);
  return {
    rule,
    labels: alert.labels,
    isFiring: alert.state === 'firing',
    waits,
    toldAtUs: notice?.toldAtUs ?? Number.POSITIVE_INFINITY,
    receiver: notice?.receiver ?? '',
    delivery: notice?.delivery ?? 'none',
    isMuted: notice?.isMuted ?? false,
  };
}
