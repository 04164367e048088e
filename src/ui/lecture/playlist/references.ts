/** Checks that the lessons, steps, views and clusters that a playlist names exist. */
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { hasStepId } from '../../../lessons/format/step-ids.ts';
import type { TranslatableText } from '../../kit/i18n.ts';
import { isPreset } from '../../storage/worlds.ts';
import { loadAnyLesson } from '../../lesson-state/custom-lessons.ts';
import { currentXrayView, xrayViewsOf } from '../../lesson-state/resolve-names.ts';
import type { ItemOf, Playlist, PlaylistItem } from './playlist.ts';

/** Larger clusters take minutes to boot in a browser. */
const NODES_MAX = 100;

export interface BrokenReference {
  readonly field: string;
  readonly text: TranslatableText;
}

const broken = (field: string, code: string, params: Record<string, string>): BrokenReference => ({
  field,
  text: { code: `playlist.bad.${code}`, params },
});

/** The indexes of the item's first and last step; -1 for an ID that the lesson does not have. */
export function stepRangeOf({ from, to }: ItemOf<'lesson'>, { steps }: Lesson): readonly [number, number] {
  const indexOf = (id: string) => steps.findIndex((step) => hasStepId(step, id));
  return [from === '' ? 0 : indexOf(from), to === '' ? steps.length - 1 : indexOf(to)];
}

async function checkLesson(item: ItemOf<'lesson'>): Promise<BrokenReference | null> {
  const lesson = await loadAnyLesson(item.lesson);
  if (lesson === undefined) return broken('lesson', 'lesson', { lesson: item.lesson });
  const [first, last] = stepRangeOf(item, lesson);
  const steps = lesson.steps.map(({ text }) => text).join(', ');
  if (first < 0) return broken('from', 'step', { lesson: item.lesson, step: item.from, steps });
  if (last < 0) return broken('to', 'step', { lesson: item.lesson, step: item.to, steps });
  return first > last ? broken('to', 'order', { from: String(first + 1), to: String(last + 1) }) : null;
}

function checkComponent({ component, view, world }: ItemOf<'component'>): BrokenReference | null {
  if (world !== '' && !isPreset(world, NODES_MAX)) return broken('world', 'world', { world });
  const views = xrayViewsOf(component);
  if (view === '' || views.includes(currentXrayView(component, view))) return null;
  return broken('view', 'view', { component, view, views: views.join(', ') || '–' });
}

/** Whether a cluster has the component is known only once it runs; `showItem` checks that. */
export async function findBrokenReference(item: PlaylistItem): Promise<BrokenReference | null> {
  if (item.kind === 'lesson') return checkLesson(item);
  return item.kind === 'component' ? checkComponent(item) : null;
}

/** One entry per item. */
export const findBrokenReferences = ({ items }: Playlist): Promise<readonly (BrokenReference | null)[]> =>
  Promise.all(items.map(findBrokenReference));

export interface ItemNotice {
  readonly text: TranslatableText;
  /** The item plays as it is, but the teacher may not want that. */
  readonly isAdvice?: boolean;
  /** Set if the item still plays: the same item, with the steps that are shown instead. */
  readonly replacement?: PlaylistItem;
}

async function findReplacedSteps(item: ItemOf<'lesson'>): Promise<ItemNotice | null> {
  const lesson = await loadAnyLesson(item.lesson);
  if (lesson === undefined) return null;
  const [first, last] = stepRangeOf(item, lesson);
  const currentId = (id: string, index: number) => id && (lesson.steps[index]?.text ?? id);
  const [from, to] = [currentId(item.from, first), currentId(item.to, last)];
  const replacement = { ...item, from, to, former: undefined };
  const range = { first: first + 1, last: last + 1, n: last - first + 1 };
  if (item.former !== undefined)
    return {
      replacement,
      text: { code: 'playlist.changed.lesson', params: { lesson: item.former.lesson, ...range } },
    };
  if (from === item.from && to === item.to) return null;
  const step = from === item.from ? item.to : item.from;
  return { replacement, text: { code: 'playlist.changed.step', params: { step, ...range } } };
}

/** The earliest step that can show the answer to a step's question. */
function answerIndexOf({ steps }: Lesson, index: number): number {
  const { ask, kind } = steps[index] ?? {};
  if (!ask) return index;
  if (ask.at !== '') return steps.findIndex(({ text }) => text === ask.at);
  return kind === 'check' ? index : index + 1;
}

/** A later item of the same lesson may show the answer. */
async function findUnansweredQuestion(
  item: ItemOf<'lesson'>,
  later: readonly PlaylistItem[],
): Promise<ItemNotice | null> {
  const lesson = await loadAnyLesson(item.lesson);
  if (lesson === undefined) return null;
  if (later.some((other) => other.kind === 'lesson' && other.lesson === item.lesson)) return null;
  const [first, last] = stepRangeOf(item, lesson);
  const index = lesson.steps.findIndex((_, i) => i >= first && i <= last && answerIndexOf(lesson, i) > last);
  if (index < 0) return null;
  const params = { question: index + 1 };
  return { isAdvice: true, text: { code: 'playlist.unanswered.step', params } };
}

async function findItemNotice(
  item: PlaylistItem,
  later: readonly PlaylistItem[],
): Promise<ItemNotice | null> {
  const reference = await findBrokenReference(item);
  if (reference !== null || item.kind !== 'lesson') return reference;
  return (await findReplacedSteps(item)) ?? findUnansweredQuestion(item, later);
}

/** What the teacher should know before presenting. One entry per item. */
export const findItemNotices = ({ items }: Playlist): Promise<readonly (ItemNotice | null)[]> =>
  Promise.all(items.map((item, i) => findItemNotice(item, items.slice(i + 1))));
