/** The body of `_bulk`: a line that says what is to be done, and one with the document. Models action/bulk/BulkRequestParser. */
import { isObject, type JsonObject } from '../../../../../kube/json/value.ts';
import { utf8Bytes } from '../../../../../base/encoding/utf8.ts';
import type { Problem, WriteOp } from '../server/messages.ts';
import { problemOf } from '../server/problem.ts';

export type BulkAction = 'index' | 'create' | 'delete';

export interface BulkOp {
  readonly action: BulkAction;
  readonly index: string;
  readonly op: WriteOp;
  /** It cannot even be tried. */
  readonly problem: Problem | null;
}

const ACTIONS: readonly string[] = ['create', 'delete', 'index'] satisfies readonly BulkAction[];
const isAction = (word: string): word is BulkAction => ACTIONS.includes(word);

const malformed = (reason: string): Problem => problemOf(400, 'illegal_argument_exception', reason);

function objectIn(line: string): JsonObject | undefined {
  try {
    const value: unknown = JSON.parse(line);
    return isObject(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

interface Action {
  readonly action: BulkAction;
  readonly index: string;
  /** Undefined: one is to be made up. */
  readonly id: string | undefined;
}

/** The line that says what is to be done; `number` counts lines from 1. */
function actionIn(line: string, number: number, defaultIndex: string): Action | Problem {
  const told = objectIn(line);
  const where = `Malformed action/metadata line [${number}]`;
  if (told === undefined) return malformed(`${where}, expected START_OBJECT but found [VALUE_STRING]`);
  const [action = ''] = Object.keys(told);
  if (action === 'update') return malformed(`${where}, [update] is not modelled here; use [index]`);
  if (!isAction(action))
    return malformed(`${where}, expected one of [create, delete, index, update] but found [${action}]`);
  const meta = isObject(told[action]) ? told[action] : {};
  const index = String(meta['_index'] ?? defaultIndex);
  if (index === '')
    return problemOf(400, 'action_request_validation_exception', 'Validation Failed: 1: index is missing;');
  const id = meta['_id'] ?? undefined;
  return { action, index, id: id === undefined ? undefined : String(id) };
}

function opOf({ action, index, id }: Action, text: string, newId: () => string): BulkOp {
  const source = action === 'delete' ? null : objectIn(text);
  const problem =
    source === undefined
      ? problemOf(400, 'document_parsing_exception', '[1:1] failed to parse: not a JSON object')
      : null;
  const op: WriteOp = {
    id: id ?? newId(),
    source: source === undefined ? {} : source,
    sizeInBytes: utf8Bytes(text).length,
    isCreate: action === 'create',
    isNew: id === undefined && action !== 'delete',
  };
  return { action, index, op, problem };
}

/** Problems of a single document are its own; one of the lines themselves refuses all. */
export function readBulk(
  body: string,
  defaultIndex: string,
  newId: () => string,
): readonly BulkOp[] | Problem {
  if (body === '') return problemOf(400, 'parse_exception', 'request body is required');
  if (!body.endsWith('\n')) return malformed('The bulk request must be terminated by a newline [\\n]');
  const lines = body.split('\n');
  const ops: BulkOp[] = [];
  for (let i = 0; i < lines.length - 1; i += 1) {
    const line = (lines[i] as string).trim();
    if (line === '') continue;
    const told = actionIn(line, i + 1, defaultIndex);
    if ('reason' in told) return told;
    if (told.action !== 'delete') i += 1;
    ops.push(opOf(told, told.action === 'delete' ? '' : (lines[i] ?? ''), newId));
  }
  return ops.length > 0
    ? ops
    : problemOf(400, 'action_request_validation_exception', 'Validation Failed: 1: no requests added;');
}
