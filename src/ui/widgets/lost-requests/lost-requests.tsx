import { ChevronLeft, ChevronRight } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { firstCallAt } from '../../trace/program-calls.ts';
import { IconButton } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { StatusShape } from '../../kit/status-glyph.tsx';
import { useSessionState } from '../../session/hooks.ts';
import { clientsAt } from '../../trace/traffic/responses.ts';
import {
  hasRequests,
  type RequestsBranch,
  type RequestsComparison,
  type BranchPair,
  compareRequests,
} from './comparison.ts';
import { DifferenceView } from './difference-view.tsx';
import css from './lost-requests.module.css';
import { BranchChart } from './branch-chart.tsx';
import { BranchTable } from './branch-table.tsx';
import {
  type RequestCount,
  requestCountAt,
  terminatedPodsOf,
  collapseLanes,
  terminationIndexAt,
  raceOutcomeAt,
} from './request-analysis.ts';
import { shortActionLabel, outcomeCaption, reasonCaption } from './captions.ts';

/** Rows that have room: for a projector fewer and larger ones. */
const ROWS = { normal: { lanes: 5, nodes: 3 }, large: { lanes: 2, nodes: 1 } } as const;

/** True when there is something to show: people have sent requests since the branches parted. */
export function useHasRequests(sides: BranchPair | null): boolean {
  const [read] = useState(() => remembered(hasRequests));
  return sides !== null && read(versionOf(sides), sides);
}

/** Traces are changed in place: what was read of them holds as long as this is the same. */
const versionOf = (sides: BranchPair): string =>
  sides.map(({ branch, trace }) => `${branch.id} ${branch.journal.length} ${trace.version}`).join(' ');

/** Reads again only when the key is another one. */
function remembered<From, To>(read: (from: From) => To): (key: string, from: From) => To {
  let known: { readonly key: string; readonly value: To } | null = null;
  return (key, from) => {
    if (known?.key !== key) known = { key, value: read(from) };
    return known.value;
  };
}

interface LostRequestsProps {
  readonly sides: BranchPair;
  /** The head of a half; `end` is what this view says there. */
  readonly head: (letter: RequestsBranch['letter'], end: ReactNode) => ReactNode;
  readonly us: number;
}

/** What became of the requests on two branches, and why some get lost when a Pod ends. All of it is read from the traces. */
export function LostRequests({ sides, head, us }: LostRequestsProps) {
  const [chosen, setChosen] = useState<number | null>(null);
  const [readEnds] = useState(() =>
    remembered((both: BranchPair) => both.map(({ trace }) => terminatedPodsOf(trace))),
  );
  const [readShown] = useState(() =>
    remembered(({ both, at }: { readonly both: BranchPair; readonly at: number }) =>
      compareRequests(both, at),
    ),
  );
  const version = versionOf(sides);
  const ends = readEnds(version, sides);
  const nth = chosen ?? terminationIndexAt(ends, us);
  const shown = readShown(`${version} ${nth}`, { both: sides, at: nth });
  const counts = shown.sides.map(({ lanes }) => requestCountAt(lanes, us)) as [RequestCount, RequestCount];
  return (
    <div className={css.whole} data-t={us}>
      <div className={css.halves}>
        {sides.map((side, i) => (
          <Half
            key={side.letter}
            {...{ side, shown, us, head }}
            at={i === 0 ? 0 : 1}
            count={counts[i === 0 ? 0 : 1]}
          />
        ))}
      </div>
      <Caption
        {...{ sides, shown, us, counts, nth }}
        ended={Math.max(...ends.map(({ length }) => length))}
        onChoose={setChosen}
      />
    </div>
  );
}

interface HalfProps extends Pick<LostRequestsProps, 'head' | 'us'> {
  readonly side: RequestsBranch;
  readonly shown: RequestsComparison;
  readonly at: 0 | 1;
  readonly count: RequestCount;
}

function Half({ side, shown, at, count, head, us }: HalfProps) {
  const t = useText();
  const isLarge = useSessionState((state) => state.textSize === 'large');
  const rows = ROWS[isLarge ? 'large' : 'normal'];
  const { letter, branch, trace } = side;
  const { analysis, lanes: all, isSample } = shown.sides[at];
  const lanes = collapseLanes(all, rows.lanes);
  const title = t('compare.side', { letter, name: branch.name });
  const status = count.lost > 0 ? 'failed' : 'ready';
  return (
    <section className={css.half} aria-label={title}>
      {head(
        letter,
        <span className={css.count} style={{ color: `var(--st-${status})` }} role="status">
          <StatusShape status={status} size={16} />
          {t(isSample ? 'compare.lost.count.sample' : 'compare.lost.count', { ...count })}
        </span>,
      )}
      <BranchChart
        {...{ analysis, lanes, us, isLarge }}
        axis={shown.axis}
        perSecond={clientsAt(trace, analysis.zeroUs)?.perSecond ?? 0}
        act={shortActionLabel(branch.journal, analysis.zeroUs, firstCallAt(trace, analysis.zeroUs)?.command)}
        nodesMax={rows.nodes}
      />
      <BranchTable {...{ title, analysis, lanes, us }} />
      <DifferenceView difference={shown.difference} side={at === 0 ? 'a' : 'b'} />
    </section>
  );
}

interface CaptionProps extends Pick<LostRequestsProps, 'sides' | 'us'> {
  readonly shown: RequestsComparison;
  readonly counts: readonly [RequestCount, RequestCount];
  /** Which of the Pods that ended is told of, and how many there are. */
  readonly nth: number;
  readonly ended: number;
  readonly onChoose: (nth: number) => void;
}

/** The picture in a sentence, and the way to the other Pods that ended. */
function Caption({ sides, shown, us, counts, nth, ended, onChoose }: CaptionProps) {
  const t = useText();
  const told = sides.flatMap(({ letter }, i) => {
    const chains = shown.sides[i]?.analysis.chains ?? null;
    return chains === null ? [] : [{ letter, chains, outcome: raceOutcomeAt(chains, us) }];
  });
  return (
    <div className={css.caption}>
      <div aria-live="polite">
        <p className={css.what}>{t.say(outcomeCaption(told, counts, us))}</p>
        <p className={css.why}>{t.say(reasonCaption(told))}</p>
      </div>
      {ended > 1 && (
        <div className={css.pods} role="group" aria-label={t('compare.lost.ended')}>
          <IconButton
            icon={ChevronLeft}
            label={t('compare.lost.before')}
            disabled={nth <= 0}
            onClick={() => onChoose(nth - 1)}
          />
          {t('compare.lost.nth', { n: nth + 1, of: ended })}
          <IconButton
            icon={ChevronRight}
            label={t('compare.lost.next')}
            disabled={nth >= ended - 1}
            onClick={() => onChoose(nth + 1)}
          />
        </div>
      )}
    </div>
  );
}
