/** Models validation of PersistentVolumes, claims and StorageClasses. */
import {
  asImmutable,
  duplicateValue,
  type FieldError,
  forbiddenValue,
  immutableValue,
  invalidValue,
  requiredValue,
  tooLongValue,
  unsupportedValue,
} from '../../api/field-error.ts';
import { internalDiff } from '../../json/internal-json.ts';
import { dns1123LabelErrors, dns1123SubdomainErrors, qualifiedNameErrors } from '../../notation/names.ts';
import { compareQuantities, parseQuantity, quantityText, ZERO_QUANTITY } from '../../notation/quantity.ts';
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  PersistentVolumeClaimSpec,
  PersistentVolumeSpec,
  StorageClass,
  TypedReference,
} from '../../types/storage.ts';
import { isObject, jsonEqual, type JsonObject } from '../../json/value.ts';
import { validateLabelSelector } from './label-selector.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from './metadata.ts';
import { validateName, validateOneOf, validateUnchanged } from './primitives.ts';
import { validateNodeSelector } from './scheduling.ts';
import { validateVolumeSource } from './volume.ts';

const MODES = ['ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOnce', 'ReadWriteOncePod'];
const NOT_POSITIVE = 'must be greater than zero';

function validateAccessModes(modes: readonly string[], field: string, out: FieldError[]): void {
  for (const mode of modes) validateOneOf(mode, MODES, field, out);
  const others = modes.some((mode) => mode !== 'ReadWriteOncePod' && MODES.includes(mode));
  if (modes.includes('ReadWriteOncePod') && others)
    out.push(forbiddenValue(field, 'may not use ReadWriteOncePod with other access modes'));
}

/** Volumes and claims name their mode and class alike. */
function validateClass(
  spec: PersistentVolumeSpec | PersistentVolumeClaimSpec,
  field: string,
  out: FieldError[],
): void {
  if (spec.storageClassName)
    validateName(spec.storageClassName, `${field}.storageClassName`, dns1123SubdomainErrors, out);
  validateOneOf(spec.volumeMode, ['Block', 'Filesystem'], `${field}.volumeMode`, out);
}

function validatePositive(text: string, field: string, out: FieldError[]): void {
  const quantity = parseQuantity(text);
  if (compareQuantities(quantity, ZERO_QUANTITY) <= 0)
    out.push(invalidValue(field, quantityText(quantity), NOT_POSITIVE));
}

function validateDataSource(source: TypedReference | undefined, field: string, out: FieldError[]): void {
  if (!source) return;
  for (const key of ['name', 'kind'] as const) if (!source[key]) out.push(requiredValue(`${field}.${key}`));
  if (source.apiGroup) validateName(source.apiGroup, `${field}.apiGroup`, dns1123SubdomainErrors, out);
  else if (source.kind !== 'PersistentVolumeClaim')
    out.push(
      invalidValue(
        field,
        source.kind ?? '',
        "must be 'PersistentVolumeClaim' when referencing the default apiGroup",
      ),
    );
  if (source.namespace) validateName(source.namespace, `${field}.namespace`, dns1123LabelErrors, out);
}

/** `dataSource` is the older name of `dataSourceRef`: both may stand there only when they say the same. */
function validateDataSources(spec: PersistentVolumeClaimSpec, field: string, out: FieldError[]): void {
  const { dataSource, dataSourceRef } = spec;
  validateDataSource(dataSource, `${field}.dataSource`, out);
  validateDataSource(dataSourceRef, `${field}.dataSourceRef`, out);
  if (!dataSource || !dataSourceRef) return;
  const same = (['apiGroup', 'kind', 'name'] as const).every(
    (key) => (dataSource[key] ?? '') === (dataSourceRef[key] ?? ''),
  );
  if (dataSourceRef.namespace)
    out.push(invalidValue(field, {}, 'may not be specified when dataSourceRef.namespace is specified'));
  else if (!same) out.push(invalidValue(field, {}, 'must match dataSourceRef'));
}

/** The spec of a claim, or of a template for claims. Models ValidatePersistentVolumeClaimSpec. */
export function validateClaimSpec(spec: PersistentVolumeClaimSpec, field: string, out: FieldError[]): void {
  const modes = spec.accessModes ?? [];
  if (modes.length === 0)
    out.push(requiredValue(`${field}.accessModes`, 'at least 1 access mode is required'));
  validateLabelSelector(spec.selector, `${field}.selector`, out);
  validateAccessModes(modes, `${field}.accessModes`, out);
  const storage = spec.resources?.requests?.['storage'];
  if (storage === undefined) out.push(requiredValue(`${field}.resources[storage]`));
  else validatePositive(storage, `${field}.resources[storage]`, out);
  validateClass(spec, field, out);
  validateDataSources(spec, field, out);
  if (spec.volumeAttributesClassName)
    validateName(
      spec.volumeAttributesClassName,
      `${field}.volumeAttributesClassName`,
      dns1123SubdomainErrors,
      out,
    );
}

