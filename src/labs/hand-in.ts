/** A student's work on an assignment. It holds actions and no score, and none of its claims are trusted. */
import { groupBy } from '../base/collections/group-by.ts';
import type { Text } from '../protocol/text.ts';
import { assignmentKey, type AssignmentOutline, nameKey, seedFor } from './assignment.ts';
import type { Attempt } from './attempt.ts';
import { LAB_REVISION } from './format/lab.ts';

export interface HandIn {
  /** The release of the student's page. */
  readonly release: string;
  readonly student: string;
  /** Unix time, by the student's clock. */
  readonly madeInMs: number;
  readonly assignment: AssignmentOutline;
  readonly attempts: readonly Omit<Attempt, 'source'>[];
}

/** The page ends a timed run a moment after its limit. */
const GRACE_IN_SECONDS = 5;
/** Honest students can share a shorter list of commands. */
const SUSPICIOUS_ACTION_COUNT = 8;
const NAMES_SHOWN_MAX = 3;
/** What works differently than in revision 1, even on the legacy cluster. */
const KUBECONFIG_USE = /\.kube\/config|--client-certificate/;

export const timeSpentInSeconds = ({ attempts }: HandIn): number =>
  attempts.reduce((sum, { spentInSeconds }) => sum + spentInSeconds, 0);

export const hintsOpened = ({ attempts }: HandIn): number =>
  attempts.reduce((sum, { hints }) => sum + hints, 0);

/** When the last task ended. Undefined unless every attempt says when it did. */
export function finishTimeInMs({ attempts }: HandIn): number | undefined {
  const latestInMs = Math.max(...attempts.map(({ finishedInMs }) => finishedInMs ?? Infinity));
  return Number.isFinite(latestInMs) ? latestInMs : undefined;
}

const flag = (name: string, params: Text['params'] = {}): Text => ({ code: `grading.flag.${name}`, params });

const listOf = (names: readonly string[]): string =>
  names.slice(0, NAMES_SHOWN_MAX).join(', ') + (names.length > NAMES_SHOWN_MAX ? ', …' : '');

function latenessOf(handIn: HandIn, { dueInMs }: AssignmentOutline): readonly Text[] {
  const finishedInMs = finishTimeInMs(handIn);
  const lateInMs = (finishedInMs ?? handIn.madeInMs) - (dueInMs ?? Infinity);
  const hours = Math.floor(lateInMs / 3_600_000);
  return lateInMs > 0 ? [flag(finishedInMs === undefined ? 'createdLate' : 'late', { hours })] : [];
}

/** How a hand-in departs from the assignment that it is graded against. */
export function* flagsOf(handIn: HandIn, expected: AssignmentOutline, release: string): Iterable<Text> {
  const { assignment, attempts, student } = handIn;
  if (assignment.title !== expected.title) yield flag('otherAssignment', { title: assignment.title });
  else if (assignmentKey(assignment) !== assignmentKey(expected)) yield flag('alteredAssignment');
  // Built-in labs change from release to release.
  const altered = expected.labs
    .filter(({ isCustom }) => isCustom || handIn.release === release)
    .filter(({ id, digest }) => assignment.labs.some((lab) => lab.id === id && lab.digest !== digest));
  if (altered.length > 0) yield flag('alteredLab', { labs: listOf(altered.map(({ id }) => id)) });
  const foreign = attempts.filter(({ id, seed }) => seed !== seedFor(student, id));
  if (foreign.length > 0) yield flag('otherVariant', { labs: listOf(foreign.map(({ id }) => id)) });
  const overInSeconds = timeSpentInSeconds(handIn) - (expected.limitInSeconds ?? Infinity);
  if (overInSeconds > GRACE_IN_SECONDS) yield flag('overTime', { minutes: Math.ceil(overInSeconds / 60) });
  yield* latenessOf(handIn, expected);
  // Such an attempt escapes the later checks, so the teacher must know even if the release is the same.
  const earlier = attempts.filter(
    ({ revision = 1, actions }) => revision < LAB_REVISION && actions.length > 0,
  );
  const affected = earlier.filter(({ actions }) =>
    actions.some(({ action }) => action.kind === 'kubectl' && KUBECONFIG_USE.test(action.line)),
  );
  if (affected.length > 0) yield flag('changedKubeconfig', { labs: listOf(affected.map(({ id }) => id)) });
  if (handIn.release !== release) yield flag('otherRelease', { release: handIn.release });
  else if (earlier.length > 0) yield flag('earlierRevision', { labs: listOf(earlier.map(({ id }) => id)) });
}

/** Equal for two attempts only if one was copied: times match to the microsecond, or many commands do. */
function copyKeysOf({ attempts }: HandIn): readonly string[] {
  return attempts.flatMap(({ id, actions }) => {
    const typed = actions.flatMap(({ action }) => (action.kind === 'kubectl' ? [action.line] : []));
    if (typed.length >= SUSPICIOUS_ACTION_COUNT) return [JSON.stringify([id, typed])];
    return actions.length > 0 ? [JSON.stringify([id, actions])] : [];
  });
}

/** For each hand-in, what it has in common with the others: its name, or its actions. */
export function similaritiesAmong(handIns: readonly HandIn[]): readonly (readonly Text[])[] {
  const all = handIns.map((handIn) => ({ handIn, name: nameKey(handIn.student), keys: copyKeysOf(handIn) }));
  const byName = groupBy(all, ({ name }) => name);
  const byActions = groupBy(
    all.flatMap((owner) => owner.keys.map((key) => ({ key, owner }))),
    ({ key }) => key,
  );
  return all.map(({ name, keys }) => {
    const n = byName.get(name)?.length ?? 1;
    const others = keys
      .flatMap((key) => byActions.get(key) ?? [])
      .flatMap(({ owner }) => (owner.name === name ? [] : [owner.handIn.student]));
    return [
      ...(n > 1 ? [flag('sameName', { n })] : []),
      ...(others.length > 0 ? [flag('sameActions', { names: listOf([...new Set(others)]) })] : []),
    ];
  });
}

/** Equal for two copies of the same work, such as its link and its file. */
export const workKey = ({ student, assignment, attempts }: HandIn): string =>
  JSON.stringify([student, assignment, attempts]);
