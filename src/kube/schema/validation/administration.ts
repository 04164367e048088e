/** Models the validation of kinds that only administrators make: RuntimeClass, APIService, IPAddress and ServiceCIDR. */
import {
  duplicateValue,
  type FieldError,
  immutableValue,
  invalidValue,
  requiredValue,
} from '../../api/field-error.ts';
import { ipText, parseCidr } from '../../notation/ip-address.ts';
import { dns1035LabelErrors, dns1123LabelErrors, dns1123SubdomainErrors } from '../../notation/names.ts';
import type { ApiService, IpAddress, RuntimeClass, ServiceCidr } from '../../types/administration.ts';
import { validateLabels, validateObjectMeta, validateObjectMetaUpdate } from './metadata.ts';
import {
  canonicalIpErrors,
  inCanonicalForm,
  pathSegmentErrors,
  validateCidr,
  validateName,
  validateRequiredName,
  validateUnchanged,
  validateUnchangedObject,
} from './primitives.ts';
import { validateContainerResources } from './resources.ts';
import { validateTolerations } from './scheduling.ts';

export function validateRuntimeClass(object: RuntimeClass, out: FieldError[]): void {
  const { handler, overhead, scheduling } = object;
  validateObjectMeta(object.metadata, false, dns1123SubdomainErrors, 'metadata', out);
  validateRequiredName(handler, 'handler', dns1123LabelErrors, out);
  if (overhead) validateContainerResources({ limits: overhead.podFixed }, 'overhead', out);
  if (!scheduling) return;
  const { nodeSelector, tolerations = [] } = scheduling;
  const field = 'scheduling.tolerations';
  validateLabels(nodeSelector, 'scheduling.nodeSelector', out);
  validateTolerations(tolerations, field, out);
  const keys = tolerations.map((t) => JSON.stringify([t.key, t.operator, t.value, t.effect]));
  tolerations.forEach((toleration, i) => {
    if (keys.indexOf(keys[i] as string) < i) out.push(duplicateValue(`${field}[${i}]`, toleration));
  });
}

export function validateRuntimeClassUpdate(next: RuntimeClass, old: RuntimeClass, out: FieldError[]): void {
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validateUnchanged(next.handler, old.handler, 'handler', out);
}

type ApiServiceSpec = NonNullable<ApiService['spec']>;

const GROUP_PRIORITY_MAX = 20_000;
const VERSION_PRIORITY_MAX = 1000;

function validatePriority(value: number | undefined, max: number, field: string, out: FieldError[]): void {
  if (!value || value < 0 || value > max)
    out.push(invalidValue(field, value ?? 0, `must be positive and less than ${max}`));
}

/** What stands behind an API: a Service, or the server itself, which needs no certificates. */
function validateBackend(spec: ApiServiceSpec, out: FieldError[]): void {
  const { caBundle = '', insecureSkipTLSVerify: isInsecure = false, service } = spec;
  const field = 'spec.insecureSkipTLSVerify';
  if (!service) {
    const size = `${Math.floor((caBundle.replace(/=+$/, '').length * 3) / 4)} bytes`;
    if (caBundle !== '')
      out.push(invalidValue('spec.caBundle', size, 'local APIServices may not have a caBundle'));
    if (isInsecure)
      out.push(invalidValue(field, true, 'local APIServices may not have insecureSkipTLSVerify'));
    return;
  }
  const { namespace, name, port = 0 } = service;
  if (!namespace) out.push(requiredValue('spec.service.namespace'));
  if (!name) out.push(requiredValue('spec.service.name'));
  if (port < 1 || port > 65_535)
    out.push(
      invalidValue('spec.service.port', port, 'port is not valid: must be between 1 and 65535, inclusive'),
    );
  if (isInsecure && caBundle !== '')
    out.push(invalidValue(field, true, 'may not be true if caBundle is present'));
}