export function validateClaim(claim: PersistentVolumeClaim, out: FieldError[]): void {
  validateObjectMeta(claim.metadata, true, dns1123SubdomainErrors, 'metadata', out);
  validateClaimSpec(claim.spec, 'spec', out);
}

const BETA_CLASS = 'volume.beta.kubernetes.io/storage-class';

/** The new spec with the old values where a claim may change: its volume and class while it has none, its size once it is bound. */
function withAllowedClaimChanges(next: PersistentVolumeClaim, old: PersistentVolumeClaim): object {
  const bound = next.status?.phase === 'Bound';
  const { resources } = next.spec;
  const size = old.spec.resources?.requests?.['storage'] as string;
  return {
    ...next.spec,
    ...(old.spec.volumeName ? {} : { volumeName: old.spec.volumeName }),
    ...(old.spec.storageClassName === undefined ? { storageClassName: undefined } : {}),
    ...(bound
      ? {
          volumeAttributesClassName: old.spec.volumeAttributesClassName,
          resources: { ...resources, requests: { ...resources?.requests, storage: size } },
        }
      : {}),
  };
}

/** Models ValidatePersistentVolumeClaimUpdate. */
export function validateClaimUpdate(
  next: PersistentVolumeClaim,
  old: PersistentVolumeClaim,
  out: FieldError[],
): void {
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validateClaim(next, out);
  const before = old.metadata.annotations?.[BETA_CLASS] ?? '';
  const after = next.metadata.annotations?.[BETA_CLASS] ?? '';
  if (before !== after) out.push(immutableValue(`metadata.annotations.${BETA_CLASS}`, after));
  const rest = withAllowedClaimChanges(next, old);
  if (!jsonEqual(rest, old.spec))
    out.push(
      asImmutable(
        forbiddenValue(
          'spec',
          `spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims\n${internalDiff('PersistentVolumeClaimSpec', old.spec, rest)}`,
        ),
      ),
    );
  const sizeOf = (text: string | undefined) => parseQuantity(text ?? '0');
  const size = sizeOf(next.spec.resources?.requests?.['storage']);
  const shrinks = compareQuantities(size, sizeOf(old.spec.resources?.requests?.['storage'])) < 0;
  if (shrinks && compareQuantities(size, sizeOf(old.status?.capacity?.['storage'])) <= 0)
    out.push(forbiddenValue('spec.resources.requests.storage', 'field can not be less than status.capacity'));
  validateUnchanged(next.spec.volumeMode, old.spec.volumeMode, 'volumeMode', out);
}

const NO_SOURCES: ReadonlySet<string> = new Set(['capacity', 'claimRef', 'nodeAffinity']);

/** Sources are the only other objects in the spec. */
function sourcesOf(spec: PersistentVolumeSpec): readonly (readonly [string, JsonObject])[] {
  return Object.entries(spec).filter(
    (entry): entry is [string, JsonObject] => !NO_SOURCES.has(entry[0]) && isObject(entry[1]),
  );
}

function validateCapacity({ capacity = {} }: PersistentVolumeSpec, out: FieldError[]): void {
  const names = Object.keys(capacity);
  if (names.length === 0) out.push(requiredValue('spec.capacity'));
  if (capacity['storage'] === undefined || names.length > 1)
    out.push(unsupportedValue('spec.capacity', names.length === 0 ? null : capacity, ['storage']));
  for (const name of names) validatePositive(capacity[name] as string, `spec.capacity[${name}]`, out);
}

function validateVolumeAffinity({ nodeAffinity }: PersistentVolumeSpec, out: FieldError[]): void {
  if (!nodeAffinity) return;
  const field = 'spec.nodeAffinity.required';
  if (nodeAffinity.required) validateNodeSelector(nodeAffinity.required, field, out);
  else out.push(requiredValue(field, 'must specify required node constraints'));
}

function validateSources(spec: PersistentVolumeSpec, out: FieldError[]): void {
  const sources = sourcesOf(spec);
  sources.forEach(([kind, source], i) => {
    if (i > 0)
      return void out.push(forbiddenValue(`spec.${kind}`, 'may not specify more than 1 volume type'));
    validateVolumeSource(kind, source, `spec.${kind}`, out);
    if (kind === 'local' && !spec.nodeAffinity)
      out.push(requiredValue('spec.nodeAffinity', 'Local volume requires node affinity'));
  });
  if (sources.length === 0) out.push(requiredValue('spec', 'must specify a volume type'));
}

const RECLAIM = 'persistentVolumeReclaimPolicy';

