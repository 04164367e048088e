import { base64Url, fromBase64Url } from '../../../base/encoding/base64.ts';
import { utf8Bytes } from '../../../base/encoding/utf8.ts';
import { type FieldError, forbiddenValue, unsupportedValue } from '../../../kube/api/field-error.ts';
import { readJson } from '../../../kube/json/json-text.ts';
import { badRequest, invalid, type Status } from '../../../kube/api/status.ts';
import { isObject } from '../../../kube/json/value.ts';
import { queryValue } from '../../wires/http.ts';
import type { Call, ListRevision } from './types.ts';

const TOKEN_VERSION = 'meta.k8s.io/v1';
const INVALID_TOKEN = 'invalid continue token: continue key is not valid: ';

/** Where the next page of a list begins, and the revision all its pages show. */
export interface ContinueToken {
  readonly revision: number;
  readonly after: string;
}

/** An opaque token for the client to bring back. */
export function continueToken(revision: number, key: string): string {
  return base64Url(utf8Bytes(JSON.stringify({ v: TOKEN_VERSION, rv: revision, start: key })));
}

export function parseToken(text: string): ContinueToken | Status {
  const bytes = fromBase64Url(text);
  if (bytes === undefined)
    return badRequest(`${INVALID_TOKEN}illegal base64 data at input byte ${text.search(/[^\w-]/)}`);
  const read = readJson(String.fromCharCode(...bytes));
  if ('problem' in read) return badRequest(`${INVALID_TOKEN}${read.problem}`);
  const { v, rv, start } = (isObject(read.value) ? read.value : {}) as Partial<Record<string, unknown>>;
  if (v !== TOKEN_VERSION)
    return badRequest(
      `${INVALID_TOKEN}server does not recognize this encoded version ${typeof v === 'string' ? v : ''}`,
    );
  if (typeof rv !== 'number' || rv === 0)
    return badRequest(`${INVALID_TOKEN}incorrect encoded start resourceVersion (version ${TOKEN_VERSION})`);
  if (typeof start !== 'string' || start === '')
    return badRequest(`${INVALID_TOKEN}encoded start key empty (version ${TOKEN_VERSION})`);
  return { revision: rv, after: start };
}

const MATCHES = ['Exact', 'NotOlderThan', ''];

/** What is wrong with the options together. Models meta/internalversion/validation ValidateListOptions. */
function optionErrors(call: Call): readonly FieldError[] {
  const errors: FieldError[] = [];
  const match = queryValue(call.request, 'resourceVersionMatch');
  const revision = queryValue(call.request, 'resourceVersion');
  const initial = call.request.query.some(([key]) => key === 'sendInitialEvents');
  const watches = call.info.verb === 'watch';
  if (watches) return watchErrors(call, match, initial);
  if (match !== '') {
    if (revision === '')
      errors.push(
        forbiddenValue(
          'resourceVersionMatch',
          'resourceVersionMatch is forbidden unless resourceVersion is provided',
        ),
      );
    if (queryValue(call.request, 'continue') !== '')
      errors.push(
        forbiddenValue('resourceVersionMatch', 'resourceVersionMatch is forbidden when continue is provided'),
      );
    if (!MATCHES.includes(match)) errors.push(unsupportedValue('resourceVersionMatch', match, MATCHES));
    if (match === 'Exact' && revision === '0')
      errors.push(
        forbiddenValue(
          'resourceVersionMatch',
          'resourceVersionMatch "exact" is forbidden for resourceVersion "0"',
        ),
      );
  }
  if (initial) errors.push(forbiddenValue('sendInitialEvents', 'sendInitialEvents is forbidden for list'));
  return errors;
}

function watchErrors(call: Call, match: string, initial: boolean): readonly FieldError[] {
  const errors: FieldError[] = [];
  const forbid = (detail: string) => errors.push(forbiddenValue('resourceVersionMatch', detail));
  if (initial && match !== 'NotOlderThan')
    forbid('sendInitialEvents requires setting resourceVersionMatch to NotOlderThan');
  if (match === '') return errors;
  if (!initial) forbid('resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided');
  if (match !== 'NotOlderThan')
    errors.push(unsupportedValue('resourceVersionMatch', match, ['NotOlderThan']));
  if (queryValue(call.request, 'continue') !== '')
    forbid('resourceVersionMatch is forbidden when continue is provided');
  return errors;
}

/** The refusal of list and watch options, if any. */
export function listOptionsRefusal(call: Call): Status | undefined {
  if (call.request.query.length === 0) return undefined;
  const limit = queryValue(call.request, 'limit');
  if (limit !== '' && !Number.isSafeInteger(Number(limit)))
    return badRequest(`strconv.ParseInt: parsing "${limit}": invalid syntax`);
  const seconds = queryValue(call.request, 'timeoutSeconds');
  if (seconds !== '' && !Number.isSafeInteger(Number(seconds)))
    return badRequest(`strconv.ParseInt: parsing "${seconds}": invalid syntax`);
  const errors = optionErrors(call);
  if (errors.length > 0) return invalid({ group: 'meta.k8s.io', kind: 'ListOptions' }, '', errors);
  const token = queryValue(call.request, 'continue');
  const revision = queryValue(call.request, 'resourceVersion');
  if (token !== '' && revision !== '' && revision !== '0')
    return badRequest('specifying resource version is not allowed when using continue');
  if (call.info.verb === 'list' && revision !== '' && !isRevision(revision))
    return badRequest(
      `invalid resource version: resourceVersion: Invalid value: "${revision}": strconv.ParseUint: parsing "${revision}": invalid syntax`,
    );
  if (token === '') return undefined;
  const parsed = parseToken(token);
  return 'kind' in parsed ? parsed : undefined;
}

function isRevision(text: string): boolean {
  const value = Number(text);
  return Number.isSafeInteger(value) && value >= 0;
}

/** How old the answer may be, by resourceVersion, its match and the token of an earlier page. */
export function listRevision(call: Call): ListRevision {
  const token = queryValue(call.request, 'continue');
  if (token !== '') return { exactly: (parseToken(token) as ContinueToken).revision };
  const text = queryValue(call.request, 'resourceVersion');
  if (queryValue(call.request, 'resourceVersionMatch') === 'Exact') return { exactly: Number(text) };
  return text === '' ? 'latest' : text === '0' ? 'any' : Number(text);
}
