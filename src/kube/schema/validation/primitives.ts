import { isAllDigits } from '../../../base/go/digits.ts';
import {
  type FieldError,
  goQuote,
  immutableValue,
  invalidValue,
  requiredValue,
  unsupportedValue,
} from '../../api/field-error.ts';
import { internalValue, type InternalType } from '../../json/internal-json.ts';
import {
  contains,
  ipText,
  isMappedV4,
  networkOf,
  parseCidr,
  parseIp,
  type IpRange,
} from '../../notation/ip-address.ts';
import { dns1123SubdomainErrors } from '../../notation/names.ts';
import { jsonEqual, type IntOrString } from '../../json/value.ts';

export const AT_LEAST_ZERO = 'must be greater than or equal to 0';

export function validateNonNegative(value: number | undefined, field: string, out: FieldError[]): void {
  if (value !== undefined && value !== null && value < 0) out.push(invalidValue(field, value, AT_LEAST_ZERO));
}

/** A list of names, each reported as an Invalid value with the complaints of `errorsOf`. */
export function validateName(
  value: string,
  field: string,
  errorsOf: (value: string) => readonly string[],
  out: FieldError[],
): void {
  for (const error of errorsOf(value)) out.push(invalidValue(field, value, error));
}

export function validateOneOf(
  value: string | undefined,
  supported: readonly string[],
  field: string,
  out: FieldError[],
): void {
  if (value !== undefined && !supported.includes(value)) out.push(unsupportedValue(field, value, supported));
}

const PORT_RANGE = 'must be between 1 and 65535, inclusive';

export function validatePortNumber(value: number, field: string, out: FieldError[]): void {
  if (value < 1 || value > 65_535) out.push(invalidValue(field, value, PORT_RANGE));
}

/** Complaints about an IANA port name. Models IsValidPortName. */
export function portNameErrors(name: string): readonly string[] {
  const out: string[] = [];
  if (name.length > 15) out.push('must be no more than 15 characters');
  if (!/^[-a-z0-9]+$/.test(name))
    out.push('must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)');
  if (!/[a-z]/.test(name)) out.push('must contain at least one letter (a-z)');
  if (name.includes('--')) out.push('must not contain consecutive hyphens');
  if (name.startsWith('-') || name.endsWith('-')) out.push('must not begin or end with a hyphen');
  return out;
}

/** Names of roles, kinds and metrics are path segments: anything but a few signs. Models IsPathSegmentName. */
export function pathSegmentErrors(name: string): readonly string[] {
  if (name === '.' || name === '..') return [`may not be '${name}'`];
  return ['/', '%'].filter((sign) => name.includes(sign)).map((sign) => `may not contain '${sign}'`);
}

/** A port by number or by name, as probes and Services name it. */
export function validatePortNumberOrName(
  port: IntOrString | undefined,
  field: string,
  out: FieldError[],
): void {
  if (typeof port === 'number' || port === undefined) validatePortNumber(port ?? 0, field, out);
  else validateName(port, field, portNameErrors, out);
}

const IP_MESSAGE = 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)';
const CIDR_MESSAGE = 'must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)';
const LEADING_ZERO = /(^|[./])0\d/;

/** What is wrong with an address in its strict form. */
export function ipProblem(value: string): string | undefined {
  const bytes = parseIp(value);
  if (bytes === undefined) return IP_MESSAGE;
  if (LEADING_ZERO.test(value)) return 'must not have leading 0s';
  return isMappedV4(bytes) ? 'must not be an IPv4-mapped IPv6 address' : undefined;
}

export const inCanonicalForm = (text: string) => `must be in canonical form (${goQuote(text)})`;

/** Complaints about an address that may be written in one way only. Models IsValidIP. */
export function canonicalIpErrors(value: string): readonly string[] {
  const text = ipText(parseIp(value) ?? []);
  const problem = ipProblem(value) ?? (text === value ? undefined : inCanonicalForm(text));
  return problem === undefined ? [] : [problem];
}

/** An address in its strict form. Returns its bytes when nothing is wrong. Models IsValidIPForLegacyField. */
export function validateIp(value: string, field: string, out: FieldError[]): readonly number[] | undefined {
  const problem = ipProblem(value);
  if (problem === undefined) return parseIp(value);
  out.push(invalidValue(field, value, problem));
  return undefined;
}

/** A range in its strict form. Returns it when it can be read. Models IsValidCIDRForLegacyField. */
export function validateCidr(value: string, field: string, out: FieldError[]): IpRange | undefined {
  const range = parseCidr(value);
  if (range === undefined) out.push(invalidValue(field, value, CIDR_MESSAGE));
  else if (LEADING_ZERO.test(value))
    out.push(invalidValue(field, value, 'must not have leading 0s in IP or prefix length'));
  else if (isMappedV4(range.bytes))
    out.push(invalidValue(field, value, 'must not have an IPv4-mapped IPv6 address'));
  else if (networkOf(range).join() !== range.bytes.join())
    out.push(invalidValue(field, value, 'must not have bits set beyond the prefix length'));
  return range;
}

