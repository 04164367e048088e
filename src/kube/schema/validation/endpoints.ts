/** Models pkg/apis/discovery/validation, and that of Endpoints and Leases. */
import { lookupTable } from '../../../base/lookup.ts';
import {
  duplicateValue,
  invalidValue,
  requiredValue,
  tooManyValue,
  type FieldError,
} from '../../api/field-error.ts';
import {
  dns1123LabelErrors,
  dns1123SubdomainErrors,
  labelValueErrors,
  qualifiedNameErrors,
} from '../../notation/names.ts';
import type { Lease } from '../../types/node.ts';
import type {
  Endpoint,
  EndpointAddress,
  Endpoints,
  EndpointSlice,
  EndpointSubset,
} from '../../types/service.ts';
import { jsonEqual } from '../../json/value.ts';
import { validateObjectMeta, validateObjectMetaUpdate } from './metadata.ts';
import {
  AT_LEAST_ZERO,
  canonicalIpErrors,
  validateEndpointIp,
  validateIp,
  validateName,
  validateOneOf,
  validatePortNumber,
  validateUnchanged,
} from './primitives.ts';

const ADDRESS_TYPES = ['FQDN', 'IPv4', 'IPv6'];
const BYTES: Readonly<Record<string, number>> = lookupTable({ IPv4: 4, IPv6: 16 });
const ENDPOINTS_MAX = 1000;
const ADDRESSES_MAX = 100;
const PORTS_MAX = 20_000;
const HINTS_MAX = 8;

/** A name of at least two labels, with or without the dot of the root. Models IsFullyQualifiedDomainName. */
function validateDomain(address: string, field: string, out: FieldError[]): void {
  const name = address.replace(/\.$/, '');
  const labels = name.split('.');
  const wrong = (value: string, errors: readonly string[]) =>
    out.push(invalidValue(field, value, errors.join(',')));
  const bad = labels.find((label) => dns1123LabelErrors(label).length > 0);
  const errors = dns1123SubdomainErrors(name);
  if (address === '') out.push(requiredValue(field));
  else if (errors.length > 0) wrong(name, errors);
  else if (labels.length < 2)
    wrong(name, ['should be a domain with at least two segments separated by dots']);
  else if (bad !== undefined) wrong(bad, dns1123LabelErrors(bad));
}

function validateAddress(
  address: string,
  type: string,
  list: string,
  index: number,
  out: FieldError[],
): void {
  const field = `${list}[${index}]`;
  if (type === 'FQDN') return validateDomain(address, field, out);
  const length = BYTES[type];
  const bytes = length === undefined ? undefined : validateIp(address, field, out);
  if (bytes === undefined) return;
  if (type === 'IPv6' && canonicalIpErrors(address).length > 0)
    return validateName(address, field, canonicalIpErrors, out);
  if (bytes.length !== length) out.push(invalidValue(list, address, `must be an ${type} address`));
  validateEndpointIp(bytes, field, out);
}

/** Zones or nodes from which an endpoint is best reached. */
function validateHints(
  hints: readonly { readonly name?: string }[],
  errorsOf: (name: string) => readonly string[],
  field: string,
  out: FieldError[],
): void {
  if (hints.length > HINTS_MAX) return void out.push(tooManyValue(field, hints.length, HINTS_MAX));
  hints.forEach(({ name = '' }, i) => {
    if (hints.findIndex((hint) => (hint.name ?? '') === name) < i)
      out.push(duplicateValue(`${field}[${i}].name`, name));
    validateName(name, `${field}[${i}].name`, errorsOf, out);
  });
}

function validateEndpoint(endpoint: Partial<Endpoint>, type: string, field: string, out: FieldError[]): void {
  const { addresses = [], nodeName, hostname } = endpoint;
  const list = `${field}.addresses`;
  if (addresses.length === 0) out.push(requiredValue(list, 'must contain at least 1 address'));
  if (addresses.length > ADDRESSES_MAX) out.push(tooManyValue(list, addresses.length, ADDRESSES_MAX));
  addresses.forEach((address, i) => validateAddress(address, type, list, i, out));
  if (nodeName !== undefined) validateName(nodeName, `${field}.nodeName`, dns1123SubdomainErrors, out);
  if (hostname !== undefined) validateName(hostname, `${field}.hostname`, dns1123LabelErrors, out);
  validateHints(endpoint.hints?.forZones ?? [], labelValueErrors, `${field}.hints.forZones`, out);
  validateHints(endpoint.hints?.forNodes ?? [], dns1123SubdomainErrors, `${field}.hints.forNodes`, out);
}

