/** A lesson step's YAML, output or summary: a card of evidence beside the scene, or the whole canvas. */
import { type CSSProperties, useRef } from 'react';
import { exhibitSubject } from '../../../protocol/step-view.ts';
import { useText } from '../../kit/i18n.ts';
import { exhibitsOf } from '../../session/canvas.ts';
import { useAtPlayhead, useSession, useSessionState, useStoryStep } from '../../session/hooks.ts';
import { useCurrentLesson } from '../../lesson-state/current-lesson.ts';
import { progressAt } from '../../narration/story-step.ts';
import { useEvidenceRoom } from '../../widgets/subjects/evidence-room.ts';
import css from './exhibits.module.css';
import { FieldGraph } from './field-graph.tsx';
import { filesOf } from './lesson-files.ts';
import { LessonSummary } from './lesson-summary.tsx';
import { type Listing, listingAt } from './listing.ts';
import { columnsMaxIn, layOutPanels, type Place } from './panel-layout.ts';
import './texts.ts';

const LINES_MAX = 12;
/** At 20 px, the command and the marks for omitted lines need room too. */
const PRESENTED_LINES_MAX = 10;

/** The evidence appears once the step's messages have arrived. */
const EVIDENCE_FROM_PROGRESS = 0.8;

function arrange(listings: readonly (Listing | null)[], place: Place): CSSProperties {
  const { direction, columns, rows } = layOutPanels(listings, place);
  return { flexDirection: direction, '--columns': columns, '--rows': rows } as CSSProperties;
}

export function Exhibits({ isEvidence = false }: { readonly isEvidence?: boolean }) {
  const t = useText();
  const { trace } = useSession();
  const exhibits = useSessionState(exhibitsOf);
  const step = useStoryStep();
  // During the step's motion, the card already has its final content, so that the camera knows its size.
  const us = useSessionState((state) => Math.max(state.playheadUs, step?.standUs ?? 0));
  const hasArrived = useAtPlayhead((_, now) => !step || progressAt(step, now) >= EVIDENCE_FROM_PROGRESS);
  const card = useRef<HTMLDivElement>(null);
  useEvidenceRoom(card, isEvidence ? step?.what.code : undefined);
  const epochSeconds = useSessionState((state) => state.epochSeconds);
  const files = filesOf(useCurrentLesson());
  const placeBesideScene = useSessionState(
    ({ presenting }): Place => (presenting ? 'presented' : 'evidence'),
  );
  const place = isEvidence ? placeBesideScene : 'canvas';
  const [first] = exhibits;
  if (first === undefined) return null;
  const linesMax = (place === 'presented' ? PRESENTED_LINES_MAX : LINES_MAX) / exhibits.length;
  const columnsMax = columnsMaxIn(place);
  const listings = exhibits.map((exhibit) =>
    exhibit.kind === 'graph' || exhibit.kind === 'summary'
      ? null
      : listingAt(exhibit, { trace, us, epochSeconds, linesMax, columnsMax, t, files }),
  );
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it may scroll
    <section
      className={isEvidence ? css.evidence : css.exhibits}
      aria-label={t('exhibit.label')}
      tabIndex={isEvidence ? undefined : 0}
      data-exhibits
    >
      {first.kind === 'summary' ? (
        <LessonSummary summary={first} />
      ) : (
        <div
          ref={card}
          className={css.panels}
          style={arrange(listings, place)}
          // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it may scroll
          tabIndex={isEvidence ? 0 : undefined}
          data-evidence={isEvidence ? hasArrived : undefined}
        >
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
