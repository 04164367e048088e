import { afterEach, expect, test } from 'vitest';
import { labOf } from '../../../labs/testing/lab-of.ts';
import type { Update } from '../../../protocol/update.ts';
import { Session } from '../../session/session.ts';
import { memoryJournal } from '../../storage/journal.ts';
import type { ConnectEngine } from '../state/check-lab.ts';
import { currentTask, labsStore } from '../state/store.ts';
import { submitTask } from './submit.ts';

const lab = labOf('checks:\n  done: { expect: { object: namespaces/demo } }\nsolutions: [ls]');
// With a source, the result is not recorded as progress.
const ref = { id: lab.id, seed: lab.seed, source: { id: lab.id, files: {} } };
const attempt = { ...ref, actions: [], endUs: lab.startUs, hints: 0, spentInSeconds: 0, isSubmitted: false };
const SILENT = { post: () => undefined, onUpdate: () => undefined, respawn: () => undefined };

const grader =
  (passed: boolean): ConnectEngine =>
  () => {
    let listen: (update: Update) => void;
    const results = [{ id: 'done', passed, observed: { code: 'exists' } }];
    return {
      ...SILENT,
      onUpdate: (listener) => {
        listen = listener;
      },
      post: ({ id }) => listen({ kind: 'lab-checked', id, results, uncertain: [] }),
      end: () => undefined,
    };
  };

afterEach(() => labsStore.setState(labsStore.getInitialState()));

test.each([
  { mode: 'practice', passed: true, givesUp: false, ends: true },
  { mode: 'practice', passed: false, givesUp: false, ends: false },
  { mode: 'practice', passed: false, givesUp: true, ends: true },
  { mode: 'exam', passed: true, givesUp: false, ends: true },
  { mode: 'exam', passed: false, givesUp: false, ends: true },
] as const)('Submit: %j', async ({ mode, passed, givesUp, ends }) => {
  const frames = { nowInMs: () => 0, request: () => () => undefined };
  labsStore.setState({
    run: { title: '', mode, limitInSeconds: null, labs: [ref] },
    tasks: [{ lab, attempt, live: [], passingSinceUs: {}, grade: null }],
    session: new Session({ port: SILENT, frames, journal: memoryJournal(), ...lab.world }),
  });
  await submitTask(grader(passed), { givesUp });
  expect(currentTask()).toMatchObject({ grade: { passed }, attempt: { isSubmitted: ends } });
});

test.each([true, false])(
  'a failed check is unstable only if it passed live at Submit: %s',
  async (passed) => {
    const frames = { nowInMs: () => 0, request: () => () => undefined };
    const live = [{ id: 'done', passed, observed: { code: 'exists' } }];
    labsStore.setState({
      run: { title: '', mode: 'practice', limitInSeconds: null, labs: [ref] },
      tasks: [{ lab, attempt, live, passingSinceUs: {}, grade: null }],
      session: new Session({ port: SILENT, frames, journal: memoryJournal(), ...lab.world }),
    });
    await submitTask(grader(false));
    expect(currentTask()?.unstableId).toBe(passed ? 'done' : undefined);
  },
);
