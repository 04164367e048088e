/** The chart of one branch: a Pod's termination and the requests around it. */
import { Box, FastForward } from 'lucide-react';
import type { RefObject } from 'react';
import { shortName } from '../objects/short-name.ts';
import { type Translate, useText } from '../../kit/i18n.ts';
import { StatusShape } from '../../kit/status-glyph.tsx';
import { useWidth } from '../../kit/resize.ts';
import { TerminationRows, TerminationGap } from './termination-rows.tsx';
import { NAME_MAX, percent, ChartRow } from './chart-row.tsx';
import css from './lost-requests.module.css';
import {
  type TerminationTiming,
  type PodLane,
  raceOutcomeAt,
  type RequestAnalysis,
} from './request-analysis.ts';
import {
  endOfAxis,
  isOnAxis,
  positionOnAxis,
  startOfAxis,
  timeAxisTicks,
  type TimeAxis,
} from './time-axis.ts';

/** Pixels that a time takes, and the name of the act behind its line. */
const WORDS = { normal: { time: 52, act: 122 }, large: { time: 76, act: 70 } } as const;
/** Before it is known how wide the axis is. */
const WIDTH = 480;
/** A shorter axis has no room behind its last mark but for one word. */
const BRIEF_BELOW = 430;

interface ChartProps {
  readonly analysis: RequestAnalysis;
  readonly lanes: readonly PodLane[];
  readonly axis: TimeAxis;
  /** The instant that is shown, as the branch counts it. What comes later is not drawn. */
  readonly us: number;
  readonly perSecond: number;
  /** What was done at the beginning of the axis, where no Pod ended; may be empty. */
  readonly act: string;
  /** So many nodes have a row; those that were last. */
  readonly nodesMax: number;
  /** Large words, and fewer of them. */
  readonly isLarge: boolean;
}

/** Both chains of one ending and the requests around it, on the axis that all branches share. */
export function BranchChart(props: ChartProps) {
  const t = useText();
  const { analysis, lanes, axis, us, perSecond, nodesMax, isLarge } = props;
  const { chains, zeroUs } = analysis;
  const { ref, width } = useWidth<HTMLDivElement>(WIDTH);
  const words = WORDS[isLarge ? 'large' : 'normal'];
  const ticks = timeAxisTicks(axis, words.time / width, words.act / width);
  const isBrief = isLarge || width < BRIEF_BELOW;
  return (
    <div className={css.chart} aria-hidden data-t={us}>
      <Field {...props} ticks={ticks} />
      <Times {...props} ticks={ticks} track={ref} />
      {chains !== null && <TerminationRows {...{ chains, axis, us, nodesMax, isLarge, isBrief }} />}
      <div>
        <div className={`${css.row} ${css.title}`}>
          <span>{t('compare.lost.requests', { n: perSecond })}</span>
          <div className={css.track}>
            {chains !== null && <TerminationGap chains={chains} axis={axis} us={us} />}
          </div>
        </div>
        {lanes.map((lane) => (
          <ChartRow
            key={lane.pod}
            icon={Box}
            name={laneName(t, lane, NAME_MAX)}
            aside={isLarge ? '' : laneRoleLabel(t, lane)}
          >
            <Requests lane={lane} axis={axis} us={us} zero={zeroUs} />
          </ChartRow>
        ))}
      </div>
    </div>
  );
}

export const laneRoleLabel = (t: Translate, { role, pods }: PodLane): string =>
  pods === 1 ? t(`compare.lost.role.${role}`) : '';

export function laneName(
  t: Translate,
  { name, pods }: PodLane,
  lettersMax = Number.POSITIVE_INFINITY,
): string {
  if (pods === 1) return shortName(name, lettersMax);
  return pods === 0 ? t('compare.lost.noPod') : t('compare.lost.others', { n: pods });
}

interface Ticks {
  readonly ticks: readonly number[];
}

