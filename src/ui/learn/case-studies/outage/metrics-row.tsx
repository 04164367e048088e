/** The outage as Prometheus sees it: scrapes, series and alerts. */
import { BellOff, BellRing, ChartLine, PackageOpen } from 'lucide-react';
import type { MetricSeries, MetricsRule } from '../../../../protocol/addons/metrics.ts';
import { ChartLabel } from '../../../diagram/svg-text.tsx';
import { Button } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { StatusGlyph } from '../../../kit/status-glyph.tsx';
import { formatDuration } from '../../../kit/template.ts';
import { useSession, useSessionState } from '../../../session/hooks.ts';
import { formatMetricValue, gridValuesFor } from '../../../addons/monitoring/panel/graph-scale.ts';
import { seriesLinePath } from '../../../addons/monitoring/panel/line-path.ts';
import { seriesText } from '../../../addons/monitoring/panel/series-names.ts';
import { replayInWorld } from '../../../session/replay-in-world.ts';
import { type OutageAxis, positionOnAxis } from './axis.ts';
import type { AlertDelay } from './alert-delay.ts';
import { ObserverRow } from './observer-row.tsx';
import { LaneBlock } from './lane.tsx';
import css from './outage.module.css';
import type { Scrape } from './scrapes.ts';
import type { OutageData } from './use-outage.ts';
import '../../../addons/monitoring/texts.ts';

const LABEL_ROOM = 480;

const GRAPH_LEAST = 64;
/** Series that have their name in the graph. */
const NAMES_MAX = 4;

interface MetricsRowProps extends OutageData {
  readonly widthInPx: number;
  readonly isLarge: boolean;
  readonly spareInPx: number;
}

/** What Prometheus scraped; a sentence where it knows nothing. */
export function MetricsRow(known: MetricsRowProps) {
  const t = useText();
  const { now } = known.metrics;
  if (now) return <KnownMetrics {...known} />;
  return (
    <ObserverRow
      subject="metrics"
      icon={ChartLine}
      name="Prometheus"
      hint={t('outage.metrics.hint')}
      left={null}
      right={null}
    >
      <p className={css.nothing}>{t(now === null ? 'outage.metrics.dead' : 'metrics.asking')}</p>
    </ObserverRow>
  );
}

/** A graph with a gap, the target that is down, and the alert that becomes of it. */
function KnownMetrics(known: MetricsRowProps) {
  const t = useText();
  const { axis, delay, target, scrapes, graph, widthInPx, isLarge, spareInPx } = known;
  const height = GRAPH_LEAST + spareInPx;
  const us = useSessionState((state) => state.playheadUs);
  const series = graph === undefined || 'error' in graph ? [] : graph.series;
  return (
    <ObserverRow
      subject="metrics"
      icon={ChartLine}
      name="Prometheus"
      hint={t('outage.metrics.hint')}
      left={<Expressions {...known} height={height} />}
      right={
        <div className={css.codes}>
          {!isLarge && <p style={{ height }}>{t('outage.gap')}</p>}
          {target !== null && <LastScrape scrapes={scrapes} />}
          <NotificationStatus delay={delay} us={us} />
        </div>
      }
    >
      {!isLarge && <Lines {...{ series, axis, widthInPx, us, height }} lit={target?.['instance']} />}
      {target !== null && <Scrapes scrapes={scrapes} axis={axis} us={us} />}
      <AlertLane rule={delay?.rule} delay={delay} axis={axis} us={us} />
    </ObserverRow>
  );
}

/** What each row shows, as Prometheus is asked for it; for a projector in a word. */
function Expressions({
  query,
  target,
  delay,
  isLarge,
  height,
}: MetricsRowProps & { readonly height: number }) {
  const t = useText();
  const { name = t('outage.noAlert'), expression = '' } = delay?.rule ?? {};
  return (
    <div className={css.codes}>
      {!isLarge && <code style={{ height, lineHeight: `${height}px` }}>{query}</code>}
      {target !== null && <code>{isLarge ? 'up' : `up${seriesText(target)}`}</code>}
      <code>{isLarge || expression === '' ? name : `${name}: ${expression}`}</code>
    </div>
  );
}

function LastScrape({ scrapes }: { readonly scrapes: readonly Scrape[] }) {
  const t = useText();
  const last = scrapes.at(-1);
  return <p>{last === undefined ? '' : t(last.isUp ? 'outage.scrape.up' : 'outage.scrape.down')}</p>;
}

export function NoMetrics() {
  const t = useText();
  const session = useSession();
  return (
    <ObserverRow
      subject="metrics"
      icon={ChartLine}
      name="Prometheus"
      hint={t('outage.metrics.hint')}
      left={null}
      right={null}
    >
      <p className={css.nothing}>
        {t('outage.metrics.missing')}
        <Button
          size="small"
          icon={PackageOpen}
          onClick={() => void replayInWorld(session, 'standard+prometheus')}
        >
          {t('outage.metrics.add')}
        </Button>
      </p>
    </ObserverRow>
  );
}

function NotificationStatus({ delay, us }: { readonly delay: AlertDelay | null; readonly us: number }) {
  const t = useText();
  if (delay === null) return null;
  if (delay.toldAtUs > us) return <p>{t('outage.notYet')}</p>;
  const Bell = delay.delivery === 'failed' ? BellOff : BellRing;
  return (
    <p className={css.told}>
      <Bell size={14} strokeWidth={1.75} aria-hidden />
      {t(`outage.told.${delay.delivery}`, {
        time: formatDuration(delay.toldAtUs),
        receiver: delay.receiver,
      })}
    </p>
  );
}

