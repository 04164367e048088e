import './texts.ts';
import type { MetricLabels } from '../../../../protocol/addons/metrics.ts';
import { useText } from '../../../kit/i18n.ts';
import { type Direction, showForm } from '../../../narration/direction.ts';
import { insideAboutOf } from '../../../session/canvas.ts';
import { setInside } from '../../../session/change-canvas.ts';
import { useObjects, useRosterEntry, useSession, useSessionState } from '../../../session/hooks.ts';
import { Notice, Updating } from '../../../widgets/server-query/query-panel.tsx';
import { Note, SubjectPicker } from '../../../widgets/stages/stages.tsx';
import { InScene } from '../../../inside/frame/in-scene.tsx';
import { useXrayView, XrayControls, XrayViewSwitch } from '../../../inside/frame/view-switch.tsx';
import { GenericXray } from '../../../inside/generic/generic-xray.tsx';
import { useMetrics } from '../panel/use-metrics.ts';
import { GraphView } from './graph-view.tsx';
import { PipelineFacts } from './pipeline-facts.tsx';
import { alertPipelineOf } from './pipeline-model.ts';

const MONITORS = 'servicemonitors.monitoring.coreos.com/';

const VIEWS = {
  plain: ['pipeline', 'graph', 'details'],
  managed: ['pipeline', 'monitors', 'graph', 'details'],
  operator: ['monitors', 'pipeline', 'graph', 'details'],
} as const;

/** The X-ray of Prometheus, Alertmanager and the Prometheus Operator. */
export function PrometheusXray({ part }: { readonly part: string }) {
  const t = useText();
  const isManaged = useObjects('prometheuses.monitoring.coreos.com/').length > 0;
  const isOperator = useRosterEntry(part)?.kind === 'prometheus-operator';
  const views = VIEWS[isOperator ? 'operator' : isManaged ? 'managed' : 'plain'];
  const view = useXrayView(views);
  const about = useSessionState(insideAboutOf);
  return (
    <>
      <XrayViewSwitch views={views} labelOf={(id) => t(`prometheus.view.${id}`)} clearsAbout />
      {(view === 'pipeline' || view === 'details') && (
        <PipelineView about={about} isDetails={view === 'details'} />
      )}
      {view === 'graph' && <GraphView query={about || 'up'} />}
      {view === 'monitors' && <MonitorView about={about} />}
      {view === 'details' && <GenericXray part={part} />}
    </>
  );
}

function MonitorView({ about }: { readonly about: string }) {
  const t = useText();
  const session = useSession();
  const monitors = useObjects(MONITORS).map(({ key }) => key.slice(MONITORS.length));
  const chosen = monitors.find((monitor) => about === '' || `/${about}`.endsWith(`/${monitor}`));
  return (
    <>
      <XrayControls>
        <SubjectPicker
          label="ServiceMonitor"
          value={chosen ?? ''}
          options={monitors}
          onChange={(next) => setInside(session, { about: next })}
        />
      </XrayControls>
      <InScene pictures={chosen ? [showForm('targets', MONITORS + chosen)] : []}>
        <Notice>{about === '' ? t('monitors.none') : t('prometheus.monitor.missing', { about })}</Notice>
      </InScene>
    </>
  );
}

/** The scene draws the scrapes of a kubelet or a Pod. */
function picturesOf({ job, instance, namespace, pod }: MetricLabels): readonly Direction[] {
  if (job === 'kubelet') return [showForm('alert', `kubelet/${instance}`)];
  return pod === undefined ? [] : [showForm('alert', `pods/${namespace}/${pod}`)];
}

function PipelineView({ about, isDetails }: { readonly about: string; readonly isDetails: boolean }) {
  const t = useText();
  const session = useSession();
  const { now, isOutdated } = useMetrics([], 0, 1);
  if (!now)
    return <Notice>{t(now === null && !isOutdated ? 'metrics.notRunning' : 'metrics.asking')}</Notice>;
  const pipeline = alertPipelineOf(now, about);
  return (
    <>
      <Updating isOutdated={isOutdated} />
      <XrayControls>
        <SubjectPicker
          label={t('prometheus.scrape.jobs')}
          value={pipeline.target?.labels['job'] ?? ''}
          options={pipeline.jobs.map(({ name }) => name)}
          onChange={(next) => setInside(session, { about: next })}
        />
      </XrayControls>
      {pipeline.target === undefined && (
        <Note>{about === '' ? t('metrics.noTargets') : t('prometheus.scrape.noMatch', { about })}</Note>
      )}
      <InScene pictures={isDetails ? [] : picturesOf(pipeline.target?.labels ?? {})}>
        <PipelineFacts pipeline={pipeline} us={now.atUs} />
      </InScene>
    </>
  );
}
