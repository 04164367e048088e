/** Shapes and validates objects of custom kinds, and definitions themselves. Models pkg/registry/customresource/{strategy,status_strategy,validator}.go. */
import type { FieldError } from '../../../../kube/api/field-error.ts';
import { invalidValue } from '../../../../kube/api/field-error.ts';
import type { Definition } from '../../../../kube/schema/custom-resources/definition.ts';
import type { MutatingPolicy, Policy, PolicyBinding } from '../../../../kube/schema/policies/types.ts';
import { readCustomKinds } from '../../../../kube/schema/custom-resources/read-custom-kinds.ts';
import type { Resource } from '../../../../kube/kinds/kinds.ts';
import { invalid, type Status } from '../../../../kube/api/status.ts';
import { type KubeObject, parseApiVersion } from '../../../../kube/json/value.ts';
import { validationCause, withCause } from '../refusal-cause.ts';
import { keptMeta } from '../strategy.ts';
import type { StageOutput, Call, RequestInfo } from '../types.ts';
import { fromVersion, toVersion } from '../versions.ts';
import { DEFINITIONS } from './definitions.ts';

/** These kinds want to be told which state a replacement was made from. */
export function revisionRefusal(object: KubeObject, { verb, resource }: RequestInfo): Status | undefined {
  const isMeant = resource?.custom !== undefined || resource?.etcdPrefix === DEFINITIONS;
  if (!isMeant || verb !== 'update' || object.metadata.resourceVersion) return undefined;
  const { group, plural } = resource as Resource;
  return invalid({ group, kind: plural }, object.metadata.name ?? '', [
    invalidValue('metadata.resourceVersion', 0, 'must be specified for an update'),
  ]);
}

/** The object as it would be stored, or what is wrong with it. */
export function validateCustom(
  call: Call,
  object: KubeObject,
  stored: KubeObject | undefined,
): StageOutput | Status {
  const resource = call.info.resource as Resource;
  const { subresource } = call.info;
  const kinds = readCustomKinds();
  const old = stored === undefined ? undefined : toVersion(resource, stored);
  const metadata = old === undefined ? object.metadata : keptMeta(old.metadata, object.metadata);
  const { version } = resource.custom as NonNullable<Resource['custom']>;
  const prepared = kinds.preparedCustomObject({ ...object, metadata }, old, version, subresource);
  const errors = kinds.validateCustomObject(prepared, old, resource, subresource);
  if (errors.length > 0) {
    const status = invalid(
      { group: parseApiVersion(object.apiVersion).group, kind: object.kind },
      object.metadata.name ?? '',
      errors,
    );
    return withCause(status, validationCause(errors));
  }
  const warnings = kinds.customObjectWarnings(prepared, old);
  const kept = fromVersion(resource, prepared);
  return warnings.length === 0
    ? { object: kept }
    : { object: kept, warnings: [...call.warnings, ...warnings] };
}

/** What is wrong with a definition, and what is only odd. */
export function checkDefinition(
  object: KubeObject,
  old: KubeObject | undefined,
): { readonly errors: readonly FieldError[]; readonly warnings: () => readonly string[] } {
  const kinds = readCustomKinds();
  const errors: FieldError[] = [];
  const definition = object as Definition;
  if (old === undefined) kinds.validateDefinition(definition, errors);
  else kinds.validateDefinitionUpdate(definition, old as Definition, errors);
  return { errors, warnings: () => kinds.definitionWarnings(definition, old as Definition | undefined) };
}

/** What is wrong with a policy of admission, or with what binds one. */
export function checkAdmissionPolicy(object: KubeObject): {
  readonly errors: readonly FieldError[];
  readonly warnings: () => readonly string[];
} {
  const kinds = readCustomKinds();
  const errors: FieldError[] = [];
  if (object.kind === 'ValidatingAdmissionPolicy') kinds.validatePolicy(object as Policy, errors);
  else if (object.kind === 'MutatingAdmissionPolicy')
    kinds.validateMutatingPolicy(object as MutatingPolicy, errors);
  else if (object.kind === 'MutatingAdmissionPolicyBinding')
    kinds.validateMutatingBinding(object as PolicyBinding, errors);
  else kinds.validatePolicyBinding(object as PolicyBinding, errors);
  return { errors, warnings: () => [] };
}

export function checkWebhooks(
  object: KubeObject,
  reportsGaps: boolean,
): ReturnType<typeof checkAdmissionPolicy> {
  const kinds = readCustomKinds();
  const errors: FieldError[] = [];
  kinds.validateWebhooks(object, errors);
  return { errors, warnings: () => (reportsGaps ? kinds.webhookGaps(object) : []) };
}
