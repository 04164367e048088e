/** What a lesson step shows in place of the canvas, sized to fill it. */
import type { CSSProperties } from 'react';
import { exhibitSubject } from '../../../protocol/step-view.ts';
import { useText } from '../../kit/i18n.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import css from './exhibits.module.css';
import { FieldGraph } from './field-graph.tsx';
import { LessonSummary } from './lesson-summary.tsx';
import { type Listing, listingAt } from './listing.ts';
import './texts.ts';

const LINES_MAX = 12;
/** Longer lines wrap, so that the text stays legible. */
const COLUMNS_MAX = 96;
/** In characters and lines: a panel's padding and heading. */
const FRAME = { columns: 6, rows: 3.4 };
const GRAPH = { columns: 44, rows: 11 };

function sizeOf(listing: Listing | null): { readonly columns: number; readonly rows: number } {
  if (listing === null) return GRAPH;
  const lengths = [`$ ${listing.command}`, ...listing.blocks.flatMap(({ lines }) => lines)].map(
    ({ length }) => length,
  );
  const rows = lengths.reduce((sum, length) => sum + Math.max(1, Math.ceil(length / (COLUMNS_MAX - 6))), -1);
  return { columns: Math.min(COLUMNS_MAX, Math.max(...lengths)) + FRAME.columns, rows: rows + FRAME.rows };
}

/** Two panels stand side by side or one above the other, whichever allows the larger text. */
function arrange(listings: readonly (Listing | null)[]): CSSProperties {
  const sizes = listings.map(sizeOf);
  const columns = sizes.map((size) => size.columns);
  const rows = sizes.map((size) => size.rows);
  const sum = (values: readonly number[]) => values.reduce((a, b) => a + b);
  const beside = { flexDirection: 'row', '--columns': sum(columns), '--rows': Math.max(...rows) } as const;
  const above = { flexDirection: 'column', '--columns': Math.max(...columns), '--rows': sum(rows) } as const;
  // A canvas holds about five times as many characters across as lines down.
  const need = (way: typeof beside | typeof above) => Math.max(way['--columns'], way['--rows'] * 5);
  return need(beside) <= need(above) ? beside : above;
}

export function Exhibits() {
  const t = useText();
  const { trace } = useSession();
  const exhibits = useSessionState((state) => state.exhibits);
  const us = useSessionState((state) => state.playheadUs);
  const epochSeconds = useSessionState((state) => state.epochSeconds);
  const [first] = exhibits;
  if (first === undefined) return null;
  const linesMax = exhibits.length === 1 ? LINES_MAX : LINES_MAX / 2;
  const listings = exhibits.map((exhibit) =>
    exhibit.kind === 'graph' || exhibit.kind === 'summary'
      ? null
      : listingAt(exhibit, { trace, us, epochSeconds, linesMax, t }),
  );
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it may scroll
    <section className={css.exhibits} aria-label={t('exhibit.label')} tabIndex={0} data-exhibits>
      {first.kind === 'summary' ? (
        <LessonSummary summary={first} />
      ) : (
        <div className={css.panels} style={arrange(listings)}>
          {exhibits.map((exhibit, i) => {
            const listing = listings[i] ?? null;
            const key = `${i} ${exhibit.of}`;
            return listing === null ? (
              <FieldGraph key={key} exhibit={exhibit} index={i} />
            ) : (
              <ListingPanel key={key} listing={listing} index={i} isMarked={exhibit.marks.length > 0} />
            );
          })}
        </div>
      )}
    </section>
  );
}

interface ListingPanelProps {
  readonly listing: Listing;
  readonly index: number;
  readonly isMarked: boolean;
}

function ListingPanel({ listing, index, isMarked }: ListingPanelProps) {
  return (
    <figure className={css.panel} data-subject={isMarked ? undefined : exhibitSubject(index)}>
      <figcaption>$ {listing.command}</figcaption>
      {listing.blocks.map(({ lines, marks }, i) => (
        <pre
          // Blocks have no identity but their position.
          key={String(i)}
          data-subject={
            marks.length === 0 ? undefined : marks.map((mark) => exhibitSubject(index, mark)).join(' ')
          }
        >
          {lines.join('\n')}
        </pre>
      ))}
    </figure>
  );
}