interface LinesProps {
  readonly series: readonly MetricSeries[];
  readonly axis: OutageAxis;
  readonly widthInPx: number;
  readonly us: number;
  readonly height: number;
  /** The instance that is gone. */
  readonly lit: string | undefined;
}

const nameOf = ({ labels }: MetricSeries) =>
  labels['instance'] ?? labels['code'] ?? Object.values(labels)[0] ?? '';

const NAME_HEIGHT = 15;

/** Lines of one height share their names; the highest first. */
function namesOf(
  series: readonly MetricSeries[],
): readonly { readonly value: number; readonly names: readonly string[] }[] {
  const groups = new Map<number, string[]>();
  for (const one of series) {
    const [value] = one.values;
    if (value !== undefined) groups.set(value, [...(groups.get(value) ?? []), nameOf(one)]);
  }
  return [...groups].sort(([a], [b]) => b - a).map(([value, names]) => ({ value, names }));
}

/** No scrape, no point: what is missing is a gap, and no zero. */
function Lines({ series, axis, widthInPx, us, height, lit }: LinesProps) {
  const t = useText();
  const scale = gridValuesFor(series.flatMap(({ values }) => values));
  const low = scale[0] as number;
  const high = scale.at(-1) as number;
  const xOf = (at: number) => positionOnAxis(axis, at) * widthInPx;
  const yOf = (value: number) => height - 6 - ((value - low) / (high - low)) * (height - 20);
  const stepInUs = (axis.toUs - axis.fromUs) / 100;
  const isLit = (one: MetricSeries) => nameOf(one) === lit || nameOf(one).startsWith('5');
  const named = [...series].sort((a, b) => Number(isLit(b)) - Number(isLit(a))).slice(0, NAMES_MAX);
  const end = series.find(isLit)?.timesUs.findLast((at) => at <= us);
  return (
    <svg className={css.lines} width={widthInPx} height={height} role="img" aria-label={t('outage.gap')}>
      <line x1="0" x2={widthInPx} y1={yOf(low)} y2={yOf(low)} className={css.zero} />
      {series.map((one) => (
        <path
          key={seriesText(one.labels)}
          d={seriesLinePath(one, stepInUs * 2, xOf, yOf)}
          data-lit={isLit(one)}
        />
      ))}
      {namesOf(named).map(({ value, names }, i, all) => {
        const above = all[i - 1];
        // A name stands above its line, or below it where another is near.
        const isNear = above !== undefined && yOf(value) - yOf(above.value) < NAME_HEIGHT;
        return (
          <ChartLabel
            key={value}
            x="4"
            y={yOf(value) + (isNear ? NAME_HEIGHT - 2 : -5)}
            room={LABEL_ROOM}
            text={`${names.join(', ')}: ${formatMetricValue(value)}`}
          />
        );
      })}
      {end !== undefined && end < us - 4 * stepInUs && (
        <ChartLabel
          x={xOf(end) + 8}
          y={yOf(low) - 6}
          data-lit
          room={LABEL_ROOM}
          text={t('outage.noNumbers', { name: lit ?? '' })}
        />
      )}
    </svg>
  );
}

/** `up` of one target: a stretch for each run of equal scrapes. */
function Scrapes({
  scrapes,
  axis,
  us,
}: {
  readonly scrapes: readonly Scrape[];
  readonly axis: OutageAxis;
  readonly us: number;
}) {
  const t = useText();
  const turns = scrapes.filter((one, i) => i === 0 || scrapes[i - 1]?.isUp !== one.isUp);
  return (
    <ul className={css.lane} aria-label="up" data-subject="up">
      {turns.map(({ atUs, isUp }, i) => (
        <LaneBlock
          key={atUs}
          axis={axis}
          fromUs={i === 0 ? axis.fromUs : atUs}
          toUs={turns[i + 1]?.atUs ?? us}
          look={isUp ? 'plain' : 'gone'}
          title={t(isUp ? 'outage.scrape.up' : 'outage.scrape.down')}
        >
          <b>{isUp ? '1' : '0'}</b>
        </LaneBlock>
      ))}
    </ul>
  );
}

interface AlertLaneProps {
  readonly rule: MetricsRule | undefined;
  readonly delay: AlertDelay | null;
  readonly axis: OutageAxis;
  readonly us: number;
}

function AlertLane({ rule, delay, axis, us }: AlertLaneProps) {
  const alert = rule?.alerts.find(({ labels }) => seriesText(labels) === seriesText(delay?.labels ?? {}));
  const fired = alert === undefined || alert.firedAtUs < 0 ? us : alert.firedAtUs;
  return (
    <ul className={css.lane} aria-label={rule?.name ?? ''} data-subject="alert">
      {alert !== undefined && (
        <LaneBlock axis={axis} fromUs={alert.activeAtUs} toUs={fired} look="wait" title="pending">
          {alert.state === 'pending' ? <StatusGlyph status="pending" word="pending" /> : 'pending'}
        </LaneBlock>
      )}
      {alert?.state === 'firing' && (
        <LaneBlock axis={axis} fromUs={fired} toUs={us} look="firing" title="firing">
          <StatusGlyph status="failed" word="firing" />
        </LaneBlock>
      )}
    </ul>
  );
}
