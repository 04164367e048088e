/**
 * Links and saved work contain runs of older versions of the lessons. `released-lesson-runs.jsonl` has one run of
 * each lesson, played step by step with seed 1 at commit aae64b41. It must never be recorded again.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { IS_FULL_RUN } from '../../../src/base/testing/test-size.ts';
import { openLesson } from '../../../src/lessons/catalog.ts';
import { followLesson } from '../../../src/lessons/format/follow-lesson.ts';
import { hasStepId } from '../../../src/lessons/format/step-ids.ts';
import { RELEASED_ACTIONS } from '../../../src/lessons/format/testing/released-actions.ts';
import { MERGED_LESSONS } from '../../../src/lessons/merged-lessons.ts';
import { parseMomentRecord } from '../../../src/ui/storage/link/moment-record.ts';
import { lessonNarrationOf } from '../../../src/ui/lesson-state/lesson-narration.ts';
import { Frames, openSession, runLesson } from '../../../src/ui/learn/player/testing/run-lesson.ts';

interface ReleasedRun {
  readonly lesson: string;
  readonly world: string;
  /** Where the playhead stood at each step, in µs. */
  readonly steps: Readonly<Record<string, number>>;
  /** As in a link. */
  readonly acts: readonly unknown[];
}

const RUNS = readFileSync(new URL('released-lesson-runs.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as ReleasedRun);

/** Between them: generated Pod names, renamed objects, faults, a task, inserted steps and actions, a merged lesson, and commands that end late. */
const IN_EVERY_RUN = [
  'api-server-dies',
  'first-pod',
  'four-are-no-safer',
  'it-comes-back',
  'many-api-servers',
  'where-logs-live',
  'one-scheduler-works',
  'rolling-update',
  'static-pods',
  'which-pods-are-mine',
];
/** Some steps of these lessons now wait for another event, or the next action overtakes them. */
const MOVED_BY_SECONDS: Readonly<Record<string, number>> = {
  'answer-lost': 25,
  canary: 5,
  'let-in-not-drawn-in': 6,
  'many-api-servers': 6,
  'monitor-without-targets': 110,
  'more-people-more-pods': 12,
  'one-deployment-three-clusters': 20,
  'readiness-takes-a-pod-out': 10,
  // The third failed request comes 4 s later than it did.
  'rolling-update-loses-requests': 6,
  'two-probes': 12,
  'when-changes-arrive': 92,
  'where-logs-live': 10,
  'who-wakes-you': 35,
};
/** Steps that were added at the end of a lesson may take this long. */
const EXTRA_TIME_IN_US = 120_000_000;

async function openRun({ lesson, world, steps, acts }: ReleasedRun) {
  const atUs = Math.max(...Object.values(steps));
  const session = await openSession(1, world, new Frames());
  await session.openShared(
    parseMomentRecord({
      release: '0.1.0',
      run: '',
      seed: 1,
      world,
      acts,
      atUs,
      depth: 1,
      locale: 'en',
      lesson,
    }),
  );
  return { session, atUs };
}

async function replay(run: ReleasedRun) {
  const lesson = await openLesson(run.lesson);
  if (lesson === undefined) throw new Error(`There is no lesson "${run.lesson}".`);
  const { session, atUs } = await openRun(run);
  const narration = lessonNarrationOf(lesson);
  const progress = () => narration.progress(session.wholeTrace);
  await session.waitForFrontier(atUs + 1);
  while (progress().next === 'time' && session.trace.frontierUs < atUs + EXTRA_TIME_IN_US)
    await session.waitForFrontier(session.trace.frontierUs + 1_000_000);
  return { lesson, ...progress() };
}

test('every lesson of that commit has a recorded run, and keeps its actions', () => {
  expect(RUNS).toHaveLength(57);
  expect(RUNS.filter(({ lesson }) => !(lesson in RELEASED_ACTIONS))).toEqual([]);
});

const CHECKED = RUNS.filter(({ lesson }) => IS_FULL_RUN || IN_EVERY_RUN.includes(lesson));

test.each(CHECKED.filter(({ lesson }) => MERGED_LESSONS.has(lesson)))(
  'a released run of the merged lesson $lesson opens with all its actions',
  async (run) => {
    const { session, atUs } = await openRun(run);
    await session.waitForFrontier(atUs + 1);
    const actions = session.wholeTrace.notes.filter(({ code }) => /^root\.(?:action|fault)$/.test(code));
    expect(run.acts.filter((act) => !actions.some((note) => note.atUs === (act as number[])[0]))).toEqual([]);
  },
);

test.each(CHECKED.filter(({ lesson }) => !MERGED_LESSONS.has(lesson)))(
  'a released run of $lesson shows each step at about the same time, and reaches its released end',
  async (run) => {
    const { lesson, moments } = await replay(run);
    // A lesson of the course goes on with an exercise, which waits for its first action.
    const lastReleased = lesson.steps.findLastIndex((step) =>
      Object.keys(run.steps).some((id) => hasStepId(step, id)),
    );
    const added = lesson.steps.findIndex(({ isAdded }, i) => isAdded && i > lastReleased);
    const reached = added < 0 ? lesson.steps : lesson.steps.slice(0, added);
    expect(moments.map(({ step }) => step.text)).toEqual(reached.map(({ text }) => text));
    const slackInUs = (MOVED_BY_SECONDS[run.lesson] ?? 2) * 1_000_000;
    const isShownNear = (text: string, us: number) => {
      const i = moments.findIndex(({ step }) => hasStepId(step, text));
      if (i < 0) return false;
      // A merged step's time is part of the motion that leads to the step that replaces it.
      const heldUs = moments[moments[i]?.step.text === text ? i : i - 1]?.atUs ?? 0;
      // The setup leads to the opening question, and a wait to its step. The last step follows the wait before it.
      const waiting = lesson.steps.slice(i === moments.length - 1 ? i - 1 : i, i + 1);
      const fromUs = i === 0 ? 0 : heldUs - waiting.reduce((sum, { waitInUs }) => sum + waitInUs, 0);
      const untilUs = moments[i + 1]?.atUs ?? Infinity;
      return fromUs <= us + slackInUs && untilUs >= us - slackInUs;
    };
    expect(Object.entries(run.steps).filter(([text, us]) => !isShownNear(text, us))).toEqual([]);
  },
);

test('an older run reaches a summary that has since got an action', async () => {
  const lesson = await openLesson('service-types');
  if (lesson === undefined) throw new Error('There is no lesson "service-types".');
  const older = {
    ...lesson,
    setup: lesson.setup.filter(({ isAdded }) => !isAdded),
    steps: lesson.steps.map((step) => (step.text === 'summary' ? { ...step, acts: [] } : step)),
  };
  const { session } = await runLesson(older, 'step', { until: 'summary' });
  const { moments } = followLesson(lesson, 0)(session.wholeTrace);
  expect(moments.at(-1)?.step.text).toBe('summary');
});
