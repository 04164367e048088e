/** The queue and the tables, with engines that answer as a test tells them to. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { LIMITS } from '../../../base/limits.ts';
import type { HandIn } from '../../../labs/hand-in.ts';
import { RELEASE } from '../../../protocol/release.ts';
import type { Update } from '../../../protocol/update.ts';
import { translatorFor } from '../../kit/i18n.ts';
import type { DisposableEngine } from '../../session/engine-port.ts';
import { loadAssignment } from '../assignments/load-assignment.ts';
import type { Input } from '../assignments/read-inputs.ts';
import { ASSIGNMENT, handInOf, typed } from '../assignments/testing/samples.ts';
import { Gradebook } from './gradebook.ts';
import { resultsCsv } from './results-csv.ts';
import { failedChecks, type ResultTable, resultTables, sortRows } from './results.ts';
import './texts.ts';

const assignment = await loadAssignment(ASSIGNMENT);
const { outline } = assignment;
const ASSIGNMENT_INPUT: Input = { name: 'assignment', kind: 'assignment', assignment };
let running = 0;
let replays = 0;
let clockUs = 50_000_000;

/** Takes a second. The student's last line lists the checks that pass, or is `hang` or `crash`. */
function scriptedEngine(): DisposableEngine {
  let listen: (update: Update) => void = () => undefined;
  running += 1;
  return {
    post(command) {
      if (command.kind !== 'check-lab' || command.record?.version !== 1) throw new Error('not a replay');
      replays += 1;
      const last = command.record.journal.at(-1)?.action;
      const words = last?.kind === 'kubectl' ? last.line.split(' ') : [];
      const results = command.checks.map(({ id }) => ({
        id,
        passed: words.includes(id),
        observed: { code: '' },
      }));
      const update: Update = words.includes('crash')
        ? { kind: 'broken', message: 'out of memory', stack: '' }
        : { kind: 'lab-checked', id: command.id, results, uncertain: [] };
      if (!words.includes('hang')) setTimeout(() => listen(update), 1_000);
    },
    onUpdate: (listener) => {
      listen = listener;
    },
    respawn: () => undefined,
    end: () => {
      running -= 1;
    },
  };
}

function input(
  student: string,
  line: string,
  changes: Partial<HandIn> = {},
): Extract<Input, { kind: 'hand-in' }> {
  clockUs += 1;
  const handIn = { ...handInOf(outline, student, { answer: [typed(clockUs, line)] }), ...changes };
  return { name: `${student}.json`, kind: 'hand-in', handIn };
}

async function graded(inputs: readonly Input[], seconds = 30): Promise<Gradebook> {
  const book = new Gradebook(scriptedEngine, 2);
  for (const one of inputs) await book.add([one]);
  await vi.advanceTimersByTimeAsync(seconds * 1_000);
  return book;
}

const tablesOf = (book: Gradebook) => resultTables(book.store.getState(), RELEASE);
const tableOf = (book: Gradebook) => tablesOf(book)[0] as ResultTable;
const totalsOf = (book: Gradebook) => tableOf(book).rows.map(({ total }) => total);
const flagsOf = (book: Gradebook) =>
  tableOf(book).rows.map(({ flags }) => flags.map(({ code }) => code.replace('grading.flag.', '')));

beforeEach(() => {
  vi.useFakeTimers();
  [running, replays] = [0, 0];
});
afterEach(() => {
  vi.useRealTimers();
});

test('a replay that hangs or crashes costs only its own grade, and can be retried with more time', async () => {
  const inputs = [
    input('A', 'hang'),
    input('B', 'crash'),
    input('C', 'created value'),
    input('D', 'created'),
  ];
  const book = await graded([ASSIGNMENT_INPUT, ...inputs], 5);
  expect(totalsOf(book)).toEqual([null, null, 100, 50]);
  await vi.advanceTimersByTimeAsync(LIMITS.handInReplayInSeconds * 1_000);
  expect(tableOf(book).rows.map(({ cells }) => cells[1])).toMatchObject([
    { cause: { code: 'grading.bad.slow' } },
    { cause: { params: { error: 'out of memory' } } },
    {},
    {},
  ]);
  expect([running, book.store.getState().isRunning]).toEqual([0, false]);
  book.retry();
  await vi.advanceTimersByTimeAsync(LIMITS.handInReplayInSeconds * 2_000);
  expect([replays, book.store.getState().isRunning]).toEqual([6, true]);
  book.cancel();
});

test('Cancel ends the workers and keeps the grades, and Continue grades only the rest', async () => {
  const book = await graded(
    [ASSIGNMENT_INPUT, ...['A', 'B', 'C'].map((name) => input(name, 'created'))],
    1.5,
  );
  book.cancel();
  await vi.advanceTimersByTimeAsync(5_000);
  expect([running, totalsOf(book)]).toEqual([0, [50, 50, null]]);
  book.resume();
  await vi.advanceTimersByTimeAsync(5_000);
  expect([running, replays, totalsOf(book)]).toEqual([0, 4, [50, 50, 50]]);
});