export function validateApiService({ metadata, spec = {} }: ApiService, out: FieldError[]): void {
  const { group = '', version = '' } = spec;
  const name = `${version}.${group}`;
  const nameErrors = (given: string) => {
    const errors = pathSegmentErrors(given);
    if (errors.length > 0) return errors;
    return given === name ? [] : [`must be \`spec.version+"."+spec.group\`: "${name}"`];
  };
  validateObjectMeta(metadata, false, nameErrors, 'metadata', out);
  if (group !== '') validateName(group, 'spec.group', dns1123SubdomainErrors, out);
  else if (version !== 'v1')
    out.push(requiredValue('spec.group', 'only v1 may have an empty group and it better be legacy kube'));
  validateName(version, 'spec.version', dns1035LabelErrors, out);
  validatePriority(spec.groupPriorityMinimum, GROUP_PRIORITY_MAX, 'spec.groupPriorityMinimum', out);
  validatePriority(spec.versionPriority, VERSION_PRIORITY_MAX, 'spec.versionPriority', out);
  validateBackend(spec, out);
}

export function validateApiServiceUpdate(next: ApiService, old: ApiService, out: FieldError[]): void {
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validateApiService(next, out);
}

export function validateIpAddress({ metadata, spec = {} }: IpAddress, out: FieldError[]): void {
  const { parentRef: parent } = spec;
  const field = 'spec.parentRef';
  validateObjectMeta(metadata, false, canonicalIpErrors, 'metadata', out);
  if (!parent) return void out.push(requiredValue(field));
  if (parent.group) validateName(parent.group, `${field}.group`, dns1123SubdomainErrors, out);
  validateRequiredName(parent.resource, `${field}.resource`, pathSegmentErrors, out);
  validateRequiredName(parent.name, `${field}.name`, pathSegmentErrors, out);
  if (parent.namespace) validateName(parent.namespace, `${field}.namespace`, pathSegmentErrors, out);
}

export function validateIpAddressUpdate(next: IpAddress, old: IpAddress, out: FieldError[]): void {
  validateIpAddress(next, out);
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validateUnchangedObject(
    'ParentReference',
    next.spec?.parentRef,
    old.spec?.parentRef,
    'spec.parentRef',
    out,
  );
}

function validateRange(cidr: string, field: string, out: FieldError[]): void {
  const before = out.length;
  const range = validateCidr(cidr, field, out);
  if (range === undefined || out.length > before) return;
  const text = `${ipText(range.bytes)}/${range.prefixLength}`;
  if (text !== cidr) out.push(invalidValue(field, cidr, inCanonicalForm(text)));
}

function validateRanges({ spec = {} }: ServiceCidr, out: FieldError[]): void {
  const { cidrs = [] } = spec;
  const field = 'spec.cidrs';
  if (cidrs.length === 0) return void out.push(requiredValue(field, 'at least one CIDR required'));
  if (cidrs.length > 2) return void out.push(invalidValue(field, spec, 'may only hold up to 2 values'));
  cidrs.forEach((cidr, i) => validateRange(cidr, `${field}[${i}]`, out));
  const [one, other] = cidrs.map((cidr) => parseCidr(cidr)?.bytes.length);
  if (one !== undefined && one === other)
    out.push(
      invalidValue(
        field,
        cidrs,
        'may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64',
      ),
    );
}

export function validateServiceCidr(object: ServiceCidr, out: FieldError[]): void {
  validateObjectMeta(object.metadata, false, dns1123SubdomainErrors, 'metadata', out);
  validateRanges(object, out);
}

/** A second family may be added; nothing else changes. */
export function validateServiceCidrUpdate(next: ServiceCidr, old: ServiceCidr, out: FieldError[]): void {
  const [after, before] = [next.spec?.cidrs ?? [], old.spec?.cidrs ?? []];
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  const grows = before.length === 1 && after.length === 2;
  if (after.length !== before.length && !grows) return void out.push(immutableValue('spec.cidrs', after));
  before.forEach((cidr, i) => validateUnchanged(after[i], cidr, `spec.cidrs[${i}]`, out));
  if (grows) validateRanges(next, out);
}
