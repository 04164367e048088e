import './texts.ts';
import { ChevronLeft, FastForward, Zap } from 'lucide-react';
import { useEffect, useLayoutEffect, useRef } from 'react';
import type { MetricsAnswer } from '../../../../protocol/addons/metrics.ts';
import { Button } from '../../../kit/button.tsx';
import { type Translate, useText } from '../../../kit/i18n.ts';
import { formatDuration } from '../../../kit/template.ts';
import { closeOnCanvas } from '../../../session/change-canvas.ts';
import { useTimeAttribute, usePlayhead, useSession, useSessionState } from '../../../session/hooks.ts';
import { useHasElasticsearch } from '../../../addons/logs/panel/use-has-elasticsearch.ts';
import { ANY_TARGET } from '../../../session/any-target.ts';
import { describeFault } from '../../../narration/fault-labels.ts';
import { useHasPrometheus } from '../../../addons/monitoring/panel/use-has-prometheus.ts';
import { type OutageAxis, positionOnAxis, outageAxisTicks } from './axis.ts';
import type { AlertDelay, DelayStage } from './alert-delay.ts';
import { spanStyle } from './lane.tsx';
import { LogsRow, NoLogs } from './logs-row.tsx';
import { ClusterRow } from './cluster-row.tsx';
import { MetricsRow, NoMetrics } from './metrics-row.tsx';
import { showsStoryLayout } from '../../../session/presenting.ts';
import css from './outage.module.css';
import { runUntilNotified } from './run-until-notified.ts';
import { type OutageData, useOutage } from './use-outage.ts';
import { type AxisBounds, useAxisBounds } from './use-axis-bounds.ts';
import { usePartNames } from '../../../session/use-part-names.ts';
import '../../../addons/monitoring/texts.ts';
import '../../../inside/frame/texts.ts';

/** One outage as Kubernetes, Prometheus and the logs see it, below the delays that precede the notification. */
export function OutageView() {
  const t = useText();
  const session = useSession();
  const known = useOutage();
  const box = useRef<HTMLElement>(null);
  useTimeAttribute(box);
  return (
    <section ref={box} className={css.whole} aria-label={t('outage.title')}>
      {known === null ? (
        <div className={css.empty}>
          <Back />
          <p>{t('outage.none')}</p>
          <Button
            icon={Zap}
            look="primary"
            onClick={() => session.openFaultMenu(ANY_TARGET, window.innerWidth / 3, 96)}
          >
            {t('shell.breakSomething')}
          </Button>
        </div>
      ) : (
        <ObserverRows known={known} />
      )}
    </section>
  );
}

function Back() {
  const t = useText();
  const session = useSession();
  return (
    <Button icon={ChevronLeft} look="fill" size="small" onClick={() => closeOnCanvas(session, 'inside')}>
      {t('xray.map')}
    </Button>
  );
}

/** Lets the transport's line show the same stretch as long as this view is there. */
function useSharedAxis({ fromUs, toUs }: OutageAxis): void {
  const session = useSession();
  useLayoutEffect(() => session.set({ axis: { fromUs, toUs } }), [session, fromUs, toUs]);
  useEffect(() => () => session.set({ axis: null }), [session]);
}

/** Of all rows with their smallest pictures. */
const ROWS_HEIGHT = 576;
const SPARE_MAX = 90;

function ObserverRows({ known }: { readonly known: OutageData }) {
  const { axis, outage } = known;
  useSharedAxis(axis);
  const hasMetrics = useHasPrometheus();
  const hasLogs = useHasElasticsearch();
  const isStory = useSessionState(showsStoryLayout);
  const isLarge = useSessionState((state) => state.textSize === 'large') || isStory;
  const box = useRef<HTMLDivElement>(null);
  const track = useAxisBounds(box, !isLarge);
  const columns = { '--left': `${track.left}px`, '--plot': `${track.width}px` };
  // What a high window has left goes to the pictures.
  const spare = Math.max(0, track.height - ROWS_HEIGHT) / (hasMetrics && hasLogs ? 2 : 1);
  const common = { axis, isLarge, widthInPx: track.width, spareInPx: Math.min(SPARE_MAX, spare) };
  return (
    <div
      ref={box}
      className={css.eyes}
      data-large={isLarge}
      data-story={isStory}
      style={columns as React.CSSProperties}
    >
      <Head known={known} track={track} isLarge={isLarge} />
      <div className={css.rows}>
        <ClusterRow outage={outage} axis={axis} isLarge={isLarge} />
        {hasMetrics ? <MetricsRow {...known} {...common} /> : <NoMetrics />}
        {hasLogs ? <LogsRow outage={outage} {...common} /> : !isLarge && <NoLogs />}
        <Field axis={axis} track={track} sinceUs={outage.sinceUs} untilUs={outage.untilUs} />
      </div>
    </div>
  );
}

