import { Bookmark, FastForward } from 'lucide-react';
import { type KeyboardEvent, type PointerEvent, useLayoutEffect, useRef, useSyncExternalStore } from 'react';
import type { JournalEntry } from '../../../protocol/action.ts';
import { useText } from '../../kit/i18n.ts';
import { formatClock } from '../../kit/template.ts';
import { labRulesOf } from '../../session/place.ts';
import { userBookmarksOnBranch } from '../../storage/user-bookmark-list.ts';
import { usePlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import {
  type ActionSpan,
  actionSpans,
  labelsThatFit,
  marksThatFit,
  linearTimelineView,
  skipsThatFit,
  spanAt,
  type TimelineView,
  timelineView,
  wholeRunTimelineView,
} from './timeline-view.ts';
import css from './timeline.module.css';
import { useSize } from '../../kit/resize.ts';
import { useScreenScale } from '../../kit/screen-scale.ts';

/** Generous width of a letter in a label, in pixels; Chinese ones are wider. */
const LETTER_WIDTH = 7;
const LARGE_TEXT_SCALE = 1.2;
const LAB_SPAN_MIN_IN_US = 30_000_000;
/** About one for each pixel. A frame in which the head keeps its place needs no layout and no paint. */
const HEAD_PLACES = 2_000;
const percent = (place: number) => `${place * 100}%`;
const ownMarksOf = ({ marks }: TimelineView) => marks.filter(({ mark }) => mark.kind === 'own');

/** The view of the timeline. Renders again when the trace or the playhead changed, and only then. */
function useTimelineView(journal: readonly JournalEntry[]): TimelineView {
  const session = useSession();
  const { trace, playhead } = session;
  // While Live runs, the playhead renders it often enough.
  const isRunningLive = useSessionState(({ isLive, playing }) => playing && isLive);
  useSyncExternalStore(
    (listen) => trace.subscribe(listen),
    () => (isRunningLive ? 0 : trace.version),
  );
  useSessionState((state) => state.bookmarks);
  const playheadUs = useSessionState((state) => state.playheadUs);
  const own = userBookmarksOnBranch(session.state).map(
    ({ atUs, name }) => ({ kind: 'own', atUs, event: 0, name }) as const,
  );
  const axis = useSessionState((state) => state.axis);
  if (axis !== null) return linearTimelineView(trace, axis, own);
  const lab = labRulesOf(session.state);
  if (lab !== undefined) {
    const toUs = Math.max(lab.startUs + LAB_SPAN_MIN_IN_US, playhead.playedToUs);
    return linearTimelineView(trace, { fromUs: lab.startUs, toUs }, own);
  }
  return (
    wholeRunTimelineView(trace, journal, playhead.playedToUs, own) ??
    timelineView(trace, playhead.paceMap, playheadUs, playhead.playedToUs, own)
  );
}

/** Scrubber with actions, bookmarks and skipped spans. Drag, click, or use the arrow keys of the page. */
export function Timeline() {
  const t = useText();
  const session = useSession();
  const { playhead } = session;
  const { ref: line, size: width } = useSize<HTMLDivElement, number>(0, roundedWidth);
  const { branches, branch } = session.state;
  const journal = branches.find(({ id }) => id === branch)?.journal ?? [];
  const view = useTimelineView(journal);
  const playheadUs = useSessionState((state) => state.playheadUs);
  // In a lab, the journal would give away the setup.
  const spans = session.state.place.kind !== 'lab' ? actionSpans(journal, view, t) : [];
  const current = spanAt(spans, playheadUs);
  const clock = formatClock(playheadUs);

  const scrub = (event: PointerEvent) => {
    const box = line.current?.getBoundingClientRect();
    if (box === undefined || (event.type === 'pointermove' && event.buttons !== 1)) return;
    if (event.type === 'pointerdown') {
      line.current?.setPointerCapture(event.pointerId);
      playhead.pause();
    }
    playhead.seek(view.usAt(Math.min(1, Math.max(0, (event.clientX - box.left) / box.width))));
  };

  // The browser's own search looks through the page, not through time.
  const find = (event: KeyboardEvent) => {
    if (!(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== 'f') return;
    event.preventDefault();
    session.set({ overlay: 'go-to' });
  };

  return (
    <div className={css.whole}>
      <div
        ref={line}
        className={css.timeline}
        role="slider"
        tabIndex={0}
        aria-label={t('transport.timeline')}
        aria-valuemin={Math.floor(view.fromUs)}
        aria-valuemax={Math.ceil(view.toUs)}
        aria-valuenow={playheadUs}
        aria-valuetext={
          current
            ? t('transport.timeline.after', { clock, action: current.name })
            : t('transport.timeline.value', { clock })
        }
        onPointerDown={scrub}
        onPointerMove={scrub}
        onKeyDown={find}
      >
        <Ticks view={view} width={width} />
        <Track view={view} spans={spans} />
        <TimelineLabels view={view} spans={spans} current={current} width={width} />
      </div>
      <UserBookmarks view={view} />
    </div>
  );
}

/** The line itself: actions, what was played, the lit part of the current one, skips, and the head, which moves without React. */
function Track({ view, spans }: Pick<TimelineLabelsProps, 'view' | 'spans'>) {
  const head = useRef<HTMLDivElement>(null);
  const played = useRef<HTMLDivElement>(null);
  const lit = useRef<HTMLDivElement>(null);
  const session = useSession();
  const draw = (us: number) => {
    const place = Math.round(view.fractionAt(us) * HEAD_PLACES) / HEAD_PLACES;
    const from = Math.min(place, spanAt(spans, us)?.from ?? place);
    if (head.current !== null) head.current.style.left = percent(place);
    if (played.current !== null) played.current.style.width = percent(place);
    if (lit.current !== null)
      Object.assign(lit.current.style, { left: percent(from), width: percent(place - from) });
  };
  usePlayhead(draw);
  // Another stretch of time moves it although time stands.
  useLayoutEffect(() => draw(session.playhead.us));
  return (
    <>
      <div className={css.track}>
        {spans.map((span) => (
          <div
            key={span.fromUs}
            className={css.scene}
            style={{ left: percent(span.from), width: percent(span.to - span.from) }}
          />
        ))}
        <div ref={played} className={css.played} />
        <div ref={lit} className={css.lit} />
        {view.skips.map((skip) => (
          <div
            key={skip.segment.fromUs}
            className={css.skip}
            style={{ left: percent(skip.from), width: percent(skip.to - skip.from) }}
          />
        ))}
      </div>
      <div ref={head} className={css.head} />
    </>
  );
}

interface TimelineLabelsProps {
  readonly view: TimelineView;
  readonly spans: readonly ActionSpan[];
  readonly current: ActionSpan | undefined;
  readonly width: number;
}

const roundedWidth = (box: DOMRectReadOnly): number => Math.round(box.width);

/** Names of the actions, lengths of what is skipped, and the marks; a name that does not fit is left out. */
function TimelineLabels({ view, spans, current, width }: TimelineLabelsProps) {
  const t = useText();
  const isLarge = useSessionState(({ textSize }) => textSize === 'large');
  const scale = useScreenScale().chrome * (isLarge ? LARGE_TEXT_SCALE : 1);
  const letter = (t.locale === 'zh-CN' ? 12 : LETTER_WIDTH) * scale;
  return (
    <>
      {labelsThatFit(spans, current, width, (span) => span.name.length * letter).map(({ span, left }) => (
        <span
          key={span.fromUs}
          className={span === current ? `${css.label} ${css.labelNow}` : css.label}
          style={{ left }}
        >
          {span.name}
        </span>
      ))}
      {skipsThatFit(view.skips, ownMarksOf(view), width).map((skip) => {
        const span = skip.segment.toUs - skip.segment.fromUs;
        return (
          <span
            key={skip.segment.fromUs}
            className={css.skipLabel}
            style={{ left: percent((skip.from + skip.to) / 2) }}
            title={t('transport.skip.label', { span })}
          >
            <FastForward size={12} strokeWidth={1.75} aria-hidden />
            {t('transport.skip', { span })}
          </span>
        );
      })}
    </>
  );
}

/** Ticks on the line, not controls. Where they crowd, the most important one is drawn. */
function Ticks({ view, width }: { readonly view: TimelineView; readonly width: number }) {
  const t = useText();
  const marks = view.marks.filter(({ mark }) => mark.kind !== 'own');
  return marksThatFit(marks, width).map(({ mark, place }) => (
    <span
      key={`${mark.kind} ${mark.event} ${mark.atUs}`}
      data-kind={mark.kind}
      className={css.tick}
      style={{ left: percent(place) }}
      title={t(`transport.mark.${mark.kind}`, { clock: formatClock(mark.atUs) })}
    />
  ));
}

function UserBookmarks({ view }: { readonly view: TimelineView }) {
  const t = useText();
  const { playhead } = useSession();
  return ownMarksOf(view).map(({ mark, place }) => {
    const label = t('transport.mark.own', { clock: formatClock(mark.atUs), name: mark.name ?? '' });
    return (
      <button
        key={mark.atUs}
        type="button"
        tabIndex={-1}
        data-kind={mark.kind}
        className={css.mark}
        style={{ left: percent(Math.min(0.99, Math.max(0.01, place))) }}
        aria-label={label}
        title={label}
        onClick={() => playhead.seek(mark.atUs)}
      >
        <Bookmark size={14} strokeWidth={1.75} aria-hidden />
      </button>
    );
  });
}
