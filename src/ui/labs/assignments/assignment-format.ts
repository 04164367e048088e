/** Format 1 of an assignment. docs/reference/assignment-format.md describes it. */
import * as v from 'valibot';
import { LIMITS } from '../../../base/limits.ts';
import type { FileProblem } from '../../../base/schema/file-problem.ts';
import { message, type Schema } from '../../../base/schema/issue.ts';
import { type Fields, openMapping, type PlainObject } from '../../../base/schema/mappings.ts';
import { convert, integer, listUpTo, oneOf, string } from '../../../base/schema/values.ts';
import {
  type Assignment,
  type AssignmentTerms,
  cleanLine,
  LIMIT_MAX_IN_MINUTES,
  TITLE_LENGTH_MAX,
} from '../../../labs/assignment.ts';
import { drawExam, mockExamId, parseMockExam } from '../../../labs/exams.ts';
import { joinLabFile, splitLabFile } from '../../../labs/format/lab-file.ts';
import { readRecord } from '../../storage/link/read-record.ts';
import type { UnreadableLinkError } from '../../storage/link/unreadable-link-error.ts';
import { type Envelope, refusal } from './envelope.ts';

const LAB_ID_LENGTH_MAX = 255;
const ISO_TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d(?:\.\d{3})?)?(?:Z|[+-]\d\d:\d\d)$/;

export const lineUpTo = (most: number): Schema<string> =>
  convert(string, (given, report) => {
    const line = cleanLine(given);
    return line === '' || line.length > most ? report(message('assignment.bad.line', { most })) : line;
  });

const NOT_TIME = message('assignment.bad.time');

/** Gives Unix time in milliseconds. */
export const time: Schema<number> = convert(
  v.pipe(v.string(NOT_TIME), v.regex(ISO_TIME, NOT_TIME)),
  (text, report) => (Number.isNaN(Date.parse(text)) ? report(NOT_TIME) : Date.parse(text)),
);

export const labId: Schema<string> = lineUpTo(LAB_ID_LENGTH_MAX);

/** A list in which each item names a different lab. */
export const labList = <T extends { readonly id: string }>(item: Schema<T>): Schema<readonly T[]> =>
  convert(listUpTo(LIMITS.labsPerAssignment, item), (labs, report) => {
    const repeated = labs.find(({ id }, i) => labs.findIndex((other) => other.id === id) < i);
    return repeated === undefined ? labs : report(message('assignment.bad.twice', { id: repeated.id }));
  });

export const labRefusal = (problem: FileProblem | undefined): UnreadableLinkError =>
  refusal('lab', { ...problem });

export const termsRecord = ({
  title,
  mode,
  limitInSeconds,
  dueInMs,
  mockExam,
}: AssignmentTerms): PlainObject => ({
  title,
  mode,
  ...(limitInSeconds === null ? {} : { limitInSeconds }),
  ...(dueInMs === null ? {} : { due: new Date(dueInMs).toISOString() }),
  ...(mockExam && { mockExam: mockExamId(mockExam) }),
});

export const TERMS = {
  title: lineUpTo(TITLE_LENGTH_MAX),
  mode: oneOf(['practice', 'exam']),
  limitInSeconds: v.nullish(integer(60, LIMIT_MAX_IN_MINUTES * 60)),
  due: v.nullish(time),
  mockExam: v.nullish(
    convert(string, (id, report) => parseMockExam(id) ?? report(message('assignment.bad.exam'))),
  ),
};

const termsOf = ({ title, mode, limitInSeconds, due, mockExam }: Fields<typeof TERMS>): AssignmentTerms => ({
  title,
  mode,
  limitInSeconds: limitInSeconds ?? null,
  dueInMs: due ?? null,
  ...(mockExam && { mockExam }),
});

const idsOf = (labs: readonly { readonly id: string }[]): string => labs.map(({ id }) => id).join('\n');

/** The terms of an assignment, and at least one lab. */
export const assignmentWith = <T extends { readonly id: string }>(
  lab: Schema<T>,
): Schema<AssignmentTerms & { readonly labs: readonly T[] }> =>
  convert(openMapping({ ...TERMS, labs: labList(lab) }), ({ labs, ...terms }, report) => {
    if (labs.length === 0) return report(message('assignment.bad.empty'));
    if (terms.mockExam && (terms.mode !== 'exam' || idsOf(labs) !== idsOf(drawExam(terms.mockExam))))
      return report(message('assignment.bad.examTasks'));
    return { ...termsOf(terms), labs };
  });

export function assignmentEnvelope(assignment: Assignment): Envelope {
  const labs = assignment.labs.map(({ id, source }) => ({
    id,
    ...(source && { file: joinLabFile(source) }),
  }));
  return { kind: 'assignment', record: { ...termsRecord(assignment), labs } };
}

export const assignmentSchema: Schema<Assignment> = assignmentWith(
  convert(openMapping({ id: labId, file: v.optional(string) }), ({ id, file }, report) => {
    if (file === undefined) return { id };
    const { source, problems } = splitLabFile(`${id}.lab`, file);
    return problems.length > 0 ? report(message('assignment.bad.lab', { ...problems[0] })) : { id, source };
  }),
);

/** Throws UnreadableLinkError at the first field that is wrong. `source` is the text of the record's file. */
export const parseAssignment = (record: PlainObject, source?: string): Assignment =>
  readRecord(assignmentSchema, record, { name: 'assignment', source });
