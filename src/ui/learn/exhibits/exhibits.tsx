/** What a lesson step shows in place of the canvas, sized to fill it. */
import type { CSSProperties } from 'react';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { exhibitSubject } from '../../../protocol/step-view.ts';
import { useText } from '../../kit/i18n.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { useCurrentLesson } from '../../lesson-state/current-lesson.ts';
import css from './exhibits.module.css';
import { FieldGraph } from './field-graph.tsx';
import { LessonSummary } from './lesson-summary.tsx';
import { type Listing, listingAt } from './listing.ts';
import { layOutPanels } from './panel-layout.ts';
import './texts.ts';

const LINES_MAX = 12;

function arrange(listings: readonly (Listing | null)[]): CSSProperties {
  const { direction, columns, rows } = layOutPanels(listings);
  return { flexDirection: direction, '--columns': columns, '--rows': rows } as CSSProperties;
}

const filesOf = (lesson: Lesson | null): ReadonlyMap<string, string> =>
  new Map(
    lesson?.steps
      .flatMap(({ acts }) => acts)
      .flatMap((action) => (action.kind === 'kubectl' ? Object.entries(action.files) : [])),
  );

export function Exhibits() {
  const t = useText();
  const { trace } = useSession();
  const exhibits = useSessionState((state) => state.exhibits);
  const us = useSessionState((state) => state.playheadUs);
  const epochSeconds = useSessionState((state) => state.epochSeconds);
  const files = filesOf(useCurrentLesson());
  const [first] = exhibits;
  if (first === undefined) return null;
  const linesMax = exhibits.length === 1 ? LINES_MAX : LINES_MAX / 2;
  const listings = exhibits.map((exhibit) =>
    exhibit.kind === 'graph' || exhibit.kind === 'summary'
      ? null
      : listingAt(exhibit, { trace, us, epochSeconds, linesMax, t, files }),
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
