/** Puts a playlist item on the screen, and tells where its steps begin and end. */
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { hasArchitectureStep, WHOLE_PATH } from '../../architecture/stepping.ts';
import { TOUR } from '../../architecture/tour.ts';
import { type TranslatableText, translatorFor } from '../../kit/i18n.ts';
import { withInside, without, withView } from '../../session/canvas.ts';
import { setArchitecture } from '../../session/change-canvas.ts';
import { lessonOnBranch } from '../../lesson-state/lesson-branches.ts';
import type { Place } from '../../session/place.ts';
import { goTo } from '../../session/places/navigator.ts';
import { beginCluster, showWorld } from '../../session/places/open-cluster.ts';
import type { Session } from '../../session/session.ts';
import { currentXrayView, findPart } from '../../lesson-state/resolve-names.ts';
import { lessonPosition } from '../../lesson-state/current-lesson.ts';
import { loadAnyLesson } from '../../lesson-state/custom-lessons.ts';
import { copyRun, prefetchLesson, startLesson } from '../../lesson-state/lesson-lifecycle.ts';
import { itemTitle } from './item-title.ts';
import type { ItemOf, PlaylistItem } from './playlist.ts';
import { findBrokenReference, stepRangeOf } from './references.ts';

/** An item is entered at its start, or at its end when the presenter goes back. */
export type ItemEnd = 'start' | 'end';

/** The place that shows an item. A slide has none of its own. */
export function isItemInPlace(item: PlaylistItem, place: Place): boolean {
  if (item.kind === 'lesson') return place.kind === 'lesson' && place.id === item.lesson;
  return place.kind === (item.kind === 'architecture' ? 'architecture' : 'lecture');
}

function showArchitecture(
  session: Session,
  { architecture }: ItemOf<'architecture'>,
  at: ItemEnd,
): Promise<boolean> {
  const start =
    architecture === 'tour' ? { tour: at === 'end' ? TOUR.length - 1 : 0 } : { layer: architecture };
  const place = { kind: 'architecture', cluster: 'sample', ...start } as const;
  return goTo(session, place, async (loader) => {
    const { prepareSample } = await loader.wait(() => import('../../architecture/open-architecture.ts'));
    await prepareSample(loader, place);
    if (at === 'end' && architecture !== 'tour') setArchitecture(session, { stop: WHOLE_PATH });
  });
}

/** Without a world of its own, the item continues with the cluster on screen, or with a copy of a lesson's. */
function showClusterOf(session: Session, item: ItemOf<'component'>): Promise<boolean> {
  const title = itemTitle(item, translatorFor(session.state.locale));
  return goTo(session, { kind: 'lecture' }, async (loader) => {
    await showWorld(loader, item.world);
    if (item.world !== '') await beginCluster(loader, title);
    else if (lessonOnBranch(session) !== undefined) await copyRun(loader, title);
  });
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
  session.set({ hasActed: true, canvas });
  return true;
}

/** Returns why the item cannot be shown, or else null. If its place fails to load, that place says so. */
export async function showItem(
  session: Session,
  item: PlaylistItem,
  at: ItemEnd,
  isWanted = (): boolean => true,
): Promise<TranslatableText | null> {
  session.playhead.pause();
  if (item.kind === 'slide') return null;
  const broken = await findBrokenReference(item);
  const lesson = item.kind === 'lesson' ? await loadAnyLesson(item.lesson) : undefined;
  if (broken !== null || !isWanted()) return broken?.text ?? null;
  if (item.kind === 'architecture') await showArchitecture(session, item, at);
  else if (item.kind === 'component') {
    const params = () => ({ component: item.component, world: session.state.world });
    if ((await showClusterOf(session, item)) && !openComponent(session, item))
      return { code: 'playlist.bad.component', params: params() };
  } else if (lesson !== undefined)
    await startLesson(session, lesson.id, stepRangeOf(item, lesson)[at === 'start' ? 0 : 1] + 1);
  return null;
}

/** Loads what `showItem` will need for the item's start. */
export async function prefetchItem(session: Session, item: PlaylistItem): Promise<void> {
  if (item.kind === 'architecture') {
    const { prefetchSample } = await import('../../architecture/open-architecture.ts');
    const { architecture } = item;
    return prefetchSample(session, architecture === 'tour' ? { tour: 0 } : { layer: architecture });
  }
  if (item.kind !== 'lesson') return;
  const lesson = await loadAnyLesson(item.lesson);
  if (lesson !== undefined) await prefetchLesson(session, lesson.id, stepRangeOf(item, lesson)[0] + 1);
}

/** Whether the item has a further step in this direction. `lesson` is the running lesson, once it has loaded. */
export function hasStep(
  session: Session,
  item: PlaylistItem,
  lesson: Lesson | null,
  direction: 1 | -1,
): boolean {
  if (item.kind === 'architecture') return hasArchitectureStep(session, direction);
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
