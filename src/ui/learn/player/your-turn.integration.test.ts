import { expect, test } from 'vitest';
import { readLesson } from '../../../lessons/format/read-lesson.ts';
import { memoryJournal } from '../../storage/journal.ts';
import { branchRecord } from '../../session/current-moment.ts';
import { Session } from '../../session/session.ts';
import { realEngine } from '../../session/testing/real-engine.ts';
import { whenReady } from '../../session/when-ready.ts';
import { playLesson } from './play-lesson.ts';

const YAML = `minutes: 1
goal: [{ object: "pods/default/*" }]
steps:
  - question: q
  - try: t
    solution: { kubectl: "run web --image=nginx:1.27" }
  - end: e
`;

test('a frame that comes between the line of a reader and the answer of the engine does not make the lesson enter its own', async () => {
  const due = new Set<(nowInMs: number) => void>();
  const frames = {
    nowInMs: () => 0,
    request: (tick: (nowInMs: number) => void) => {
      due.add(tick);
      return () => due.delete(tick);
    },
  };
  const session = new Session({
    port: realEngine(),
    frames: { nowInMs: () => 0, request: () => () => undefined },
    journal: memoryJournal(),
    seed: 1,
    preset: 'standard',
  });
  await session.start();
  await whenReady(session.store);
  session.playhead.pause();
  const { lesson } = readLesson({ id: 'x', yaml: YAML, en: '', chinese: '' });
  playLesson(session, lesson, { frames });
  await session.waitForFrontier(12_000_100);
  session.playhead.seek(12_000_050);
  await session.kubectl('kubectl run mine --image=nginx:1.27');
  for (const tick of Array.from(due)) tick(16);
  // Acts keep their order: one of the lesson's would stand before this one.
  await session.kubectl('kubectl version');
  const { journal } = await branchRecord(session);
  expect(journal.map(({ action }) => action.kind === 'kubectl' && action.line.split(' ')[2])).toEqual([
    'mine',
    undefined,
  ]);
});