test('without the assignment, hand-ins are grouped, and custom labs wait for it', async () => {
  const relaxed = input('A', 'created', { assignment: { ...outline, mode: 'practice' } });
  const book = await graded([relaxed, input('B', 'created'), input('C', 'created')]);
  expect(tablesOf(book).map(({ outline: { mode }, rows }) => [mode, rows.length])).toEqual([
    ['exam', 2],
    ['practice', 1],
  ]);
  expect([replays, totalsOf(book)]).toEqual([0, [null, null]]);
  book.setAssignment(assignment);
  await vi.advanceTimersByTimeAsync(5_000);
  expect(totalsOf(book)).toEqual([50, 50, 50]);
  expect(flagsOf(book)).toEqual([['alteredAssignment'], [], []]);
});

test("an assignment among the hand-ins is not taken for the teacher's, and none replaces it", async () => {
  const relaxed = { ...assignment, outline: { ...outline, limitInSeconds: null } };
  const forged: Input = { name: 'forged.json', kind: 'assignment', assignment: relaxed };
  const book = await graded([]);
  await book.add([input('A', 'created'), forged]);
  expect(book.store.getState().assignment).toBeNull();
  await book.add([ASSIGNMENT_INPUT]);
  await book.add([forged]);
  expect(book.store.getState()).toMatchObject({
    assignment: { outline },
    refusals: [{ cause: { code: 'grading.bad.assignment' } }, { cause: { code: 'grading.bad.replace' } }],
  });
  book.cancel();
});

test('flags what departs from the assignment', async () => {
  const slow = input('Slow', 'created').handIn.attempts.map((one) => ({ ...one, spentInSeconds: 1900 }));
  const resumed = input('Resumed', 'rm ~/.kube/config').handIn.attempts.map((one) => ({
    ...one,
    revision: 1,
  }));
  const book = await graded([
    ASSIGNMENT_INPUT,
    input('Title', 'created', { assignment: { ...outline, title: 'Week 2' } }),
    input('Lab', 'created', {
      assignment: { ...outline, labs: outline.labs.map((lab) => ({ ...lab, digest: '0' })) },
    }),
    input('Variant', 'created', { student: 'Somebody else' }),
    input('Slow', 'created', { attempts: slow }),
    input('Late', 'created', { madeInMs: Date.UTC(2026, 9, 1) }),
    input('Old', 'created', { release: '0.9.0' }),
    input('Resumed', 'created', { attempts: resumed }),
  ]);
  expect(flagsOf(book)).toEqual([
    ['otherAssignment'],
    ['alteredAssignment', 'alteredLab'],
    ['otherVariant'],
    ['overTime'],
    ['createdLate'],
    ['otherRelease'],
    ['changedKubeconfig', 'earlierRevision'],
  ]);
});

test('points out duplicates, shared names and copied actions, but not a shared short solution', async () => {
  const original = input('Ada', 'created');
  const copy = handInOf(outline, 'Bob', { answer: original.handIn.attempts[0]?.actions ?? [] });
  const retyped = (student: string, fromUs: number) =>
    input(
      student,
      '',
      handInOf(outline, student, {
        answer: 'a b c d e f g h'.split(' ').map((line, i) => typed(fromUs + i, line)),
      }),
    );
  const book = await graded([
    ASSIGNMENT_INPUT,
    original,
    { ...original, name: 'again.json', handIn: { ...original.handIn, madeInMs: 0 } },
    input('Bob', '', copy),
    input('Cy', 'created'),
    input('CY', 'created value'),
    retyped('Di', 60_000_000),
    retyped('Ed', 70_000_000),
  ]);
  expect(book.store.getState().refusals).toEqual([
    { name: 'again.json', cause: { code: 'grading.bad.duplicate', params: { name: 'Ada.json' } } },
  ]);
  expect(flagsOf(book).flat()).toEqual(
    'sameActions sameActions sameName sameName sameActions sameActions'.split(' '),
  );
});

test('sorts rows, counts failed checks and exports both', async () => {
  const inputs = [input('张三', 'created'), input('李四', 'ls'), input('=A1', 'created value')];
  const table = tableOf(await graded([ASSIGNMENT_INPUT, ...inputs]));
  const names = (by: 'name' | number, isDescending: boolean) =>
    sortRows(table.rows, { by, isDescending }).map(({ entry }) => entry.handIn.student);
  expect(names('name', false)).toEqual(['=A1', '李四', '张三']);
  expect(names(1, true)).toEqual(['=A1', '张三', '李四']);
  expect(failedChecks(table).map(({ id, failed }) => [id, failed])).toEqual([
    ['value', 2],
    ['created', 1],
  ]);
  expect(resultsCsv(table, table.rows, translatorFor('en')).split('\r\n').slice(1, 4)).toEqual([
    '"张三",0,50,50,4,0,"2026-09-29T00:00:00.000Z","","answer/value","张三.json",',
    '"李四",0,0,0,4,0,"2026-09-29T00:00:00.000Z","","answer/created answer/value","李四.json",',
    `"'=A1",0,100,100,4,0,"2026-09-29T00:00:00.000Z","","","'=A1.json",`,
  ]);
});