/** Addresses of the machine itself and of its next neighbours. */
const UNREACHABLE = (
  [
    ['127.0.0.0/8', '::1/128', 'loopback'],
    ['169.254.0.0/16', 'fe80::/10', 'link-local'],
    ['224.0.0.0/24', 'ff02::/10', 'link-local multicast'],
  ] as const
).map(([v4, v6, name]) => ({
  ranges: [v4, v6].map((text) => parseCidr(text) as IpRange),
  message: `may not be in the ${name} range (${v4}, ${v6})`,
}));

/** Addresses that nothing outside can be reached at. Models ValidateEndpointIP. */
export function validateEndpointIp(bytes: readonly number[], field: string, out: FieldError[]): void {
  const value = ipText(bytes);
  if (value === '0.0.0.0' || value === '::')
    out.push(invalidValue(field, value, `may not be unspecified (${value})`));
  for (const { ranges, message } of UNREACHABLE)
    if (ranges.some((range) => contains(range, bytes))) out.push(invalidValue(field, value, message));
}

const TOO_MUCH = 'must not be greater than 100%';

/** An amount of Pods: an integer or a percentage up to 100 %. */
export function validatePodShare(value: IntOrString | undefined, field: string, out: FieldError[]): void {
  validatePositiveIntOrPercent(value, field, out);
  if ((percentOf(value) ?? 0) > 100) out.push(invalidValue(field, value, TOO_MUCH));
}

/** A share as a number, with or without its percent sign. */
export function numberOfShare(value: IntOrString | undefined): number {
  return typeof value === 'number' ? value : (percentOf(value) ?? 0);
}

/** A map as Go prints it: sorted, and null when there is none. */
export function sortedMap(map: object | undefined): object | null {
  return map === undefined
    ? null
    : Object.fromEntries(Object.entries(map).sort(([a], [b]) => (a < b ? -1 : 1)));
}

export function validateUnchanged(next: unknown, old: unknown, field: string, out: FieldError[]): void {
  if (!jsonEqual(next ?? null, old ?? null)) out.push(immutableValue(field, next ?? null));
}

/** The same for an object: the complaint shows it as the server holds it. */
export function validateUnchangedObject(
  type: InternalType,
  next: object | undefined,
  old: object | undefined,
  field: string,
  out: FieldError[],
): void {
  if (!jsonEqual(next, old)) out.push(immutableValue(field, internalValue(type, next)));
}

const PATH_MESSAGE = 'must be a domain-prefixed path (such as "acme.io/foo")';
const HTTP_PATH = String.raw`[A-Za-z0-9/\-._~%!$&'()*+,;=:]+`;

/** `acme.io/foo`. Models IsDomainPrefixedPath. */
export function validatePrefixedPath(value: string | undefined, field: string, out: FieldError[]): void {
  if (!value) return void out.push(requiredValue(field));
  const slash = value.indexOf('/');
  const path = value.slice(slash + 1);
  if (slash < 1 || path === '') return void out.push(invalidValue(field, value, PATH_MESSAGE));
  validateName(value.slice(0, slash), field, dns1123SubdomainErrors, out);
  if (!new RegExp(`^${HTTP_PATH}$`).test(path))
    out.push(invalidValue(field, path, `Invalid path (regex used for validation is '${HTTP_PATH}')`));
}

/** What is named must be there, and be a name: of a class, a kind, an object. */
export function validateRequiredName(
  value: string | undefined,
  field: string,
  errorsOf: (value: string) => readonly string[],
  out: FieldError[],
): void {
  if (value) validateName(value, field, errorsOf, out);
  else out.push(requiredValue(field));
}

/** An integer or a percentage such as `25%`. Models ValidatePositiveIntOrPercent. */
export function validatePositiveIntOrPercent(
  value: IntOrString | undefined,
  field: string,
  out: FieldError[],
): void {
  if (typeof value === 'number') validateNonNegative(value, field, out);
  else if (value !== undefined && percentOf(value) === undefined) {
    out.push(
      invalidValue(
        field,
        value,
        "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')",
      ),
    );
  }
}

export function percentOf(value: IntOrString | undefined): number | undefined {
  if (typeof value !== 'string' || !value.endsWith('%') || value.length < 2) return undefined;
  const digits = value.slice(0, -1);
  return isAllDigits(digits) ? Number(digits) : undefined;
}
