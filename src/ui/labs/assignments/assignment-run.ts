/** From an assignment to a student's run, and from the run to its hand-in. */
import { cleanLine, seedFor } from '../../../labs/assignment.ts';
import type { Attempt } from '../../../labs/attempt.ts';
import type { HandIn } from '../../../labs/hand-in.ts';
import type { LabRun } from '../state/run.ts';
import { outlineRecord, parseOutline } from './hand-in-format.ts';
import type { LoadedAssignment } from './load-assignment.ts';

export function runOf({ outline, labs }: LoadedAssignment, name: string): LabRun {
  const { title, mode, limitInSeconds, mockExam } = outline;
  const student = cleanLine(name);
  const refs = outline.labs.map(({ id, isCustom }) => {
    const source = isCustom ? labs.get(id)?.source : undefined;
    return { id, seed: seedFor(student, id), ...(source && { source }) };
  });
  const assignment = JSON.stringify(outlineRecord(outline));
  return {
    title,
    mode,
    limitInSeconds,
    labs: refs,
    handIn: { assignment, student },
    ...(mockExam && { mockExam }),
  };
}

export function handInOfRun(
  { assignment, student }: NonNullable<LabRun['handIn']>,
  attempts: readonly Attempt[],
  stamp: Pick<HandIn, 'release' | 'madeInMs'>,
): HandIn {
  return { ...stamp, student, assignment: parseOutline(JSON.parse(assignment)), attempts };
}
