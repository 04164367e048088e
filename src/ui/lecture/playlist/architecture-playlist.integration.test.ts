import { expect, test } from 'vitest';
import { Frames, openSession } from '../../learn/player/testing/run-lesson.ts';
import { loadAnyLesson } from '../../lesson-state/custom-lessons.ts';
import { BUILT_IN_FILES } from './library.ts';
import { COMPONENT_WORLDS } from './new-item.ts';
import { readPlaylist } from './playlist-file.ts';
import { encodePlaylistHash } from './playlist-link.ts';
import { plannedMinutes, textIn } from './playlist.ts';
import { findBrokenReferences, stepRangeOf } from './references.ts';
import { showItem } from './show-item.ts';

const read = readPlaylist('architecture', BUILT_IN_FILES.get('architecture') ?? '');
const playlist = read.playlist ?? { title: '', items: [] };

test('the architecture lecture takes 90 minutes, and every reference resolves', async () => {
  expect(read.problems).toEqual([]);
  expect(plannedMinutes(playlist)).toBe(90);
  expect((await findBrokenReferences(playlist)).filter((broken) => broken !== null)).toEqual([]);
  const session = await openSession(1, 'standard', new Frames());
  for (const item of playlist.items.filter(({ kind }) => kind === 'component'))
    expect(await showItem(session, item, 'start')).toBeNull();
});

test('every item has notes in both languages, and an edited copy fits in a link', async () => {
  for (const { notes } of playlist.items) {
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

const component = (name: string, world: string) =>
  ({ kind: 'component', component: name, view: '', world, caption: '', minutes: 1, notes: '' }) as const;

test.each([...COMPONENT_WORLDS])('the editor offers %s in a cluster that has it', async (name, world) => {
  const session = await openSession(1, world, new Frames());
  expect(await showItem(session, component(name, ''), 'start')).toBeNull();
  expect(session.state.xray).not.toBeNull();
});

test('a component that the cluster lacks is reported', async () => {
  const session = await openSession(1, 'standard', new Frames());
  expect(await showItem(session, component('coredns', ''), 'start')).toEqual({
    code: 'playlist.bad.component',
    params: { component: 'coredns', world: 'standard' },
  });
});
