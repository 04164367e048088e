/** Models core validation of environment variables and what they are taken from. */
import { invalidValue, requiredValue, type FieldError } from '../../api/field-error.ts';
import { dns1123LabelErrors, dns1123SubdomainErrors } from '../../notation/names.ts';
import type { Container, EnvVar } from '../../types/pod.ts';
import type { JsonObject } from '../../json/value.ts';
import { configKeyErrors } from './config-key.ts';
import { validateFieldRef, validateResourceFieldRef } from './field-ref.ts';
import { validateName, validateRequiredName } from './primitives.ts';
import { validateNoBacksteps } from './volume.ts';

const ENV_FIELDS = [
  'metadata.name',
  'metadata.namespace',
  'metadata.uid',
  'spec.nodeName',
  'spec.serviceAccountName',
  'status.hostIP',
  'status.hostIPs',
  'status.podIP',
  'status.podIPs',
];

const ENV_NAME =
  "a valid environment variable name must consist only of printable ASCII characters other than '='";

function envNameErrors(name: string): readonly string[] {
  for (let i = 0; i < name.length; i += 1) {
    const c = name.charCodeAt(i);
    if (c < 32 || c > 126 || c === 61) return [ENV_NAME];
  }
  return [];
}

function validateKeyRef(ref: JsonObject, field: string, out: FieldError[]): void {
  validateName(String(ref['name'] ?? ''), `${field}.name`, dns1123SubdomainErrors, out);
  validateRequiredName(ref['key'] as string | undefined, `${field}.key`, configKeyErrors, out);
}

function validateFileKeyRef(ref: JsonObject, field: string, out: FieldError[]): void {
  validateRequiredName(ref['key'] as string | undefined, `${field}.key`, envNameErrors, out);
  validateRequiredName(
    ref['volumeName'] as string | undefined,
    `${field}.volumeName`,
    dns1123LabelErrors,
    out,
  );
  if (ref['path']) validateNoBacksteps(String(ref['path']), `${field}.path`, out);
  else out.push(requiredValue(`${field}.path`));
}

type SourceCheck = (ref: JsonObject, field: string, out: FieldError[]) => void;

const SOURCES: readonly (readonly [kind: string, check: SourceCheck])[] = [
  ['fieldRef', (ref, field, out) => validateFieldRef(ref, ENV_FIELDS, field, out)],
  ['resourceFieldRef', (ref, field, out) => validateResourceFieldRef(ref, false, field, out)],
  ['configMapKeyRef', validateKeyRef],
  ['secretKeyRef', validateKeyRef],
  ['fileKeyRef', validateFileKeyRef],
];

const ONE_OF =
  'must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`';

function validateSource({ value, valueFrom }: EnvVar, field: string, out: FieldError[]): void {
  if (!valueFrom) return;
  const from = valueFrom as JsonObject;
  const given = SOURCES.filter(([kind]) => from[kind]);
  for (const [kind, check] of given) check(from[kind] as JsonObject, `${field}.${kind}`, out);
  if (given.length === 0) out.push(invalidValue(field, '', ONE_OF));
  else if (value) out.push(invalidValue(field, '', 'may not be specified when `value` is not empty'));
  else if (given.length > 1)
    out.push(invalidValue(field, '', 'may not have more than one field specified at a time'));
}

export function validateEnvironment({ env, envFrom }: Container, field: string, out: FieldError[]): void {
  env?.forEach((variable, i) => {
    validateRequiredName(variable.name, `${field}.env[${i}].name`, envNameErrors, out);
    validateSource(variable, `${field}.env[${i}].valueFrom`, out);
  });
  envFrom?.forEach((from, i) => {
    const at = `${field}.envFrom[${i}]`;
    if (from.prefix) validateName(from.prefix, `${at}.prefix`, envNameErrors, out);
    const given = (['configMapRef', 'secretRef'] as const).filter((kind) => from[kind]);
    for (const kind of given)
      validateRequiredName(from[kind]?.name, `${at}.${kind}.name`, dns1123SubdomainErrors, out);
    if (given.length === 0)
      out.push(invalidValue(`${field}.envFrom`, '', 'must specify one of: `configMapRef` or `secretRef`'));
    if (given.length > 1)
      out.push(invalidValue(`${field}.envFrom`, '', 'may not have more than one field specified at a time'));
  });
}
