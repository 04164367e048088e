/** Follows one target through Prometheus: discovery, scrape, rule, alert and notification. */
import { groupBy } from '../../../../base/collections/group-by.ts';
import type {
  MetricLabels,
  MetricsAlert,
  MetricsAnswer,
  MetricsNotice,
  MetricsRule,
  MetricsTarget,
} from '../../../../protocol/addons/metrics.ts';
import { seriesText } from '../panel/series-names.ts';

export interface DiscoverySource {
  /** A role of `kubernetes_sd_configs`, or `static`. */
  readonly role: string;
  readonly targetCount: number;
}

export interface JobHealth {
  /** The `job` label. */
  readonly name: string;
  readonly upCount: number;
  readonly count: number;
}

export interface AlertPipeline {
  readonly sources: readonly DiscoverySource[];
  readonly jobs: readonly JobHealth[];
  /** Undefined if no target matches. */
  readonly target: MetricsTarget | undefined;
  readonly rule: MetricsRule | undefined;
  readonly alert: MetricsAlert | undefined;
  /** When the alert fired or will fire. */
  readonly firesAtUs: number;
  readonly notice: MetricsNotice | undefined;
}

const STATE_RANK = { firing: 0, pending: 1, inactive: 2 } as const;

const hasLabels = (labels: MetricLabels, wanted: MetricLabels): boolean =>
  Object.entries(wanted).every(([name, value]) => labels[name] === value);

const identityOf = ({ labels: { job = '', instance = '' } }: MetricsTarget): MetricLabels => ({
  job,
  instance,
});

/** The target's `up` series, as a PromQL selector. */
export const upQueryOf = (target: MetricsTarget): string => `up${seriesText(identityOf(target))}`;

/** `job`, `instance` and `pod` labels match by value; a monitor matches by `NAMESPACE/NAME`. */
const isNamed = ({ job, labels }: MetricsTarget, word: string): boolean =>
  [labels['job'], labels['instance'], labels['pod']].includes(word) || job.includes(`/${word}/`);

function sourcesOf({ jobs, targets }: MetricsAnswer): readonly DiscoverySource[] {
  const roleOf = new Map(jobs.map(({ name, roles }) => [name, roles[0] ?? 'static']));
  return [...new Set(roleOf.values())].map((role) => ({
    role,
    targetCount: targets.filter(({ job }) => roleOf.get(job) === role).length,
  }));
}

function jobHealthOf(targets: readonly MetricsTarget[]): readonly JobHealth[] {
  const groups = groupBy(targets, ({ labels, job }) => labels['job'] ?? job);
  return Array.from(groups, ([name, all]) => ({
    name,
    upCount: all.filter(({ health }) => health === 'up').length,
    count: all.length,
  })).sort((a, b) => a.name.localeCompare(b.name, 'en'));
}

/** Prefers a target that is down, and then one with a readable name. */
function pickTarget(targets: readonly MetricsTarget[], words: readonly string[]): MetricsTarget | undefined {
  const rank = ({ health, labels }: MetricsTarget) =>
    (health === 'down' ? 0 : 2) + (labels['job'] === 'kubelet' ? 0 : 1);
  return targets
    .filter((target) => words.every((word) => isNamed(target, word)))
    .sort((a, b) => rank(a) - rank(b))[0];
}

/** A rule is only evaluated every `intervalInUs`, so `for` is rounded up to that. */
function firingTimeOf(rule: MetricsRule | undefined, alert: MetricsAlert | undefined): number {
  if (rule === undefined || alert === undefined) return Number.POSITIVE_INFINITY;
  if (alert.firedAtUs >= 0) return alert.firedAtUs;
  return alert.activeAtUs + Math.ceil(rule.holdInUs / rule.intervalInUs) * rule.intervalInUs;
}

/** `about` has space-separated words that name a rule or a target. Without any, the worst target is followed. */
export function alertPipelineOf(answer: MetricsAnswer, about: string): AlertPipeline {
  const words = about.split(' ').filter(Boolean);
  const rules = answer.rules.filter(({ kind }) => kind === 'alerting');
  const named = rules.find(({ name }) => words.includes(name));
  const targetWords = words.filter((word) => word !== named?.name);
  const target = pickTarget(answer.targets, targetWords);
  const isOwn = ({ labels }: MetricsAlert) => target !== undefined && hasLabels(labels, identityOf(target));
  const isFree = targetWords.length === 0;
  const rule =
    named ??
    rules.find(({ alerts }) => alerts.some(isOwn)) ??
    (isFree ? rules.toSorted((a, b) => STATE_RANK[a.state] - STATE_RANK[b.state]) : rules)[0];
  const alert = rule?.alerts.find(isOwn) ?? (isFree ? rule?.alerts[0] : undefined);
  const notice = alert && answer.notices.find(({ labels }) => hasLabels(labels, alert.labels));
  return {
    sources: sourcesOf(answer),
    jobs: jobHealthOf(answer.targets),
    target,
    rule,
    alert,
    firesAtUs: firingTimeOf(rule, alert),
    notice,
  };
}

/** Why the alert has its state. Undefined if no evaluation has had a result. */
export function alertReasonOf({
  rule,
  alert,
}: Pick<AlertPipeline, 'rule' | 'alert'>): MetricsAlert['state'] | 'elsewhere' | undefined {
  if (alert !== undefined) return alert.state;
  if (rule === undefined || rule.evaluatedAtUs < 0 || rule.error !== '') return undefined;
  return rule.alerts.length > 0 ? 'elsewhere' : 'inactive';
}
