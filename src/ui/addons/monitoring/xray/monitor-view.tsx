/** A ServiceMonitor's way to its targets, in the order in which it takes effect. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { Gate, GateName } from '../../../../protocol/addons/prometheus-operator/chain.ts';
import { useText } from '../../../kit/i18n.ts';
import { useObjects, useSession, useThrottledAtPlayhead } from '../../../session/hooks.ts';
import { Notice, Updating } from '../../../widgets/server-query/query-panel.tsx';
import { Note, Snippet, Stage, Stages, Status, SubjectPicker } from '../../../widgets/stages/stages.tsx';
import { XrayControls } from '../../../xray/frame/view-switch.tsx';
import { useMetrics } from '../panel/use-metrics.ts';
import { selectorChainsAt } from '../panel/monitors/selector-chains.ts';
import { type MonitorProgress, monitorProgressOf } from './monitor-model.ts';
import css from './prometheus-xray.module.css';
import { HEALTH_STATUS, lookOf } from './stage-props.ts';

const TARGETS_MAX = 3;

export function MonitorView({ about }: { readonly about: string }) {
  const t = useText();
  const session = useSession();
  const { now: answer, isOutdated } = useMetrics([], 0, 1);
  const chains = useThrottledAtPlayhead(selectorChainsAt);
  const secrets = useObjects('secrets/').map(({ object }) => object as KubeObject);
  const progress = monitorProgressOf(chains, secrets, answer, about);
  const gate = (name: GateName) => (
    <GateStage name={name} gate={progress?.chain.gates.find((each) => each.name === name)} />
  );
  return (
    <>
      <Updating isOutdated={isOutdated} />
      <XrayControls>
        <SubjectPicker
          label="ServiceMonitor"
          value={progress?.chain.monitor ?? ''}
          options={chains.map(({ monitor }) => monitor)}
          onChange={(xrayAbout) => session.set({ xrayAbout })}
        />
      </XrayControls>
      {progress === undefined ? (
        <Notice>{about === '' ? t('monitors.none') : t('prometheus.monitor.missing', { about })}</Notice>
      ) : (
        <Stages label={t('monitors.label')}>
          {gate('monitor')}
          <ConfigurationStage progress={progress} />
          {gate('service')}
          {gate('pods')}
          {gate('port')}
          <TargetsStage progress={progress} isStopped={answer === null} />
        </Stages>
      )}
    </>
  );
}

function GateStage({ name, gate }: { readonly name: GateName; readonly gate: Gate | undefined }) {
  const t = useText();
  const isShut = gate?.count === 0;
  return (
    <Stage
      title={t(`prometheus.gate.${name}`)}
      subject={`${name}-selector`}
      look={lookOf(isShut, gate !== undefined)}
      isBlocked={isShut}
    >
      {gate === undefined ? (
        <p className={css.middle}>{t('prometheus.gate.skipped')}</p>
      ) : (
        <>
          <Snippet>
            {t(`prometheus.gate.${name}.field`)}
            <b className={css.selector}>{gate.wanted}</b>
          </Snippet>
          <div className={css.outcome}>
            <Status status={isShut ? 'failed' : 'ready'}>
              {isShut ? t('prometheus.gate.noMatch') : t(`prometheus.gate.${name}.count`, { n: gate.count })}
            </Status>
            {gate.there.length > 0 && (isShut || name === 'monitor') && (
              <span>
                {t('prometheus.gate.found')} <code>{gate.there.join(' | ')}</code>
              </span>
            )}
          </div>
        </>
      )}
    </Stage>
  );
}

function ConfigurationStage({ progress: { job, secret, isLoaded } }: { readonly progress: MonitorProgress }) {
  const t = useText();
  const isWritten = secret !== undefined;
  const reload = isLoaded ? (isWritten ? 'loaded' : 'stale') : isWritten ? 'waiting' : 'absent';
  return (
    <Stage
      title={t('prometheus.config')}
      subject="configuration"
      look={lookOf(reload === 'waiting', reload !== 'absent')}
    >
      {isWritten && (
        <Snippet>
          job_name: <b>{job}0</b>
        </Snippet>
      )}
      <Status status={isWritten ? 'ready' : 'failed'}>
        {isWritten ? t('prometheus.config.written', { secret }) : t('prometheus.config.notWritten')}
      </Status>
      <Status
        status={
          ({ loaded: 'ready', stale: 'warning', waiting: 'pending', absent: 'failed' } as const)[reload]
        }
      >
        {t(`prometheus.config.${reload}`)}
      </Status>
    </Stage>
  );
}

function TargetsStage({
  progress: { chain, targets },
  isStopped,
}: {
  readonly progress: MonitorProgress;
  readonly isStopped: boolean;
}) {
  const t = useText();
  return (
    <Stage
      title={t('metrics.view.targets')}
      aside={chain.targets === 0 && targets.length > 0 && t('prometheus.monitor.stale')}
      subject="targets"
      look={lookOf(false, targets.length > 0)}
    >
      <b className={css.count}>{t('prometheus.targets', { n: targets.length })}</b>
      {targets.length === 0 && (
        <Note>{t(isStopped ? 'metrics.notRunning' : 'prometheus.samples.absent')}</Note>
      )}
      {targets.slice(0, TARGETS_MAX).map(({ url, labels, health, error }) => (
        <div key={url} className={css.source} title={error || url}>
          <span>{labels['pod'] ?? labels['instance']}</span>
          <Status status={HEALTH_STATUS[health]}>{health}</Status>
        </div>
      ))}
      {targets.length > TARGETS_MAX && <Note>{t('query.more', { n: targets.length - TARGETS_MAX })}</Note>}
    </Stage>
  );
}
