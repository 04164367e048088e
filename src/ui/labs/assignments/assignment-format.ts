/** Format 1 of an assignment. docs/reference/assignment-format.md describes it. */
import { LIMITS } from '../../../base/limits.ts';
import {
  type Assignment,
  type AssignmentTerms,
  cleanLine,
  LIMIT_MAX_IN_MINUTES,
  TITLE_LENGTH_MAX,
} from '../../../labs/assignment.ts';
import { joinLabFile, splitLabFile } from '../../../labs/format/lab-file.ts';
import type { LessonProblem } from '../../../lessons/format/yaml-cursor.ts';
import {
  expectEnum,
  expectInteger,
  expectList,
  expectObject,
  expectString,
  type Fields,
  ownField,
} from '../../storage/link/fields.ts';
import type { UnreadableLinkError } from '../../storage/link/unreadable-link-error.ts';
import { type Envelope, refusal } from './envelope.ts';

const LAB_ID_LENGTH_MAX = 255;
const ISO_TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d(?:\.\d{3})?)?(?:Z|[+-]\d\d:\d\d)$/;

export function expectLine(value: unknown, place: string, most: number): string {
  const line = cleanLine(expectString(value, place));
  if (line === '' || line.length > most) throw refusal('line', { place, most });
  return line;
}

/** Returns Unix time in milliseconds. */
export function expectTime(value: unknown, place: string): number {
  const text = expectString(value, place);
  if (!ISO_TIME.test(text) || Number.isNaN(Date.parse(text))) throw refusal('time', { place });
  return Date.parse(text);
}

/** Reads a list of objects that each name a different lab in `id`. */
export function expectLabs<T>(
  value: unknown,
  place: string,
  read: (id: string, of: Fields, place: string) => T,
): readonly T[] {
  const seen = new Set<string>();
  return expectList(value, place, LIMITS.labsPerAssignment).map((item, i) => {
    const of = expectObject(item, `${place}[${i}]`);
    const id = expectLine(ownField(of, 'id'), `${place}[${i}].id`, LAB_ID_LENGTH_MAX);
    if (seen.has(id)) throw refusal('twice', { place, id });
    seen.add(id);
    return read(id, of, `${place}[${i}]`);
  });
}

export const labRefusal = (problem: LessonProblem | undefined): UnreadableLinkError =>
  refusal('lab', { ...problem });

export const termsRecord = ({ title, mode, limitInSeconds, dueInMs }: AssignmentTerms): Fields => ({
  title,
  mode,
  ...(limitInSeconds === null ? {} : { limitInSeconds }),
  ...(dueInMs === null ? {} : { due: new Date(dueInMs).toISOString() }),
});

export function parseTerms(of: Fields): AssignmentTerms {
  const limit = ownField(of, 'limitInSeconds') ?? null;
  const due = ownField(of, 'due') ?? null;
  return {
    title: expectLine(ownField(of, 'title'), 'title', TITLE_LENGTH_MAX),
    mode: expectEnum(ownField(of, 'mode'), 'mode', { practice: 0, exam: 0 }),
    limitInSeconds:
      limit === null ? null : expectInteger(limit, 'limitInSeconds', 60, LIMIT_MAX_IN_MINUTES * 60),
    dueInMs: due === null ? null : expectTime(due, 'due'),
  };
}

export function assignmentEnvelope(assignment: Assignment): Envelope {
  const labs = assignment.labs.map(({ id, source }) => ({
    id,
    ...(source && { file: joinLabFile(source) }),
  }));
  return { kind: 'assignment', record: { ...termsRecord(assignment), labs } };
}

/** Throws UnreadableLinkError at the first field that is wrong. */
export function parseAssignment(record: Fields): Assignment {
  const labs = expectLabs(ownField(record, 'labs'), 'labs', (id, of, place) => {
    const file = ownField(of, 'file');
    if (file === undefined) return { id };
    const { source, problems } = splitLabFile(`${id}.lab`, expectString(file, `${place}.file`));
    if (problems.length > 0) throw labRefusal(problems[0]);
    return { id, source };
  });
  if (labs.length === 0) throw refusal('empty');
  return { ...parseTerms(record), labs };
}
