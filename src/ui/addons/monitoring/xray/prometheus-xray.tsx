import './texts.ts';
import { useText } from '../../../kit/i18n.ts';
import { useObjects, useRosterEntry, useSessionState } from '../../../session/hooks.ts';
import { Notice, Updating } from '../../../widgets/server-query/query-panel.tsx';
import { Stages } from '../../../widgets/stages/stages.tsx';
import { useXrayView, XrayViewSwitch } from '../../../xray/frame/view-switch.tsx';
import { GenericXray } from '../../../xray/generic/generic-xray.tsx';
import { useMetrics } from '../panel/use-metrics.ts';
import { AlertStage, NotificationStage, RuleStage } from './alert-stages.tsx';
import { GraphView } from './graph-view.tsx';
import { MonitorView } from './monitor-view.tsx';
import { alertPipelineOf } from './pipeline-model.ts';
import { DiscoveryStage, SamplesStage, ScrapeStage } from './scrape-stages.tsx';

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
  const about = useSessionState((state) => state.xrayAbout);
  return (
    <>
      <XrayViewSwitch views={views} labelOf={(id) => t(`prometheus.view.${id}`)} clearsAbout />
      {view === 'pipeline' && <PipelineView about={about} />}
      {view === 'graph' && <GraphView query={about || 'up'} />}
      {view === 'monitors' && <MonitorView about={about} />}
      {view === 'details' && <GenericXray part={part} />}
    </>
  );
}

function PipelineView({ about }: { readonly about: string }) {
  const t = useText();
  const { now, isOutdated } = useMetrics([], 0, 1);
  if (!now)
    return <Notice>{t(now === null && !isOutdated ? 'metrics.notRunning' : 'metrics.asking')}</Notice>;
  const props = { pipeline: alertPipelineOf(now, about), us: now.atUs };
  return (
    <>
      <Updating isOutdated={isOutdated} />
      <Stages label={t('prometheus.view.pipeline')}>
        <DiscoveryStage {...props} />
        <ScrapeStage {...props} about={about} />
        <SamplesStage {...props} />
        <RuleStage {...props} />
        <AlertStage {...props} />
        <NotificationStage {...props} />
      </Stages>
    </>
  );
}
