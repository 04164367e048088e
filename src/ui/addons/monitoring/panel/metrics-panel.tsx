import { lazy, Suspense, useState } from 'react';
import type { MetricsAnswer } from '../../../../protocol/addons/metrics.ts';
import { useText } from '../../../kit/i18n.ts';
import { useObjects } from '../../../session/hooks.ts';
import { SegmentedControl } from '../../../kit/tabs.tsx';
import { OverviewGraphs, OVERVIEW_QUERIES } from './overview-graphs.tsx';
import { PromqlQueryForm } from './query-form.tsx';
import { QueryView } from './query-view.tsx';
import { RulesView } from './rules-view.tsx';
import { TargetsView } from './targets-view.tsx';
import { type MetricsQueryResults, useMetrics } from './use-metrics.ts';
import { useChartHeight } from '../../../widgets/time-chart/use-chart-height.ts';
import { type TimeWindow, useTimeWindow } from '../../../widgets/time-chart/use-time-window.ts';
import { Notice, QueryPanel, TimeRangePicker } from '../../../widgets/server-query/query-panel.tsx';
import '../texts.ts';

/** Only where the Prometheus Operator is. */
const Monitors = lazy(async () => ({ default: (await import('./monitors/monitors-view.tsx')).MonitorsView }));

const VIEWS = ['query', 'board', 'targets', 'alerts', 'monitors'] as const;
type View = (typeof VIEWS)[number];

const PROMETHEUSES = 'prometheuses.monitoring.coreos.com/';
const MINUTE_IN_US = 60_000_000;
const RANGES_IN_MINUTES = [5, 15, 60];

/** What asks for attention: targets that are down, alerts that are pending or firing. */
function countsOf(answer: MetricsAnswer | null | undefined): Partial<Record<View, number>> {
  if (!answer) return {};
  return {
    targets: answer.targets.filter(({ health }) => health === 'down').length,
    alerts: answer.rules.reduce((sum, { alerts }) => sum + alerts.length, 0),
  };
}

/** What the world's Prometheus knows at the playhead. */
export function MetricsPanel() {
  const t = useText();
  const [view, setView] = useState<View>('query');
  const [query, setQuery] = useState('up');
  const [minutes, setMinutes] = useState(5);
  const window = useTimeWindow(minutes * MINUTE_IN_US);
  const queries = {
    query: query === '' ? [] : [query],
    board: OVERVIEW_QUERIES,
    targets: [],
    alerts: [],
    monitors: [],
  }[view];
  const known = useMetrics(queries, window.startUs, window.stepInUs);
  const counts = countsOf(known.now);
  const hasOperator = useObjects(PROMETHEUSES).length > 0;
  const { ref, heightInPx } = useChartHeight();
  const show = (next: string) => {
    setQuery(next);
    setView('query');
  };
  const toolbar = (
    <>
      <SegmentedControl
        small
        label={t('metrics.views')}
        value={view}
        onChange={setView}
        options={VIEWS.filter((id) => id !== 'monitors' || hasOperator).map((id) => {
          const count = counts[id] ?? 0;
          return { id, label: t(`metrics.view.${id}`), ...(count > 0 ? { count } : {}) };
        })}
      />
      {(view === 'query' || view === 'board') && (
        <TimeRangePicker choicesInMinutes={RANGES_IN_MINUTES} minutes={minutes} onChange={setMinutes} />
      )}
      {view === 'query' && <PromqlQueryForm key={query} query={query} onQuery={show} />}
    </>
  );
  return (
    <QueryPanel ref={ref} label={t('shell.tab.metrics')} answerAtUs={known.now?.atUs} toolbar={toolbar}>
      <Content height={heightInPx} view={view} known={known} window={window} query={query} onQuery={show} />
    </QueryPanel>
  );
}

interface ContentProps {
  /** Room for a graph, in pixels. */
  readonly height: number;
  readonly view: View;
  readonly known: MetricsQueryResults;
  readonly window: TimeWindow;
  readonly query: string;
  readonly onQuery: (query: string) => void;
}

function Content({ height, view, known, window, query, onQuery }: ContentProps) {
  const t = useText();
  const { now } = known;
  if (view === 'monitors')
    return (
      <Suspense fallback={null}>
        <Monitors targets={now?.targets ?? []} isStopped={now === null} />
      </Suspense>
    );
  if (now === undefined) return <Notice>{t('metrics.asking')}</Notice>;
  if (now === null) return <Notice>{t('metrics.notRunning')}</Notice>;
  if (view === 'targets') return <TargetsView {...now} />;
  if (view === 'alerts') return <RulesView rules={now.rules} onQuery={onQuery} />;
  if (view === 'board')
    return <OverviewGraphs height={height} window={window} known={known} onQuery={onQuery} />;
  return <QueryView height={height} query={query} window={window} known={known} />;
}
