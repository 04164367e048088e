/** Random runs that the builds of b75ab29a and f1f124c66 recorded. docs/develop/releasing.md shows how to check more. */
import { readFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import { outcomeOf, type RecordedRun } from '../../../scripts/check/recorded-runs/recorded-run.ts';
import { recordCoarseViewStates } from '../../../src/host/testing/coarse-view-states.ts';
import { recordOf } from '../../../src/labs/attempt.ts';
import { stepsOf } from '../../../src/protocol/action.ts';
import { decodeMomentHash } from '../../../src/ui/storage/link/url-hash.ts';
import type { SharedMoment } from '../../../src/ui/storage/shared-moment.ts';
import { gradeHandIn } from './grade-hand-in.ts';
import { openShared } from './open-session.ts';
import { releasedPath } from './released-data.ts';

recordCoarseViewStates();

const FILES = process.env['RECORDED_RUNS']?.split(',') ?? [
  releasedPath('b75ab29a', 'random-runs.jsonl'),
  releasedPath('f1f124c66', 'random-runs.jsonl'),
];

const runsIn = (file: string): readonly RecordedRun[] =>
  readFileSync(file, 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as RecordedRun);

async function expectOutcome(moment: SharedMoment | null, { outcome }: RecordedRun): Promise<void> {
  const session = await openShared(moment);
  onTestFinished(() => session.leave());
  expect(outcomeOf(session, moment?.saved.place.playheadUs ?? 0)).toEqual(outcome);
  expect(session.state.banners.filter(({ id }) => id === 'retargeted')).toEqual([]);
}

describe.each(FILES)('%s', (file) => {
  test.each(runsIn(file))('run $seed ends with the same objects, names and grade', async (run) => {
    const { link = '', handIn } = run;
    if (handIn === undefined) return expectOutcome(await decodeMomentHash(link), run);
    const { lab, attempt, grade, uncertain } = (await gradeHandIn(handIn.assignment, handIn.file)).graded;
    const passedChecks = grade.results.filter(({ passed }) => passed).map(({ id }) => id);
    expect([grade.score, passedChecks, uncertain]).toEqual([handIn.score, handIn.passedChecks, []]);
    const place = { ...lab.world, playheadUs: attempt.endUs, playedTo: {}, bookmarks: [] };
    return expectOutcome({ saved: { steps: stepsOf(recordOf(lab, attempt.actions)), place }, view: {} }, run);
  });
});
