import { expect, test } from 'vitest';
import { TOUR } from '../../architecture/tour.ts';
import { Frames, openSession } from '../../learn/player/testing/run-lesson.ts';
import { loadAnyLesson } from '../../lesson-state/custom-lessons.ts';
import { openPartOf } from '../../session/canvas.ts';
import { BUILT_IN_FILES } from './library.ts';
import { COMPONENT_WORLDS } from './new-item.ts';
import { readPlaylist } from './playlist-file.ts';
import { encodePlaylistHash } from './playlist-link.ts';
import { plannedMinutes, textIn } from './playlist.ts';
import { findItemNotices, stepRangeOf } from './references.ts';
import { showItem } from './show-item.ts';

const read = readPlaylist('architecture', BUILT_IN_FILES.get('architecture') ?? '');
const playlist = read.playlist ?? { title: '', items: [] };

test('the architecture lecture takes 90 minutes, and every reference resolves', async () => {
  expect(read.problems).toEqual([]);
  expect(plannedMinutes(playlist)).toBe(90);
  expect((await findItemNotices(playlist)).filter((notice) => notice !== null)).toEqual([]);
});

test('every timed item has notes in both languages, and an edited copy fits in a link', async () => {
  for (const { notes } of playlist.items.filter(({ minutes }) => minutes > 0)) {
    expect(textIn(notes, 'en')).toMatch(/^[^\p{Script=Han}]{100,}$/u);
    expect(textIn(notes, 'zh-CN')).toMatch(/\p{Script=Han}/u);
  }
  expect(await encodePlaylistHash(playlist)).not.toBeNull();
});

test('no range of steps ends between a prediction and its answer', async () => {
  for (const item of playlist.items.filter((one) => one.kind === 'lesson')) {
    const lesson = await loadAnyLesson(item.lesson);
    const steps = lesson?.steps.slice(0, stepRangeOf(item, lesson)[1] + 1) ?? [];
    const answersAt = steps.flatMap(({ ask }) => ask?.at || []);
    expect(
      steps.map(({ text }) => text),
      item.lesson,
    ).toEqual(expect.arrayContaining(answersAt));
    expect(steps.at(-1)?.kind, item.lesson).not.toBe('predict');
  }
});

/** reveal.integration.test.ts holds a lesson's scheduling decision to this. */
const DECISION_CLICKS_MAX = 8;

test('it takes at most 136 clicks, and every lesson ends with its summary', async () => {
  const lastSteps = new Map<string, string | undefined>();
  let clicks = 0;
  for (const item of playlist.items) {
    const lesson = item.kind === 'lesson' ? await loadAnyLesson(item.lesson) : undefined;
    if (item.kind !== 'lesson' || lesson === undefined) {
      clicks += item.kind === 'architecture' ? TOUR.length : 1;
      continue;
    }
    const [first, last] = stepRangeOf(item, lesson);
    const steps = lesson.steps.slice(first, last + 1);
    // A check takes a second click for its answer.
    for (const { kind, inside } of steps)
      clicks += inside ? 1 + DECISION_CLICKS_MAX : kind === 'check' ? 2 : 1;
    lastSteps.set(lesson.id, steps.at(-1)?.chapter);
  }
  expect(clicks).toBeLessThanOrEqual(136);
  expect(new Set(lastSteps.values())).toEqual(new Set(['end']));
});

const component = (name: string, world: string) =>
  ({ kind: 'component', component: name, view: '', world, caption: '', minutes: 1, notes: '' }) as const;

test.each([...COMPONENT_WORLDS])('the editor offers %s in a cluster that has it', async (name, world) => {
  const session = await openSession(1, world, new Frames());
  expect(await showItem(session, component(name, ''), 'start')).toBeNull();
  expect(openPartOf(session.state)).not.toBeNull();
});

test('a component that the cluster lacks is reported', async () => {
  const session = await openSession(1, 'standard', new Frames());
  expect(await showItem(session, component('coredns', ''), 'start')).toEqual({
    code: 'playlist.bad.component',
    params: { component: 'coredns', world: 'standard' },
  });
});
