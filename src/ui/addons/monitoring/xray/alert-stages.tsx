/** The last three stages of the pipeline: how samples become a notification. */
import type { MetricsNotice } from '../../../../protocol/addons/metrics.ts';
import { useText } from '../../../kit/i18n.ts';
import { StatusShape } from '../../../kit/status-glyph.tsx';
import { useRoster } from '../../../session/hooks.ts';
import { Meter, Note, Snippet, Stage, Status } from '../../../widgets/stages/stages.tsx';
import css from './prometheus-xray.module.css';
import { lookOf, type PipelineStageProps, settingText, wholeSeconds } from './stage-props.ts';

const ALERT_STATES = [
  ['inactive', 'ready'],
  ['pending', 'pending'],
  ['firing', 'failed'],
] as const;

export function RuleStage({ pipeline: { rule, stage }, us }: PipelineStageProps) {
  const t = useText();
  if (rule === undefined)
    return (
      <Stage title={t('prometheus.rule')} subject="rule" look="empty">
        <Note>{t('metrics.noRules')}</Note>
      </Stage>
    );
  const { name, expression, holdInUs, intervalInUs, evaluatedAtUs, alerts, error } = rule;
  const passedInUs = evaluatedAtUs < 0 ? 0 : us - evaluatedAtUs;
  return (
    <Stage
      title={t('prometheus.rule')}
      aside={t('prometheus.rule.matches', { n: alerts.length })}
      subject="rule"
      look={lookOf(stage === 'rule')}
    >
      <Snippet>
        <div className={css.yaml}>
          <span>alert:</span> <b>{name}</b>
          <span>expr:</span> <b title={expression}>{expression}</b>
          <span>for:</span> <b>{settingText(holdInUs)}</b>
        </div>
      </Snippet>
      {error !== '' && <Status status="failed">{error}</Status>}
      <Meter
        label={t('prometheus.rule.every', { time: settingText(intervalInUs) })}
        value={
          evaluatedAtUs < 0 ? '' : t('prometheus.next', { time: wholeSeconds(intervalInUs - passedInUs) })
        }
        share={passedInUs / intervalInUs}
      />
    </Stage>
  );
}

export function AlertStage({ pipeline: { rule, alert, firesAtUs, stage }, us }: PipelineStageProps) {
  const t = useText();
  const state = alert?.state ?? 'inactive';
  const left = wholeSeconds(Math.abs(firesAtUs - us));
  return (
    <Stage title={t('prometheus.alert')} subject="alert" look={lookOf(stage === 'alert', rule !== undefined)}>
      <div className={css.states}>
        {ALERT_STATES.map(([name, status]) => (
          <span key={name} aria-current={name === state} data-state={name}>
            {name === state && <StatusShape status={status} />}
            {name}
          </span>
        ))}
      </div>
      <Note>{t(`prometheus.alert.${state}`)}</Note>
      <Meter
        label={<code>for: {settingText(rule?.holdInUs ?? 0)}</code>}
        value={
          alert && t(state === 'firing' ? 'prometheus.alert.fired' : 'prometheus.alert.fires', { time: left })
        }
        share={alert === undefined ? 0 : (us - alert.activeAtUs) / Math.max(1, firesAtUs - alert.activeAtUs)}
      />
    </Stage>
  );
}

export function NotificationStage({ pipeline: { alert, notice, groupSize, stage }, us }: PipelineStageProps) {
  const t = useText();
  const isRunning = useRoster().some(({ kind }) => kind === 'alertmanager');
  const waiting = alert?.state === 'firing' ? 'prometheus.notice.sending' : 'prometheus.notice.none';
  return (
    <Stage
      title="Alertmanager"
      aside={notice && t('prometheus.notice.alerts', { n: groupSize })}
      subject="notification"
      look={lookOf(stage === 'notification', notice !== undefined)}
    >
      {notice !== undefined ? (
        <Notification notice={notice} us={us} />
      ) : (
        <p className={css.middle}>
          {isRunning ? t(waiting) : <Status status="stopped">{t('prometheus.notice.stopped')}</Status>}
        </p>
      )}
    </Stage>
  );
}

function Notification({ notice, us }: { readonly notice: MetricsNotice; readonly us: number }) {
  const t = useText();
  const { receiver, hasReader, isMuted, startsAtUs, toldAtUs, groupWaitInUs } = notice;
  const isDue = toldAtUs <= us;
  const time = wholeSeconds(Math.abs(toldAtUs - us));
  // An alert that joins a group after its first notification waits for the next group_interval.
  const isLate = toldAtUs - startsAtUs > groupWaitInUs + 1_000_000;
  const outcome = isMuted ? 'muted' : isDue ? 'sent' : 'grouping';
  return (
    <>
      <div className={css.outcome}>
        <Status status={({ muted: 'unknown', sent: 'ready', grouping: 'pending' } as const)[outcome]}>
          {t(`prometheus.notice.${outcome}`)}
        </Status>
      </div>
      <Note>{t(hasReader ? 'prometheus.notice.receiver' : 'prometheus.notice.noReader', { receiver })}</Note>
      <Meter
        label={<code>{isLate ? 'group_interval' : `group_wait: ${settingText(groupWaitInUs)}`}</code>}
        value={isMuted ? '' : t(isDue ? 'metrics.ago' : 'prometheus.notice.in', { time })}
        share={(us - startsAtUs) / Math.max(1, toldAtUs - startsAtUs)}
      />
    </>
  );
}
