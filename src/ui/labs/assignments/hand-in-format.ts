/** Format 1 of a hand-in. docs/reference/assignment-format.md describes it. */
import { LIMITS } from '../../../base/limits.ts';
import { type AssignmentOutline, NAME_LENGTH_MAX, nameKey } from '../../../labs/assignment.ts';
import { HINT_COSTS } from '../../../labs/attempt.ts';
import type { HandIn } from '../../../labs/hand-in.ts';
import type { Action, JournalEntry } from '../../../protocol/action.ts';
import { isStudentAction } from '../../../protocol/lab.ts';
import { parseAction } from '../../storage/link/action-fields.ts';
import { deflateText, inflateText } from '../../storage/link/compress.ts';
import { expectInteger, expectList, expectObject, type Fields, ownField } from '../../storage/link/fields.ts';
import { expectLabs, expectLine, expectTime, parseTerms, termsRecord } from './assignment-format.ts';
import { encodeFile, type Envelope, refusal } from './envelope.ts';

type HandedInAttempt = HandIn['attempts'][number];

const END_MAX_IN_US = LIMITS.handInLabInHours * 3_600_000_000;
const SPENT_MAX_IN_SECONDS = 365 * 86_400;
const WORD_LENGTH_MAX = 40;
/** A file stays readable up to this length. A real kubectl's requests repeat, and compress well. */
const PLAIN_LENGTH_MAX = 30_000;

export const outlineRecord = (outline: AssignmentOutline): Fields => ({
  ...termsRecord(outline),
  labs: outline.labs.map(({ id, digest, isCustom }) => ({ id, digest, ...(isCustom && { isCustom }) })),
});

export function parseOutline(value: unknown): AssignmentOutline {
  const of = expectObject(value, 'assignment');
  const labs = expectLabs(ownField(of, 'labs'), 'assignment.labs', (id, lab, place) => ({
    id,
    isCustom: ownField(lab, 'isCustom') === true,
    digest: expectLine(ownField(lab, 'digest'), `${place}.digest`, WORD_LENGTH_MAX),
  }));
  if (labs.length === 0) throw refusal('empty');
  return { ...parseTerms(of), labs };
}

/** A line typed in the first terminal, which is nearly every action, is written as a string. */
const typedAction = (line: string): Action => ({ kind: 'kubectl', session: 't1', line, hasEditor: true });

function compactAction({ retargeted: _retargeted, ...action }: Action): unknown {
  const isTyped = action.kind === 'kubectl' && action.session === 't1' && action.hasEditor;
  return isTyped && action.files === undefined && action.missing === undefined ? action.line : action;
}

export function handInEnvelope({ release, student, madeInMs, assignment, attempts }: HandIn): Envelope {
  const record = {
    release,
    student,
    made: new Date(madeInMs).toISOString(),
    assignment: outlineRecord(assignment),
    attempts: attempts.map(({ id, seed, endUs, hints, spentInSeconds, isSubmitted, actions }) => ({
      id,
      seed,
      endUs: Math.floor(endUs),
      hints,
      spentInSeconds: Math.round(spentInSeconds),
      isSubmitted,
      actions: actions
        .filter(({ atUs, action }) => atUs <= endUs && isStudentAction(action))
        .map(({ atUs, action }) => [atUs, compactAction(action)]),
    })),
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

function parseActions(value: unknown, listPlace: string, endUs: number): readonly JournalEntry[] {
  let previousUs = 0;
  return expectList(value, listPlace, LIMITS.handInActions).map((entry, i) => {
    const place = `${listPlace}[${i}]`;
    const [at, given] = expectList(entry, place, 2);
    const atUs = expectInteger(at, `${place}[0]`, 0, Number.MAX_SAFE_INTEGER);
    if (atUs < previousUs || atUs > endUs) throw refusal('order', { place });
    previousUs = atUs;
    const action = typeof given === 'string' ? typedAction(given) : parseAction(given, `${place}[1]`);
    if (!isStudentAction(action)) throw refusal('action', { place, kind: action.kind });
    return { atUs, action };
  });
}

function parseAttempt(id: string, of: Fields, place: string): HandedInAttempt {
  const integer = (name: string, most: number) =>
    expectInteger(ownField(of, name), `${place}.${name}`, 0, most);
  const claimedUs = ownField(of, 'endUs');
  if (typeof claimedUs === 'number' && claimedUs > END_MAX_IN_US)
    throw refusal('long', { id, most: LIMITS.handInLabInHours });
  const endUs = integer('endUs', END_MAX_IN_US);
  return {
    id,
    seed: integer('seed', 2 ** 32 - 1),
    actions: parseActions(ownField(of, 'actions'), `${place}.actions`, endUs),
    endUs,
    hints: integer('hints', HINT_COSTS.length),
    spentInSeconds: integer('spentInSeconds', SPENT_MAX_IN_SECONDS),
    isSubmitted: ownField(of, 'isSubmitted') === true,
  };
}

/** Throws UnreadableLinkError at the first field that is wrong. Unknown fields, such as a score, are ignored. */
export async function parseHandIn(record: Fields): Promise<HandIn> {
  const student = expectLine(ownField(record, 'student'), 'student', NAME_LENGTH_MAX);
  if (nameKey(student) === '') throw refusal('line', { place: 'student', most: NAME_LENGTH_MAX });
  return {
    release: expectLine(ownField(record, 'release'), 'release', WORD_LENGTH_MAX),
    student,
    madeInMs: expectTime(ownField(record, 'made'), 'made'),
    assignment: parseOutline(ownField(record, 'assignment')),
    attempts: expectLabs(await unpack(ownField(record, 'attempts')), 'attempts', parseAttempt),
  };
}
