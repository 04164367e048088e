/** Models pkg/apis/storage/validation: what CSI drivers say of themselves, and what is attached through them. */
import {
  asImmutable,
  duplicateValue,
  type FieldError,
  forbiddenValue,
  invalidValue,
  requiredValue,
  tooLongValue,
} from '../../api/field-error.ts';
import { dns1123SubdomainErrors, qualifiedNameErrors } from '../../notation/names.ts';
import type {
  CsiDriver,
  CsiNode,
  CsiNodeDriver,
  CsiStorageCapacity,
  VolumeAttachment,
  VolumeAttributesClass,
} from '../../types/csi.ts';
import { jsonEqual } from '../../json/value.ts';
import { validateLabelSelector } from './label-selector.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from './metadata.ts';
import {
  validateName,
  validateNonNegative,
  validateOneOf,
  validateUnchanged,
  validateUnchangedObject,
} from './primitives.ts';
import { validateQuantity } from './resources.ts';
import { validateParameters, validateProvisioner } from './storage.ts';

const DRIVER_NAME_MAX = 63;

function validateDriverName(name: string | undefined, field: string, out: FieldError[]): void {
  if (!name) return void out.push(requiredValue(field));
  if (name.length > DRIVER_NAME_MAX) out.push(tooLongValue(field, DRIVER_NAME_MAX));
  for (const error of dns1123SubdomainErrors(name.toLowerCase())) out.push(invalidValue(field, name, error));
}

type DriverSpec = NonNullable<CsiDriver['spec']>;

const FS_GROUP_POLICIES = ['File', 'None', 'ReadWriteOnceWithFSType'];
const TOKEN_SECONDS_MIN = 600;
const TOKEN_SECONDS_MAX = 2 ** 32;

function validateTokenRequests({ tokenRequests = [] }: DriverSpec, out: FieldError[]): void {
  tokenRequests.forEach(({ audience = '', expirationSeconds: seconds }, i) => {
    const field = `spec.tokenRequests[${i}]`;
    if (tokenRequests.findIndex((other) => (other.audience ?? '') === audience) < i)
      return void out.push(duplicateValue(`${field}.audience`, audience));
    if (seconds !== undefined && seconds < TOKEN_SECONDS_MIN)
      out.push(
        invalidValue(
          `${field}.expirationSeconds`,
          seconds,
          'may not specify a duration less than 10 minutes',
        ),
      );
    if (seconds !== undefined && seconds > TOKEN_SECONDS_MAX)
      out.push(
        invalidValue(
          `${field}.expirationSeconds`,
          seconds,
          'may not specify a duration larger than 2^32 seconds',
        ),
      );
  });
}

const PERIOD_SECONDS_MIN = 10;

function validateDriverSpec(spec: DriverSpec, out: FieldError[]): void {
  validateOneOf(spec.fsGroupPolicy, FS_GROUP_POLICIES, 'spec.fsGroupPolicy', out);
  validateTokenRequests(spec, out);
  for (const mode of spec.volumeLifecycleModes ?? [])
    validateOneOf(mode, ['Persistent', 'Ephemeral'], 'spec.volumeLifecycleModes', out);
  const period = spec.nodeAllocatableUpdatePeriodSeconds;
  if (period !== undefined && period < PERIOD_SECONDS_MIN)
    out.push(
      invalidValue(
        'spec.nodeAllocatableUpdatePeriodSeconds',
        period,
        `must be greater than or equal to ${PERIOD_SECONDS_MIN} seconds`,
      ),
    );
  if (spec.serviceAccountTokenInSecrets !== undefined && !spec.tokenRequests?.length)
    out.push(
      invalidValue(
        'spec.serviceAccountTokenInSecrets',
        spec.serviceAccountTokenInSecrets,
        'serviceAccountTokenInSecrets is set but no tokenRequests are specified',
      ),
    );
}

export function validateCsiDriver({ metadata, spec = {} }: CsiDriver, out: FieldError[]): void {
  validateObjectMeta(metadata, false, dns1123SubdomainErrors, 'metadata', out);
  validateDriverSpec(spec, out);
}

export function validateCsiDriverUpdate(next: CsiDriver, old: CsiDriver, out: FieldError[]): void {
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validateDriverSpec(next.spec ?? {}, out);
  // The field is called attachRequired; upstream's message is not.
  validateUnchanged(next.spec?.attachRequired, old.spec?.attachRequired, 'spec.attachedRequired', out);
  validateUnchanged(
    next.spec?.volumeLifecycleModes,
    old.spec?.volumeLifecycleModes,
    'spec.volumeLifecycleModes',
    out,
  );
}

const NODE_ID_MAX = 256;