const HEADLINES = {
  none: 'outage.answer.routed',
  unsimulated: 'outage.answer.routed',
  webhook: 'outage.answer',
  failed: 'outage.answer.failed',
} as const;

/** The time from the failure to the notification, or the alert's state so far. */
function headline(
  t: Translate,
  delay: AlertDelay | null,
  answer: MetricsAnswer | null | undefined,
  { sinceUs, us }: { readonly sinceUs: number; readonly us: number },
): string {
  if (answer === undefined) return t('metrics.asking');
  if (delay !== null && Number.isFinite(delay.toldAtUs))
    return t(HEADLINES[delay.delivery], {
      time: formatDuration(delay.toldAtUs - sinceUs),
    });
  const time = formatDuration(Math.floor(Math.max(0, us - sinceUs) / 1_000_000) * 1_000_000);
  if (answer === null) return t('outage.answer.nobody', { time });
  if (delay === null) return t('outage.answer.unnoticed', { time });
  return t(delay.isFiring ? 'outage.answer.firing' : 'outage.answer.waiting', { time });
}

interface HeadProps {
  readonly known: OutageData;
  readonly track: AxisBounds;
  readonly isLarge: boolean;
}

/** The time to the notification, and the delays that it consists of. */
function Head({ known: { outage, axis, delay, metrics }, track, isLarge }: HeadProps) {
  const t = useText();
  const us = useSessionState((state) => state.playheadUs);
  const { nameOf } = usePartNames();
  const session = useSession();
  const isAhead = Boolean(metrics.now) && (delay?.toldAtUs ?? Number.POSITIVE_INFINITY) > us;
  const scale = isLarge ? 1.6 : 1;
  const ticks = outageAxisTicks(axis, track.width, scale).filter(
    (at) =>
      Math.abs(positionOnAxis(axis, at) - positionOnAxis(axis, us)) * track.width >
      PLAYHEAD_CLEARANCE_IN_PX * scale,
  );
  return (
    <header className={css.head}>
      <div className={css.left}>
        <Back />
        <h2>{t('outage.title')}</h2>
        <p>
          {t('outage.what', {
            what: t.say(describeFault(outage.fault, nameOf)),
            time: formatDuration(outage.sinceUs),
          })}
        </p>
      </div>
      <div className={css.plot}>
        <p className={css.answer} data-subject="time-to-notify">
          {headline(t, delay, metrics.now, { sinceUs: outage.sinceUs, us })}
          {isAhead && (
            <Button
              icon={FastForward}
              size="small"
              onClick={() => void runUntilNotified(session, outage.sinceUs)}
            >
              {t('outage.runOn')}
            </Button>
          )}
        </p>
        <Waits {...{ delay, axis, track, scale, us }} />
        <div className={css.ticks} aria-hidden>
          {ticks.map((at) => (
            <span key={at} style={{ left: `${positionOnAxis(axis, at) * 100}%` }}>
              {at === 0 ? '0' : formatDuration(at)}
            </span>
          ))}
        </div>
      </div>
      <div className={css.right}>{delay !== null && <Causes delay={delay} t={t} />}</div>
    </header>
  );
}

