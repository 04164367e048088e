/** Reads the Playground session that a lab is made from, and asks its engine about checks. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { gradeOf } from '../../../labs/attempt.ts';
import { splitLabFile } from '../../../labs/format/lab-file.ts';
import { PLAN_FILE, type Lab } from '../../../labs/format/lab.ts';
import { readLab, type ReadLab } from '../../../labs/format/read-lab.ts';
import { BOOT_UNTIL_US } from '../../../protocol/default-world.ts';
import type { CheckResult } from '../../../protocol/lab.ts';
import type { SurveyRequest } from '../../../protocol/run-survey.ts';
import { branchRecord } from '../../session/current-moment.ts';
import type { Session } from '../../session/session.ts';
import { checkLab } from '../state/check-lab.ts';
import { type RecordedStep, recordedStepsOf } from './recorded-steps.ts';
import type { ClusterStates, Objects, SuggestedCheck } from './suggest-checks.ts';

export interface Recording {
  readonly record: SurveyRequest['record'];
  readonly steps: readonly RecordedStep[];
  readonly endUs: number;
}

/** Lets the last command finish and its Pods start, even if the teacher opens the maker at once. */
const LOOK_AHEAD_IN_US = 30_000_000;

export async function recordingOf(session: Session): Promise<Recording> {
  const playedToUs = Math.floor(Math.max(session.playhead.us, session.playhead.playedToUs));
  const record = await branchRecord(session);
  const journal = record.journal.filter(({ atUs }) => atUs <= playedToUs);
  const endUs = Math.max(playedToUs, (journal.at(-1)?.atUs ?? 0) + LOOK_AHEAD_IN_US);
  await session.waitForFrontier(endUs);
  return { record: { ...record, journal }, steps: recordedStepsOf(journal, session.trace), endUs };
}

export function clusterStatesOf({ trace }: Session, repairUs: number, endUs: number): ClusterStates {
  const at = (us: number): Objects =>
    new Map(trace.objectsAt(us).map(({ key, object }) => [key, object as KubeObject]));
  return { initial: at(BOOT_UNTIL_US), broken: at(repairUs - 1), repaired: at(endUs) };
}

export function readLabText(name: string, content: string): ReadLab {
  const { source, problems } = splitLabFile(name, content);
  return problems.length > 0 ? { lab: undefined, problems } : readLab(source, 0);
}

export type CheckRole = 'goal' | 'guard' | 'fails';

/** A goal fails before the repair and passes after it. A guard passes both times. */
export async function rolesOf(
  session: Session,
  suggested: readonly SuggestedCheck[],
  repairUs: number,
  endUs: number,
): Promise<readonly CheckRole[]> {
  // An experiment takes its role from its condition. The final test runs it.
  const plans = suggested.map(({ plan }, i) => [i, { expect: plan['expect'] }]);
  const files = {
    [PLAN_FILE]: JSON.stringify({ checks: Object.fromEntries(plans), solutions: ['true'] }),
    'en.md': ['# Draft', '## task', 'Draft', ...plans.map((_, i) => `## check.${i}\nDraft`)].join('\n'),
  };
  const checks = readLab({ id: '', files }, 0).lab?.checks ?? [];
  const startUs = repairUs - 1;
  const [before, after] = await Promise.all(
    [startUs, endUs].map((atUs) => checkLab(session, { checks, startUs, atUs, isFinal: false })),
  );
  return suggested.map((_, i) => {
    if (!after?.[i]?.passed) return 'fails';
    return before?.[i]?.passed ? 'guard' : 'goal';
  });
}

export interface LabTest {
  readonly passesUntouched: boolean;
  /** The checks that fail after the teacher's own repair. */
  readonly failures: readonly CheckResult[];
}

/** Replays the lab in a fresh cluster, as a student would get it: once untouched, once with the repair. */
export async function testLab(
  session: Session,
  lab: Lab,
  solution: readonly RecordedStep[],
): Promise<LabTest> {
  const { checks, startUs, world, setup } = lab;
  const journal = [...setup];
  let atUs = startUs;
  for (const step of lab.problems[0]?.solutions[0] ?? []) {
    if (step.kind === 'wait') atUs += step.durationInUs;
    if (step.kind !== 'run') continue;
    journal.push({ atUs, action: { kind: 'kubectl', session: 't1', line: step.line } });
    atUs += 1_000_000 + 2 * (solution.find((recorded) => recorded.step === step.line)?.takesInUs ?? 0);
  }
  const grade = async (entries: typeof setup, untilUs: number) => {
    const record = { version: 1, ...world, journal: entries } as const;
    return gradeOf(
      lab,
      await checkLab(session, { checks, startUs, atUs: untilUs, isFinal: true, record }),
      0,
    );
  };
  const untouched = await grade(setup, startUs);
  const repaired = await grade(journal, atUs);
  return { passesUntouched: untouched.passed, failures: repaired.results.filter(({ passed }) => !passed) };
}
