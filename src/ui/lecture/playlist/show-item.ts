/** Puts a playlist item on the screen, and tells where its steps begin and end. */
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { showTourStep, TOUR } from '../../architecture/tour.ts';
import { type TranslatableText, translatorFor } from '../../kit/i18n.ts';
import { tourOf, withArchitecture, withInside, without, withView } from '../../session/canvas.ts';
import { setMode } from '../../session/mode.ts';
import type { Session } from '../../session/session.ts';
import { whenReady } from '../../session/when-ready.ts';
import { currentXrayView, findPart } from '../../lesson-state/resolve-names.ts';
import { lessonPosition } from '../../lesson-state/current-lesson.ts';
import { loadAnyLesson } from '../../lesson-state/custom-lessons.ts';
import { fastForwardLesson } from '../../lesson-state/fast-forward.ts';
import { leaveLesson, startCluster, startLesson } from '../../lesson-state/lesson-lifecycle.ts';
import { itemTitle } from './item-title.ts';
import type { ItemOf, PlaylistItem } from './playlist.ts';
import { findBrokenReference, stepRangeOf } from './references.ts';

/** An item is entered at its start, or at its end when the presenter goes back. */
export type ItemEnd = 'start' | 'end';

const ATTACH_POLL_IN_MS = 20;
const ATTACH_POLLS_MAX = 500;

async function showLesson(session: Session, item: ItemOf<'lesson'>, at: ItemEnd): Promise<void> {
  const lesson = await loadAnyLesson(item.lesson);
  if (lesson === undefined) return;
  await startLesson(session, lesson.id);
  const [first, last] = stepRangeOf(item, lesson);
  await fastForwardLesson(session, lesson, (at === 'start' ? first : last) + 1);
  // The player attaches on the next render. Until then, the clicker would step through the automatic narration.
  for (let i = 0; i < ATTACH_POLLS_MAX && !session.storySteps.some(({ kind }) => kind === 'lesson'); i += 1)
    await new Promise((done) => {
      setTimeout(done, ATTACH_POLL_IN_MS);
    });
}

async function showArchitecture(
  session: Session,
  { architecture }: ItemOf<'architecture'>,
  at: ItemEnd,
): Promise<void> {
  const { openArchitecture } = await import('../../architecture/open-architecture.ts');
  // Otherwise the lesson is suspended through the Playground, which the class would see for a moment.
  await leaveLesson(session);
  await openArchitecture(session, architecture === 'tour' ? { tour: true } : { layer: architecture });
  if (architecture === 'tour' && at === 'end') showTourStep(session, TOUR.length - 1);
}

/** Opens the component in the cluster that is on screen. Returns false if the cluster has no such component. */
export function openComponent(session: Session, { component, view }: ItemOf<'component'>): boolean {
  const isOverview = component === 'runtimes' || component === 'outage';
  const part = isOverview
    ? component
    : findPart(session, { standUs: session.playhead.us, lights: [] }, component);
  if (part === undefined) return false;
  const under = withView(without(session.state.canvas, 'decision'), 'cluster');
  const canvas = withInside(under, { part, view: currentXrayView(component, view), about: '' });
  session.set({ depth: 1, hasActed: true, canvas });
  return true;
}

/** Returns why the item cannot be shown, or null once it is on screen. */
export async function showItem(
  session: Session,
  item: PlaylistItem,
  at: ItemEnd,
): Promise<TranslatableText | null> {
  session.playhead.pause();
  if (item.kind === 'slide') return null;
  const broken = await findBrokenReference(item);
  if (broken !== null) return broken.text;
  if (session.state.engine === 'starting') await whenReady(session.store);
  // Each mode has its own depth, and any but Story would end the presentation layout while the item loads.
  setMode(session, 'learn');
  session.set({ depth: 1, canvas: withArchitecture(session.state.canvas, { tour: null }) });
  session.playhead.pause();
  if (item.kind === 'lesson') await showLesson(session, item, at);
  else if (item.kind === 'architecture') await showArchitecture(session, item, at);
  else {
    if (item.world === '') await leaveLesson(session);
    else await startCluster(session, item.world, itemTitle(item, translatorFor(session.state.locale)));
    if (!openComponent(session, item))
      return {
        code: 'playlist.bad.component',
        params: { component: item.component, world: session.state.world },
      };
  }
  return null;
}

/** Whether the item has a further step in this direction. `lesson` is the running lesson, once it has loaded. */
export function hasStep(
  session: Session,
  item: PlaylistItem,
  lesson: Lesson | null,
  direction: 1 | -1,
): boolean {
  const tour = tourOf(session.state);
  if (item.kind === 'architecture') return tour !== null && TOUR[tour + direction] !== undefined;
  if (item.kind !== 'lesson') return false;
  if (lesson === null) return true;
  const { storySteps, playhead } = session;
  const [first, last] = stepRangeOf(item, lesson);
  const { index } = lessonPosition(session, lesson);
  // A scheduling decision adds story steps of its own within one step of the lesson.
  const adjacent =
    direction === 1
      ? storySteps.find(({ atUs }) => atUs > playhead.us)
      : storySteps.findLast(({ atUs }) => atUs <= playhead.us);
  if (adjacent !== undefined && adjacent.kind !== 'lesson') return true;
  return direction === 1 ? index < last : index > first;
}