function validateNodeDriver(driver: CsiNodeDriver, isKnown: boolean, field: string, out: FieldError[]): void {
  const { name, nodeID = '', topologyKeys: keys } = driver;
  validateDriverName(name, `${field}.name`, out);
  if (nodeID === '') out.push(requiredValue(`${field}.nodeID`));
  if (nodeID.length > NODE_ID_MAX)
    out.push(invalidValue(`${field}.nodeID`, nodeID, `must be ${NODE_ID_MAX} characters or less`));
  validateNonNegative(driver.allocatable?.count, `${field}.allocatable.count`, out);
  if (isKnown) out.push(duplicateValue(`${field}.name`, name));
  keys?.forEach((key, i) => {
    if (key === '') out.push(requiredValue(field));
    if (keys.indexOf(key) < i) out.push(duplicateValue(field, key));
    validateName(key, field, qualifiedNameErrors, out);
  });
}

export function validateCsiNode({ metadata, spec }: CsiNode, out: FieldError[]): void {
  const drivers = spec?.drivers ?? [];
  validateObjectMeta(metadata, false, dns1123SubdomainErrors, 'metadata', out);
  drivers.forEach((driver, i) => {
    const isKnown = drivers.findIndex(({ name }) => name === driver.name) < i;
    validateNodeDriver(driver, isKnown, `spec.drivers[${i}]`, out);
  });
}

/** A driver may change how much it can attach, and nothing else. */
export function validateCsiNodeUpdate(next: CsiNode, old: CsiNode, out: FieldError[]): void {
  validateCsiNode(next, out);
  for (const before of old.spec?.drivers ?? [])
    for (const after of next.spec?.drivers ?? [])
      if (after.name === before.name)
        validateUnchangedObject(
          'CSINodeDriver',
          { ...after, allocatable: undefined },
          { ...before, allocatable: undefined },
          'spec.drivers',
          out,
        );
}

export function validateStorageCapacity(object: CsiStorageCapacity, out: FieldError[]): void {
  validateObjectMeta(object.metadata, true, dns1123SubdomainErrors, 'metadata', out);
  validateLabelSelector(object.nodeTopology, 'nodeTopology', out);
  validateName(object.storageClassName ?? '', 'storageClassName', dns1123SubdomainErrors, out);
  if (object.capacity !== undefined) validateQuantity('storage', object.capacity, 'capacity', out);
}

export function validateStorageCapacityUpdate(
  next: CsiStorageCapacity,
  old: CsiStorageCapacity,
  out: FieldError[],
): void {
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validateUnchanged(next.nodeTopology, old.nodeTopology, 'nodeTopology', out);
  validateUnchanged(next.storageClassName ?? '', old.storageClassName ?? '', 'storageClassName', out);
}

const ONE_SOURCE = 'must specify exactly one of inlineVolumeSpec and persistentVolumeName';

export function validateAttachment({ metadata, spec = {} }: VolumeAttachment, out: FieldError[]): void {
  const { persistentVolumeName: name, inlineVolumeSpec: inline } = spec.source ?? {};
  const field = 'spec.source';
  validateObjectMeta(metadata, false, dns1123SubdomainErrors, 'metadata', out);
  validateDriverName(spec.attacher, 'spec.attacher', out);
  if (name === undefined && inline === undefined) out.push(requiredValue(field, ONE_SOURCE));
  else if (name !== undefined && inline !== undefined) out.push(forbiddenValue(field, ONE_SOURCE));
  else if (name === '')
    out.push(requiredValue(`${field}.persistentVolumeName`, 'must specify non empty persistentVolumeName'));
  validateName(spec.nodeName ?? '', 'spec.nodeName', dns1123SubdomainErrors, out);
  if (name !== undefined) validateName(name, `${field}.persistentVolumeName`, dns1123SubdomainErrors, out);
}

export function validateAttachmentUpdate(
  next: VolumeAttachment,
  old: VolumeAttachment,
  out: FieldError[],
): void {
  validateAttachment(next, out);
  validateUnchangedObject('VolumeAttachmentSpec', next.spec, old.spec, 'spec', out);
}

export function validateAttributesClass(object: VolumeAttributesClass, out: FieldError[]): void {
  const { parameters = {} } = object;
  validateObjectMeta(object.metadata, false, dns1123SubdomainErrors, 'metadata', out);
  validateProvisioner(object.driverName, 'driverName', out);
  validateParameters(parameters, out);
  if (Object.keys(parameters).length === 0)
    out.push(requiredValue('parameters', 'must contain at least one key/value pair'));
}

export function validateAttributesClassUpdate(
  next: VolumeAttributesClass,
  old: VolumeAttributesClass,
  out: FieldError[],
): void {
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  for (const key of ['driverName', 'parameters'] as const)
    if (!jsonEqual(next[key], old[key]))
      out.push(asImmutable(forbiddenValue(key, `updates to ${key} are forbidden.`)));
  validateAttributesClass(next, out);
}