export function validateVolumeObject(volume: PersistentVolume, out: FieldError[]): void {
  const { spec } = volume;
  validateObjectMeta(volume.metadata, false, dns1123SubdomainErrors, 'metadata', out);
  if (!spec.accessModes?.length) out.push(requiredValue('spec.accessModes'));
  validateAccessModes(spec.accessModes ?? [], 'spec.accessModes', out);
  validateCapacity(spec, out);
  validateOneOf(spec[RECLAIM], ['Delete', 'Recycle', 'Retain'], `spec.${RECLAIM}`, out);
  validateVolumeAffinity(spec, out);
  validateSources(spec, out);
  const path = (spec['hostPath'] as { readonly path?: string } | undefined)?.path;
  if (path !== undefined && /^\/+$/.test(path) && spec[RECLAIM] === 'Recycle')
    out.push(forbiddenValue(`spec.${RECLAIM}`, "may not be 'recycle' for a hostPath mount of '/'"));
  validateClass(spec, 'spec', out);
  const attributes = spec.volumeAttributesClassName;
  if (attributes === undefined) return;
  const field = 'spec.volumeAttributesClassName';
  if (attributes === '') out.push(requiredValue(field, 'an empty string is disallowed'));
  else validateName(attributes, field, dns1123SubdomainErrors, out);
  if (!spec['csi'])
    out.push(requiredValue('spec.csi', 'has to be specified when using volumeAttributesClassName'));
}

export function validateVolumeObjectUpdate(
  next: PersistentVolume,
  old: PersistentVolume,
  out: FieldError[],
): void {
  // Upstream looks at the whole volume twice, so each cause stands twice in its list.
  validateVolumeObject(next, out);
  validateVolumeObject(next, out);
  const [before, after] = [old, next].map(({ spec }) => Object.fromEntries(sourcesOf(spec))) as [
    object,
    object,
  ];
  if (!jsonEqual(after, before))
    out.push(
      asImmutable(
        forbiddenValue(
          'spec.persistentvolumesource',
          `spec.persistentvolumesource is immutable after creation\n${internalDiff('PersistentVolumeSource', before, after)}`,
        ),
      ),
    );
  validateUnchanged(next.spec.volumeMode, old.spec.volumeMode, 'volumeMode', out);
  if (old.spec.volumeAttributesClassName !== undefined && next.spec.volumeAttributesClassName === undefined)
    out.push(
      forbiddenValue('spec.volumeAttributesClassName', 'update from non-nil value to nil is forbidden'),
    );
}

const PARAMETERS_MAX = 512;
const PARAMETERS_BYTES_MAX = 262_144;

export function validateParameters(parameters: Readonly<Record<string, string>>, out: FieldError[]): void {
  const entries = Object.entries(parameters);
  if (entries.length > PARAMETERS_MAX) return void out.push(tooLongValue('parameters', PARAMETERS_MAX));
  if (parameters[''] !== undefined) out.push(invalidValue('parameters', '', 'field can not be empty.'));
  if (entries.reduce((sum, [key, value]) => sum + key.length + value.length, 0) > PARAMETERS_BYTES_MAX)
    out.push(tooLongValue('parameters', PARAMETERS_BYTES_MAX));
}

function validateTopologies({ allowedTopologies = [] }: StorageClass, out: FieldError[]): void {
  allowedTopologies.forEach(({ matchLabelExpressions = [] }, i) => {
    const field = `allowedTopologies[${i}].matchLabelExpressions`;
    matchLabelExpressions.forEach(({ key, values = [] }, j) => {
      const at = `${field}[${j}]`;
      if (values.length === 0) out.push(requiredValue(`${at}.values`));
      values.forEach((value, k) => {
        if (values.indexOf(value) < k) out.push(duplicateValue(`${at}.values[${k}]`, value));
      });
      validateName(key ?? '', `${at}.key`, qualifiedNameErrors, out);
      if (matchLabelExpressions.findIndex((other) => other.key === key) < j)
        out.push(duplicateValue(`${at}.key`, key));
    });
    if (allowedTopologies.findIndex((other) => jsonEqual(other, allowedTopologies[i])) < i)
      out.push(duplicateValue(field, ''));
  });
}

/** Who makes the volumes of a class. */
export function validateProvisioner(name: string | undefined, field: string, out: FieldError[]): void {
  if (name) validateName(name.toLowerCase(), field, qualifiedNameErrors, out);
  else out.push(requiredValue(field));
}

export function validateStorageClass(object: StorageClass, out: FieldError[]): void {
  validateObjectMeta(object.metadata, false, dns1123SubdomainErrors, 'metadata', out);
  validateProvisioner(object.provisioner, 'provisioner', out);
  validateParameters(object.parameters ?? {}, out);
  if (object.reclaimPolicy) validateOneOf(object.reclaimPolicy, ['Delete', 'Retain'], 'reclaimPolicy', out);
  validateOneOf(object.volumeBindingMode, ['Immediate', 'WaitForFirstConsumer'], 'volumeBindingMode', out);
  validateTopologies(object, out);
}

export function validateStorageClassUpdate(next: StorageClass, old: StorageClass, out: FieldError[]): void {
  validateStorageClass(next, out);
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  for (const key of ['parameters', 'provisioner', 'reclaimPolicy', 'volumeBindingMode'] as const)
    validateUnchanged(next[key], old[key], key, out);
}