function validatePorts(ports: NonNullable<EndpointSlice['ports']>, out: FieldError[]): void {
  if (ports.length > PORTS_MAX) return void out.push(tooManyValue('ports', ports.length, PORTS_MAX));
  const names = new Set<string>();
  ports.forEach(({ name = '', protocol, appProtocol }, i) => {
    if (name) validateName(name, `ports[${i}].name`, dns1123LabelErrors, out);
    if (names.has(name)) out.push(duplicateValue(`ports[${i}].name`, name));
    names.add(name);
    validateOneOf(protocol, ['SCTP', 'TCP', 'UDP'], `ports[${i}].protocol`, out);
    if (appProtocol !== undefined)
      validateName(appProtocol, `ports[${i}].appProtocol`, qualifiedNameErrors, out);
  });
}

function validateSlice(slice: EndpointSlice, old: EndpointSlice | undefined, out: FieldError[]): void {
  const endpoints = slice.endpoints ?? [];
  validateObjectMeta(slice.metadata, true, dns1123SubdomainErrors, 'metadata', out);
  if (!slice.addressType) out.push(requiredValue('addressType'));
  else validateOneOf(slice.addressType, ADDRESS_TYPES, 'addressType', out);
  validatePorts(slice.ports ?? [], out);
  // What is stored already is let pass as it stands.
  if (old !== undefined && jsonEqual(old.endpoints ?? [], endpoints)) return;
  if (endpoints.length > ENDPOINTS_MAX)
    return void out.push(tooManyValue('endpoints', endpoints.length, ENDPOINTS_MAX));
  endpoints.forEach((endpoint, i) => validateEndpoint(endpoint, slice.addressType, `endpoints[${i}]`, out));
}

export function validateEndpointSlice(slice: EndpointSlice, out: FieldError[]): void {
  validateSlice(slice, undefined, out);
}

export function validateEndpointSliceUpdate(
  next: EndpointSlice,
  old: EndpointSlice,
  out: FieldError[],
): void {
  validateSlice(next, old, out);
  validateUnchanged(next.addressType, old.addressType, 'addressType', out);
}

function validateOldAddress(address: EndpointAddress, field: string, out: FieldError[]): void {
  const { ip = '', hostname, nodeName } = address;
  const bytes = validateIp(ip, `${field}.ip`, out);
  if (hostname) validateName(hostname, `${field}.hostname`, dns1123LabelErrors, out);
  if (nodeName !== undefined) validateName(nodeName, `${field}.nodeName`, dns1123SubdomainErrors, out);
  if (bytes !== undefined) validateEndpointIp(bytes, `${field}.ip`, out);
}

function validateSubset(subset: EndpointSubset, field: string, out: FieldError[]): void {
  const { addresses = [], notReadyAddresses = [], ports = [] } = subset;
  if (addresses.length + notReadyAddresses.length === 0)
    out.push(requiredValue(field, 'must specify `addresses` or `notReadyAddresses`'));
  addresses.forEach((address, i) => validateOldAddress(address, `${field}.addresses[${i}]`, out));
  notReadyAddresses.forEach((address, i) =>
    validateOldAddress(address, `${field}.notReadyAddresses[${i}]`, out),
  );
  ports.forEach(({ name, port = 0, protocol, appProtocol }, i) => {
    const at = `${field}.ports[${i}]`;
    if (name) validateName(name, `${at}.name`, dns1123LabelErrors, out);
    else if (ports.length > 1) out.push(requiredValue(`${at}.name`));
    validatePortNumber(port, `${at}.port`, out);
    validateOneOf(protocol, ['SCTP', 'TCP', 'UDP'], `${at}.protocol`, out);
    if (appProtocol !== undefined) validateName(appProtocol, `${at}.appProtocol`, qualifiedNameErrors, out);
  });
}

export function validateEndpoints({ metadata, subsets = [] }: Endpoints, out: FieldError[]): void {
  validateObjectMeta(metadata, true, dns1123SubdomainErrors, 'metadata', out);
  subsets.forEach((subset, i) => validateSubset(subset, `subsets[${i}]`, out));
}

/** What is stored already is let pass as it stands. */
export function validateEndpointsUpdate(next: Endpoints, old: Endpoints, out: FieldError[]): void {
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validateEndpoints(jsonEqual(next.subsets, old.subsets) ? { ...next, subsets: [] } : next, out);
}

function validateLeaseSpec({ spec }: Lease, out: FieldError[]): void {
  const { leaseDurationSeconds: duration, leaseTransitions: transitions } = spec ?? {};
  if (duration !== undefined && duration <= 0)
    out.push(invalidValue('spec.leaseDurationSeconds', duration, 'must be greater than 0'));
  if (transitions !== undefined && transitions < 0)
    out.push(invalidValue('spec.leaseTransitions', transitions, AT_LEAST_ZERO));
}

export function validateLease(lease: Lease, out: FieldError[]): void {
  validateObjectMeta(lease.metadata, true, dns1123SubdomainErrors, 'metadata', out);
  validateLeaseSpec(lease, out);
}

export function validateLeaseUpdate(next: Lease, old: Lease, out: FieldError[]): void {
  validateObjectMetaUpdate(next.metadata, old.metadata, 'metadata', out);
  validateLeaseSpec(next, out);
}
