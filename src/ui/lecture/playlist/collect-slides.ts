/** Plays a playlist on the page and takes a picture of every step, so that slides show what the class saw. */
import type { LessonMoment } from '../../../lessons/format/lesson-moment.ts';
import { stepArchitecture } from '../../architecture/stepping.ts';
import { architectureCaption } from '../../architecture/caption.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { lessonAnswers } from '../../panels/export/lesson-answers.ts';
import { snapshotOf, waitForPaint } from '../../panels/export/offscreen-map.tsx';
import { takeStoryStep } from '../../panels/export/take-story-step.ts';
import { lessonOf } from '../../session/place.ts';
import { togglePresenting } from '../../session/presenting.ts';
import type { Session } from '../../session/session.ts';
import { lessonPosition } from '../../lesson-state/current-lesson.ts';
import { loadAnyLesson } from '../../lesson-state/custom-lessons.ts';
import { lessonTextCode } from '../../lesson-state/lesson-narration.ts';
import { itemTitle } from './item-title.ts';
import { type Playlist, type PlaylistItem, textIn } from './playlist.ts';
import { hasStep, showItem } from './show-item.ts';

export interface Slide {
  /** The item's title, or empty where `what` already is. */
  readonly heading: string;
  readonly what: string;
  readonly why: string;
  /** Null for a title slide. */
  readonly picture: SVGSVGElement | null;
  /** Paragraphs for the teacher: the playlist's notes, the step's notes and the answer. */
  readonly notes: readonly string[];
}

const QUIET_IN_MS = 150;
const SETTLE_MAX_IN_MS = 8_000;

/** Waits until the canvas has stopped changing and no lazy view, marked `aria-busy`, is still loading. */
async function takePicture(): Promise<SVGSVGElement | null> {
  const canvas = document.querySelector<HTMLElement>('#map');
  if (canvas === null) return null;
  let hasChanged = true;
  const observer = new MutationObserver(() => {
    hasChanged = true;
  });
  observer.observe(canvas, { subtree: true, childList: true, attributes: true, characterData: true });
  const isUnsettled = () => hasChanged || canvas.querySelector('[aria-busy="true"]') !== null;
  for (let waited = 0; waited < SETTLE_MAX_IN_MS && isUnsettled(); waited += QUIET_IN_MS) {
    hasChanged = false;
    await new Promise((done) => {
      setTimeout(done, QUIET_IN_MS);
    });
    await waitForPaint();
  }
  observer.disconnect();
  // The parent also holds a question's choices.
  return snapshotOf(canvas.parentElement ?? canvas, 'whole');
}

async function lessonSlides(
  session: Session,
  item: PlaylistItem,
  signal: AbortSignal,
): Promise<readonly Slide[]> {
  const t = translatorFor(session.state.locale);
  const lesson = await loadAnyLesson(lessonOf(session.state) ?? '');
  if (lesson === undefined) return [];
  const pictures = new Map<
    string,
    { readonly params: LessonMoment['names']; readonly picture: Slide['picture'] }
  >();
  do {
    const { moment } = lessonPosition(session, lesson);
    const next = session.storySteps.find(({ atUs }) => atUs > session.playhead.us);
    // A scheduling decision has many small steps within one of the lesson's. Its last picture shows them all.
    if (moment !== undefined && (next === undefined || next.kind === 'lesson'))
      pictures.set(lessonTextCode(lesson, moment.step.text), {
        params: moment.names,
        picture: await takePicture(),
      });
  } while (hasStep(session, item, lesson, 1) && (await takeStoryStep(session, signal)));
  const answers = await lessonAnswers(session);
  return [...pictures].map(([code, { params, picture }]) => {
    const say = (suffix: string) => (t.has(code + suffix) ? t.say({ code: code + suffix, params }) : '');
    const answer = answers.get(code);
    return {
      heading: itemTitle(item, t),
      what: say(''),
      why: say('.why'),
      picture,
      notes: [
        say('.notes'),
        say('.notes.why'),
        answer ? t('playlist.slides.answer', { answer: `${t.say(answer.what)} ${t.say(answer.why)}` }) : '',
      ],
    };
  });
}

async function architectureSlides(
  session: Session,
  item: PlaylistItem,
  signal: AbortSignal,
): Promise<readonly Slide[]> {
  const t = translatorFor(session.state.locale);
  const slides: Slide[] = [];
  const { reducedMotion } = session.state;
  session.playhead.pause();
  // A slide needs only the end of each motion.
  session.set({ reducedMotion: true });
  try {
    do {
      const picture = await takePicture();
      const { what = '', why = '' } = architectureCaption(session, t) ?? {};
      slides.push({ heading: itemTitle(item, t), what, why, picture, notes: [] });
    } while (!signal.aborted && hasStep(session, item, null, 1) && stepArchitecture(session, 1));
  } finally {
    session.set({ reducedMotion });
  }
  return slides;
}

async function slidesOf(
  session: Session,
  item: PlaylistItem,
  signal: AbortSignal,
): Promise<readonly Slide[]> {
  const t = translatorFor(session.state.locale);
  const problem = await showItem(session, item, 'start');
  const why = 'caption' in item ? textIn(item.caption, t.locale) : '';
  const plain = { heading: '', what: itemTitle(item, t), why, picture: null, notes: [] };
  if (problem !== null) return [{ ...plain, why: t.say(problem) }];
  if (item.kind === 'slide') return [plain];
  if (item.kind === 'lesson') return lessonSlides(session, item, signal);
  if (item.kind === 'architecture') return architectureSlides(session, item, signal);
  return [{ ...plain, picture: await takePicture() }];
}

/** Calls `onItem` with the slides of each item in turn. The page is in presenter mode meanwhile. */
export async function collectSlides(
  session: Session,
  { items }: Playlist,
  { onItem, signal }: { readonly onItem: (slides: readonly Slide[]) => void; readonly signal: AbortSignal },
): Promise<void> {
  const wasPresenting = session.state.presenting !== null;
  if (!wasPresenting) togglePresenting(session);
  const restore = () => {
    if (!wasPresenting && session.state.presenting !== null) togglePresenting(session);
  };
  signal.addEventListener('abort', restore);
  try {
    for (const item of items) {
      const slides = await slidesOf(session, item, signal);
      if (signal.aborted) return;
      const notes = textIn(item.notes, session.state.locale);
      onItem(slides.map((slide, i) => (i === 0 ? { ...slide, notes: [notes, ...slide.notes] } : slide)));
    }
  } finally {
    signal.removeEventListener('abort', restore);
    if (!signal.aborted) restore();
  }
}
