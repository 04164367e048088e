/** Format 1 of a hand-in. docs/reference/assignment-format.md describes it. */
import * as v from 'valibot';
import { LIMITS } from '../../../base/limits.ts';
import { message, type Schema } from '../../../base/schema/issue.ts';
import { openMapping, type PlainObject } from '../../../base/schema/mappings.ts';
import { convert, integer, listUpTo, tuple } from '../../../base/schema/values.ts';
import { type AssignmentOutline, NAME_LENGTH_MAX, nameKey } from '../../../labs/assignment.ts';
import { type Attempt, attemptFrom, FULL_SCORE, HINT_COSTS } from '../../../labs/attempt.ts';
import type { HandIn } from '../../../labs/hand-in.ts';
import type { Action, JournalEntry } from '../../../protocol/action.ts';
import { isStudentAction } from '../../../protocol/lab.ts';
import { actionOrLine, flag, hasReplayNotes } from '../../storage/link/action-schema.ts';
import { deflateText, inflateText } from '../../storage/link/compress.ts';
import { readRecord } from '../../storage/link/read-record.ts';
import { assignmentWith, labId, labList, lineUpTo, termsRecord, time } from './assignment-format.ts';
import { encodeFile, type Envelope, refusal } from './envelope.ts';

const END_MAX_IN_US = LIMITS.handInLabInHours * 3_600_000_000;
const SPENT_MAX_IN_SECONDS = 365 * 86_400;
const WORD_LENGTH_MAX = 40;
/** A file stays readable up to this length. A real kubectl's requests repeat, and compress well. */
const PLAIN_LENGTH_MAX = 30_000;

export const outlineRecord = (assignment: AssignmentOutline): PlainObject => ({
  ...termsRecord(assignment),
  labs: assignment.labs.map(({ id, digest, isCustom }) => ({ id, digest, ...(isCustom && { isCustom }) })),
});

const outline: Schema<AssignmentOutline> = assignmentWith(
  openMapping({ id: labId, isCustom: flag, digest: lineUpTo(WORD_LENGTH_MAX) }),
);

export const parseOutline = (value: unknown): AssignmentOutline =>
  readRecord(outline, value, { name: 'assignment' });

/** A line typed in the first terminal, which is nearly every action, is written as a string. */
const typedAction = (line: string): Action => ({ kind: 'kubectl', session: 't1', line, hasEditor: true });

function compactAction({ retargeted: _retargeted, ...action }: Action): unknown {
  const isTyped = action.kind === 'kubectl' && action.session === 't1' && action.hasEditor;
  return isTyped && action.files === undefined && !hasReplayNotes(action) ? action.line : action;
}

export const attemptRecord = ({
  id,
  seed,
  endUs,
  hints,
  spentInSeconds,
  isSubmitted,
  finishedInMs,
  revision,
  seenScore,
  actions,
}: Attempt): PlainObject => ({
  id,
  seed,
  revision,
  endUs: Math.floor(endUs),
  hints,
  spentInSeconds: Math.round(spentInSeconds),
  isSubmitted,
  finished: finishedInMs === undefined ? undefined : new Date(finishedInMs).toISOString(),
  seenScore,
  actions: actions
    .filter(({ atUs, action }) => atUs <= endUs && isStudentAction(action))
    .map(({ atUs, action }) => [atUs, compactAction(action)]),
});

export function handInEnvelope({ release, student, madeInMs, assignment, attempts }: HandIn): Envelope {
  const record = {
    release,
    student,
    made: new Date(madeInMs).toISOString(),
    assignment: outlineRecord(assignment),
    attempts: attempts.map(attemptRecord),
  };
  return { kind: 'hand-in', record };
}

export async function encodeHandInFile(envelope: Envelope): Promise<string> {
  const plain = encodeFile(envelope);
  if (plain.length <= PLAIN_LENGTH_MAX) return plain;
  const attempts = await deflateText(JSON.stringify(envelope.record['attempts']));
  return encodeFile({ ...envelope, record: { ...envelope.record, attempts } });
}

async function unpack(attempts: unknown): Promise<unknown> {
  if (typeof attempts !== 'string') return attempts;
  const { text, end } = await inflateText(attempts, LIMITS.handInUnpackedInBytes);
  if (end === 'too-much') throw refusal('unpacked', { most: LIMITS.handInUnpackedInBytes });
  try {
    if (end === 'whole') return JSON.parse(text);
  } catch {
    // Reported below, like data that does not decompress.
  }
  throw refusal('json');
}

const instant = integer(0, Number.MAX_SAFE_INTEGER);

const journalEntry = convert(
  tuple(instant, actionOrLine(typedAction)),
  ([atUs, action], report): JournalEntry =>
    isStudentAction(action)
      ? { atUs, action }
      : report(message('assignment.bad.action', { kind: action.kind })),
);

const attemptFields = openMapping({
  id: labId,
  seed: integer(0, 2 ** 32 - 1),
  actions: listUpTo(LIMITS.handInActions, journalEntry),
  endUs: integer(0, Number.MAX_VALUE, message('schema.integer', { min: 0, max: END_MAX_IN_US })),
  hints: integer(0, HINT_COSTS.length),
  spentInSeconds: integer(0, SPENT_MAX_IN_SECONDS),
  isSubmitted: flag,
  finished: v.optional(time),
  seenScore: v.optional(integer(0, FULL_SCORE)),
  revision: v.optional(integer(1, Number.MAX_SAFE_INTEGER)),
});

export const attempt = convert(attemptFields, ({ finished, ...fields }, report) => {
  const { id, actions, endUs } = fields;
  if (endUs > END_MAX_IN_US)
    return report(message('assignment.bad.long', { id, most: LIMITS.handInLabInHours }));
  const misplaced = actions.findIndex(({ atUs }, i) => atUs < (actions[i - 1]?.atUs ?? 0) || atUs > endUs);
  if (misplaced >= 0) return report(message('assignment.bad.order'), 'actions', misplaced);
  return { ...fields, ...(finished !== undefined && { finishedInMs: finished }) };
});

const handIn: Schema<HandIn> = convert(
  openMapping({
    release: lineUpTo(WORD_LENGTH_MAX),
    student: convert(lineUpTo(NAME_LENGTH_MAX), (name, report) =>
      nameKey(name) === '' ? report(message('assignment.bad.line', { most: NAME_LENGTH_MAX })) : name,
    ),
    made: time,
    assignment: outline,
    attempts: labList(attempt),
  }),
  ({ made, attempts, ...fields }) => ({
    ...fields,
    madeInMs: made,
    attempts: attempts.map((one) => attemptFrom(fields.release, one)),
  }),
);

/** Throws UnreadableLinkError at the first field that is wrong. Unknown fields are ignored. */
export async function parseHandIn(record: PlainObject, source?: string): Promise<HandIn> {
  const attempts = await unpack(record['attempts']);
  return readRecord(handIn, { ...record, attempts }, { name: 'hand-in', source });
}
