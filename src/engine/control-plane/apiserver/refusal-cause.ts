/** The typed cause of each refusal, for the page. */
import type { FieldError } from '../../../kube/api/field-error.ts';
import type { Status, StatusCause } from '../../../kube/api/status.ts';
import { qualifiedResource } from '../../../kube/kinds/kinds.ts';
import type { DecodeReport } from '../../../kube/schema/validation/decode.ts';
import { causeOfCode, type FaultyField, type RefusalCause } from '../../../protocol/refusal-cause.ts';

/** A Status becomes a response body and may wait in the hashed state, so its cause is kept beside it. */
const causes = new WeakMap<Status, RefusalCause>();

/** Returns the same Status. A copy of it does not have the cause. */
export function withCause(status: Status, cause: RefusalCause): Status {
  causes.set(status, cause);
  return status;
}

const fieldsOf = (errors: readonly StatusCause[]): readonly FaultyField[] =>
  errors.flatMap(({ field, reason }) =>
    field ? { path: field, isMissing: reason === 'FieldValueRequired' } : [],
  );

export function validationCause(errors: readonly (StatusCause & Pick<FieldError, 'rule'>)[]): RefusalCause {
  const frozen = errors.filter(({ rule }) => rule === 'immutable');
  if (frozen.length > 0) return { kind: 'immutable', fields: fieldsOf([...new Set([...frozen, ...errors])]) };
  if (errors.some(({ rule }) => rule === 'selector')) return { kind: 'selector' };
  const fields = fieldsOf(errors);
  return { kind: fields[0]?.isMissing ? 'required' : 'invalid', fields };
}

export const decodingCause = ({ wrongType }: DecodeReport): RefusalCause =>
  wrongType ? { kind: 'wrongType', fields: [wrongType] } : { kind: 'decoding' };

function objectCauseOf({
  reason,
  details: { name, group = '', kind = '' } = {},
}: Status): RefusalCause | undefined {
  if (!name || (reason !== 'NotFound' && reason !== 'AlreadyExists')) return undefined;
  const resource = qualifiedResource({ group, plural: kind });
  return { kind: reason === 'NotFound' ? 'missing' : 'exists', resource, name };
}

function stageCauseOf({ code, details }: Status, stage: string | undefined): RefusalCause {
  if (stage === 'authentication') return { kind: 'authentication' };
  if (stage === 'authorization' && code === 403) return { kind: 'authorization' };
  const errors = details?.causes ?? [];
  if (stage === 'mutating-admission' || stage === 'validating-admission')
    return { kind: 'admission', fields: fieldsOf(errors) };
  if (stage === 'decode-and-default' && code !== 404 && code !== 409) return { kind: 'decoding' };
  return code === 422 ? validationCause(errors) : { kind: 'other' };
}

/** The cause that was set where the Status was raised, or else the one that its reason, its code or the stage implies. */
export function causeOf(status: Status, stage: string | undefined): RefusalCause {
  const cause = causes.get(status) ?? objectCauseOf(status) ?? causeOfCode(status.code);
  return cause.kind === 'other' ? stageCauseOf(status, stage) : cause;
}