/** What goes through all rows. */
function Field({ analysis, axis, us, ticks }: ChartProps & Ticks) {
  const { chains, zeroUs } = analysis;
  const nowUs = us - zeroUs;
  return (
    <div className={css.field}>
      {chains !== null && <Band chains={chains} axis={axis} us={us} />}
      {axis.pieces
        .filter(({ isFolded }) => isFolded)
        .map(({ left, width }) => (
          <span key={left} className={css.fold} style={{ left: percent(left), width: percent(width) }} />
        ))}
      {ticks.map((tick) => (
        <span key={tick} className={css.line} style={{ left: percent(positionOnAxis(axis, tick)) }} />
      ))}
      {nowUs >= 0 && <span className={css.act} style={{ left: percent(positionOnAxis(axis, 0)) }} />}
      {nowUs > startOfAxis(axis) && nowUs < endOfAxis(axis) && (
        <span className={css.now} style={{ left: percent(positionOnAxis(axis, nowUs)) }} />
      )}
    </div>
  );
}

/** The time between both ends. */
function Band({
  chains,
  axis,
  us,
}: Pick<ChartProps, 'axis' | 'us'> & { readonly chains: TerminationTiming }) {
  const { kind } = raceOutcomeAt(chains, us);
  if (kind === 'open') return null;
  const { ending, lastWrittenAtUs } = chains;
  const ends = [ending.exitAtUs, lastWrittenAtUs].map((instantUs) =>
    positionOnAxis(axis, instantUs - ending.askedAtUs),
  );
  const left = Math.min(...ends);
  return (
    <span
      className={`${css.band} ${css[kind]}`}
      style={{ left: percent(left), width: percent(Math.max(...ends) - left) }}
    />
  );
}

/** The act, round times behind it, and how long the folded stretches are. */
function Times({
  analysis,
  axis,
  us,
  isLarge,
  act,
  ticks,
  track,
}: ChartProps & Ticks & { readonly track: RefObject<HTMLDivElement | null> }) {
  const t = useText();
  const ending = analysis.chains?.ending;
  const name = ending === undefined || isLarge ? '' : ` ${shortName(ending.name, NAME_MAX)}`;
  const chip = ending === undefined ? act : `${ending.verb}${name}`;
  return (
    <div className={css.row}>
      <span />
      <div ref={track} className={css.track}>
        {us >= analysis.zeroUs && chip !== '' && (
          <span className={css.verb} style={{ left: percent(positionOnAxis(axis, 0)) }}>
            {chip}
          </span>
        )}
        {ticks.map((tick) => (
          <span key={tick} className={css.tick} style={{ left: percent(positionOnAxis(axis, tick)) }}>
            {t('compare.lost.after', { s: tick / 1_000_000 })}
          </span>
        ))}
        {axis.pieces
          .filter(({ isFolded }) => isFolded)
          .map(({ left, width, fromUs, toUs }) => (
            <span key={left} className={css.tick} style={{ left: percent(left + width / 2) }}>
              <FastForward size={12} strokeWidth={1.75} aria-hidden />
              {t('compare.lost.seconds', { s: ((toUs - fromUs) / 1_000_000).toFixed(1) })}
            </span>
          ))}
      </div>
    </div>
  );
}

function Requests({
  lane,
  axis,
  us,
  zero,
}: {
  readonly lane: PodLane;
  readonly axis: TimeAxis;
  readonly us: number;
  readonly zero: number;
}) {
  const at = (instantUs: number) => positionOnAxis(axis, instantUs - zero);
  const seen = lane.requests.filter(({ atUs }) => atUs <= us && isOnAxis(axis, atUs - zero));
  const isLost = (request: (typeof seen)[number]) => request.isLost && request.knownAtUs <= us;
  const ticks = seen
    .filter((request) => !isLost(request))
    .map(({ atUs }) => `M${(at(atUs) * 1000).toFixed(1)} 5V19`);
  const fromUs = Math.max(lane.fromUs, zero + startOfAxis(axis));
  const toUs = Math.min(lane.toUs, us, zero + endOfAxis(axis));
  return (
    <>
      {toUs > fromUs && (
        <span
          className={css.rail}
          style={{ left: percent(at(fromUs)), width: percent(at(toUs) - at(fromUs)) }}
        />
      )}
      <svg className={css.requests} viewBox="0 0 1000 24" preserveAspectRatio="none" aria-hidden>
        <path d={ticks.join('')} />
      </svg>
      {lane.toUs <= us && isOnAxis(axis, lane.toUs - zero) && (
        <span className={css.end} style={{ left: percent(at(lane.toUs)) }} />
      )}
      {seen.filter(isLost).map(({ atUs }) => (
        <span key={atUs} className={css.lost} style={{ left: percent(at(atUs)) }}>
          <StatusShape status="failed" size={14} />
        </span>
      ))}
    </>
  );
}
