/** A student's work on one lab, and its score. */
import type { JournalEntry, SessionRecord } from '../protocol/action.ts';
import { markEarlierRelease } from '../protocol/earlier-release.ts';
import { type CheckRequest, type CheckResult, isStudentAction } from '../protocol/lab.ts';
import { LEGACY_SUFFIX } from '../protocol/presets.ts';
import { RELEASE } from '../protocol/release.ts';
import type { GradedCheck, Lab, LabSource } from './format/lab.ts';

/** Names a variant. `source` is set for a lab that is not built in. */
export interface LabRef {
  readonly id: string;
  readonly seed: number;
  readonly source?: LabSource;
}

/** Everything needed to resume a lab, or to grade it again. It holds no score that counts. */
export interface Attempt extends LabRef {
  /** The student's actions, without the setup. */
  readonly actions: readonly JournalEntry[];
  /** The simulated instant that the student reached, or submitted at. */
  readonly endUs: number;
  /** How many of the three hints were opened. */
  readonly hints: number;
  /** Real time, as measured by the student's page. */
  readonly spentInSeconds: number;
  readonly isSubmitted: boolean;
  /** When the task ended, in Unix time by the student's clock. Absent in hand-ins before 2.0.0. */
  readonly finishedInMs?: number | undefined;
  /** The `LAB_REVISION` at which it was started. Absent for revision 1. */
  readonly revision?: number | undefined;
  /** In a hand-in: the score that the student's page showed. It is a claim, and is only compared. */
  readonly seenScore?: number | undefined;
}

/** A stored attempt, whose actions replay as they did in the release that stored it. */
export function attemptFrom<T extends Pick<Attempt, 'actions'>>(release: string, attempt: T): T {
  return { ...attempt, actions: markEarlierRelease(attempt.actions, release, RELEASE) };
}

/** The lab as it was when the attempt was started: without later checks, and on the cluster of that time. */
export function labAtRevision(lab: Lab, { revision = 1 }: Pick<Attempt, 'revision'>): Lab {
  const { world, checks } = lab;
  return {
    ...lab,
    world: revision === 1 ? { ...world, preset: world.preset + LEGACY_SUFFIX } : world,
    checks: checks.filter(({ since }) => since <= revision),
  };
}

export const FULL_SCORE = 100;

/** Where to look, what to compare, the solution. */
export const HINT_COSTS = [5, 15, 40] as const;

export const hintCost = (hints: number): number =>
  HINT_COSTS.slice(0, hints).reduce((sum, cost) => sum + cost, 0);

export interface Grade {
  /** Every check passed. */
  readonly passed: boolean;
  readonly score: number;
  readonly results: readonly CheckResult[];
}

type ScoredCheck = GradedCheck & Partial<CheckResult>;

const scoredChecksOf = ({ checks }: Lab, results: readonly CheckResult[]): readonly ScoredCheck[] =>
  checks.map((check) => ({ ...check, ...results.find(({ id }) => id === check.id) }));
const earnsPoints = (row: ScoredCheck): boolean => !row.isGuard && !(row.passed && row.passedAtStart);
const weightOf = (rows: readonly ScoredCheck[]): number => rows.reduce((sum, { weight }) => sum + weight, 0);

/** What each check is worth, by ID and to one decimal. Those that earn nothing are left out. */
export function pointsByCheck(lab: Lab, results: readonly CheckResult[]): ReadonlyMap<string, number> {
  const counted = scoredChecksOf(lab, results).filter(earnsPoints);
  return new Map(
    counted.map(({ id, weight }) => [id, Math.round((10 * FULL_SCORE * weight) / weightOf(counted)) / 10]),
  );
}

export const failedChecksOf = (lab: Lab, grade: Grade | null): readonly GradedCheck[] =>
  scoredChecksOf(lab, grade?.results ?? []).filter(({ passed }) => passed === false);

/** Whether the work itself has earned any, whatever hints or a broken guard then take away. */
export const hasEarnedPoints = (lab: Lab, grade: Grade | null): boolean =>
  scoredChecksOf(lab, grade?.results ?? []).some((row) => row.passed && earnsPoints(row));

/** Checks that passed from the start earn nothing, and a broken guard forfeits the score. */
export function gradeOf(lab: Lab, results: readonly CheckResult[], hints: number): Grade {
  const rows = scoredChecksOf(lab, results);
  const counted = rows.filter(earnsPoints);
  const passed = rows.every((row) => row.passed);
  const share = passed ? 1 : weightOf(counted.filter((row) => row.passed)) / Math.max(1, weightOf(counted));
  const earned = rows.some((row) => row.isGuard && !row.passed) ? 0 : Math.floor(FULL_SCORE * share);
  return { passed, score: Math.max(0, earned - hintCost(hints)), results };
}

/** The session of a lab: its setup, then what the student did. Actions that students cannot take are left out. */
export function recordOf(lab: Lab, actions: readonly JournalEntry[] = []): SessionRecord {
  const own = actions.filter(({ atUs, action }) => atUs >= lab.startUs && isStudentAction(action));
  const release = own[0]?.action.release;
  // The student's names come from the setup as that release ran it.
  const setup =
    release === undefined
      ? lab.setup
      : lab.setup.map(({ atUs, action }) => ({
          atUs,
          action: { ...action, release, isScripted: true } as const,
        }));
  return { version: 1, ...lab.world, journal: [...setup, ...own] };
}

/** The request that grades an attempt by replay. */
export function regradeRequest(lab: Lab, { actions, endUs }: Attempt): CheckRequest {
  const { checks, startUs } = lab;
  const atUs = Math.max(startUs, endUs);
  const record = recordOf(
    lab,
    actions.filter((entry) => entry.atUs <= atUs),
  );
  return { checks, startUs, atUs, isFinal: true, record };
}