/** Axis labels closer than this to the playhead would be half covered by its label. */
const PLAYHEAD_CLEARANCE_IN_PX = 62;
const LETTER = 7.2;
const CHINESE_LETTER = 12;
/** About how wide a word is, in pixels. */
const widthOf = (word: string): number => {
  const chinese = word.match(/\p{Script=Han}/gu)?.length ?? 0;
  return chinese * CHINESE_LETTER + (word.length - chinese) * LETTER;
};

/** What a wait is called: with its setting as it stands in the file, where it has one. */
function stageLabel(t: Translate, { cause, fromUs, toUs, settingInUs }: DelayStage): string {
  const time = formatDuration(toUs - fromUs);
  if (cause === 'for') return `for: ${formatDuration(settingInUs).replaceAll(' ', '')}`;
  if (cause === 'group-wait') return `group_wait: ${formatDuration(settingInUs).replaceAll(' ', '')}`;
  return t(`outage.wait.${cause}`, { time });
}

interface WaitsProps {
  readonly delay: AlertDelay | null;
  readonly axis: OutageAxis;
  readonly track: AxisBounds;
  readonly scale: number;
  readonly us: number;
}

/** The waits on the axis; a click goes to the end of one. */
function Waits({ delay, axis, track, scale, us }: WaitsProps) {
  const t = useText();
  const { playhead, trace } = useSession();
  const goTo = (us: number) => {
    playhead.pause();
    if (us <= trace.frontierUs) playhead.seek(us);
  };
  return (
    <div className={css.waits} data-subject="delays">
      {(delay?.waits ?? []).map((wait) => {
        const word = stageLabel(t, wait);
        const length = formatDuration(wait.toUs - wait.fromUs);
        const room = (positionOnAxis(axis, wait.toUs) - positionOnAxis(axis, wait.fromUs)) * track.width;
        const shown = [word, length].find((each) => widthOf(each) * scale + 12 < room);
        return (
          <button
            key={wait.cause}
            type="button"
            data-later={wait.toUs > us}
            style={spanStyle(axis, wait.fromUs, wait.toUs)}
            title={`${length} ${t(`outage.cause.${wait.cause}`)}`}
            aria-label={`${length} ${t(`outage.cause.${wait.cause}`)}`}
            onClick={() => goTo(wait.toUs)}
          >
            {shown !== undefined && <span>{shown}</span>}
          </button>
        );
      })}
    </div>
  );
}

/** The same as a list, with every length. */
function Causes({ delay, t }: { readonly delay: AlertDelay; readonly t: Translate }) {
  return (
    <dl className={css.causes}>
      {delay.waits.map((wait) => (
        <div key={wait.cause}>
          <dt>{formatDuration(wait.toUs - wait.fromUs)}</dt>
          <dd>{t(`outage.cause.${wait.cause}`)}</dd>
        </div>
      ))}
    </dl>
  );
}

interface FieldProps {
  readonly axis: OutageAxis;
  readonly track: AxisBounds;
  readonly sinceUs: number;
  readonly untilUs: number;
}

/** Lines that go through all eyes: when it broke, when it was healed, and the playhead, which moves without React. */
function Field({ axis, track, sinceUs, untilUs }: FieldProps) {
  const now = useRef<HTMLDivElement>(null);
  const word = useRef<HTMLSpanElement>(null);
  const session = useSession();
  const draw = (us: number) => {
    if (now.current !== null) now.current.style.left = `${positionOnAxis(axis, us) * track.width}px`;
    if (word.current !== null)
      word.current.textContent = formatDuration(Math.floor(us / 1_000_000) * 1_000_000);
  };
  usePlayhead(draw);
  useLayoutEffect(() => draw(session.playhead.us));
  return (
    <div className={css.field} aria-hidden>
      {outageAxisTicks(axis, track.width, 1).map((at) => (
        <i key={at} data-line="tick" style={{ left: `${positionOnAxis(axis, at) * 100}%` }} />
      ))}
      <i data-line="fault" style={{ left: `${positionOnAxis(axis, sinceUs) * 100}%` }} />
      {untilUs < axis.toUs && (
        <i data-line="healed" style={{ left: `${positionOnAxis(axis, untilUs) * 100}%` }} />
      )}
      <div ref={now} className={css.now}>
        <span ref={word} />
      </div>
    </div>
  );
}
