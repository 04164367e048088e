/** What Kubernetes adds: quantities, addresses, URLs, versions and the formats of names. Models apiserver pkg/cel/library. */
import { lookupTable } from '../../../../base/lookup.ts';
import { parseAddrError, parsePrefixError } from '../../../../base/go/netip.ts';
import { parseQuery } from '../../../../base/go/url.ts';
import {
  contains,
  type IpRange,
  isMappedV4,
  networkOf,
  parseCidr,
  parseIp,
  ipText,
} from '../../../notation/ip-address.ts';
import * as names from '../../../notation/names.ts';
import {
  addQuantities,
  compareQuantities,
  type Quantity,
  quantityError,
  scaledValue,
  subtractQuantities,
  tryParseQuantity,
} from '../../../notation/quantity.ts';
import { isNamedFormat } from '../../../notation/schema-formats.ts';
import { EvaluationProblem, has, type SemverParts, type UrlParts, type Value } from '../values.ts';
import type { CelFunction, Library } from './library.ts';
import { semverError } from './semver-error.ts';

function quantityOf(value: Value | undefined): Quantity {
  if (typeof value === 'bigint') return quantityOf(String(value));
  if (typeof value !== 'string') return has(value ?? null, 'Quantity').quantity;
  const quantity = tryParseQuantity(value);
  if (typeof quantity === 'string') throw new EvaluationProblem(quantity);
  return quantity;
}

const quantity = (given: Quantity): Value => ({ is: 'Quantity', quantity: given });
const order = (a: Value | undefined, b: Value | undefined) => compareQuantities(quantityOf(a), quantityOf(b));
const isWhole = (given: Quantity) => compareQuantities(given, quantityOf(scaledValue(given, 0))) === 0;

const URL_FORM =
  /^(?:([a-z][a-z0-9+.-]*):)?(?:\/\/((?:[^/?#@]*@)?)(\[[^\]]*\]|[^/?#:]*)(?::(\d*))?)?([^?#]*)(?:\?([^#]*))?$/i;

/** Models net/url ParseRequestURI: an absolute URL, or a path from the root. */
function urlOf(value: string): UrlParts | undefined {
  const parts = URL_FORM.exec(value);
  const isGood =
    parts !== null && !/[^!-\uffff]/.test(value) && (parts[1] !== undefined || value.startsWith('/'));
  if (!isGood) return undefined;
  const [, scheme = '', , hostname = '', port = '', path = '', query = ''] = parts;
  return {
    scheme: scheme.toLowerCase(),
    host: port === '' ? hostname : `${hostname}:${port}`,
    hostname: hostname.replace(/^\[|\]$/g, ''),
    port,
    path,
    query: parseQuery(query),
  };
}

function queryOf({ query }: UrlParts): Value {
  const entries = new Map<string, readonly string[]>();
  for (const [key, value] of query) entries.set(key, [...(entries.get(key) ?? []), value]);
  return { is: 'map', entries };
}

const urlPart =
  (part: 'scheme' | 'host' | 'hostname' | 'port' | 'path'): CelFunction =>
  (value = null) =>
    has(value, 'URL').url[part];

/** Strict, as net/netip: no leading zeros, no zone. */
function ipProblem(text: string): string | undefined {
  const bytes = parseIp(text);
  if (text.includes('%')) return `IP address ${JSON.stringify(text)} with zone value is not allowed`;
  if (bytes === undefined || /(^|\.)0\d/.test(text))
    return `IP Address ${JSON.stringify(text)} parse error during conversion from string: ${parseAddrError(text)}`;
  return isMappedV4(bytes) ? `IPv4-mapped IPv6 address ${JSON.stringify(text)} is not allowed` : undefined;
}

function ipOf(value: Value | undefined): readonly number[] {
  if (typeof value !== 'string') return has(value ?? null, 'IP').bytes;
  const problem = ipProblem(value);
  if (problem !== undefined) throw new EvaluationProblem(problem);
  return parseIp(value) ?? [];
}

function cidrOf(value: Value | undefined): IpRange {
  if (typeof value !== 'string') return has(value ?? null, 'CIDR').range;
  const range = parseCidr(value);
  if (range !== undefined) return range;
  const cause = parsePrefixError(value, (address) => ipProblem(address) === undefined);
  // Upstream adds this prefix twice.
  const prefix = 'network address parse error during conversion from string: ';
  throw new EvaluationProblem(prefix + prefix + cause);
}

const within = (outer: IpRange, inner: IpRange) =>
  inner.prefixLength >= outer.prefixLength && contains(outer, inner.bytes);

/** What an address is for, by its first bits. */
const ADDRESSES: Readonly<Record<string, (bytes: readonly number[]) => boolean>> = lookupTable({
  isUnspecified: (bytes) => bytes.every((byte) => byte === 0),
  isLoopback: (bytes) => (bytes.length === 4 ? bytes[0] === 127 : ipText(bytes) === '::1'),
  isLinkLocalMulticast: (bytes) =>
    bytes.length === 4
      ? bytes.slice(0, 3).join() === '224,0,0'
      : bytes[0] === 255 && ((bytes[1] ?? 0) & 15) === 2,
  isLinkLocalUnicast: (bytes) =>
    bytes.length === 4
      ? bytes.slice(0, 2).join() === '169,254'
      : bytes[0] === 254 && ((bytes[1] ?? 0) & 192) === 128,
  isGlobalUnicast: (bytes) =>
    !['isUnspecified', 'isLoopback', 'isLinkLocalMulticast', 'isLinkLocalUnicast'].some((name) =>
      ADDRESSES[name]?.(bytes),
    ) && !(bytes.length === 4 ? (bytes[0] ?? 0) >= 224 : bytes[0] === 255),
});

const SEMVER = /^(0|[1-9]\d*)\.(0|[1-9]\d*)\.(0|[1-9]\d*)(?:-([0-9A-Za-z.-]+))?(?:\+[0-9A-Za-z.-]+)?$/;

function semverText(value: Value | undefined, normalized: Value | undefined): string {
  const text = String(value);
  return normalized === true ? text.replace(/^v/, '').replace(/^(\d+)(\.\d+)?$/, '$1$2.0') : text;
}

function semverOf(value: Value | undefined, normalized: Value | undefined): SemverParts | undefined {
  const parts = SEMVER.exec(semverText(value, normalized));
  if (parts === null) return undefined;
  const numbers = [BigInt(parts[1] ?? 0), BigInt(parts[2] ?? 0), BigInt(parts[3] ?? 0)] as const;
  return { numbers, pre: parts[4]?.split('.') ?? [] };
}

function partOrder(a: string, b: string): number {
  const [x, y] = [a, b].map((part) => /^\d+$/.test(part));
  if (x && y) return Number(a) - Number(b);
  return x === y ? (a < b ? -1 : Number(a > b)) : x ? -1 : 1;
}

function semverOrder(a: Value | undefined, b: Value | undefined): number {
  const [one, other] = [has(a ?? null, 'Semver').parts, has(b ?? null, 'Semver').parts];
  const at = one.numbers.findIndex((part, i) => part !== other.numbers[i]);
  if (at >= 0) return (one.numbers[at] as bigint) < (other.numbers[at] as bigint) ? -1 : 1;
  if (one.pre.length === 0 || other.pre.length === 0)
    return Number(other.pre.length > 0) - Number(one.pre.length > 0);
  const differs = one.pre.findIndex((part, i) => partOrder(part, other.pre[i] ?? '') !== 0);
  return differs < 0
    ? one.pre.length - other.pre.length
    : partOrder(one.pre[differs] ?? '', other.pre[differs] ?? '');
}

const masked = (errors: (name: string) => readonly string[]) => (name: string) =>
  errors(name.endsWith('-') && name.length > 1 ? `${name.slice(0, -1)}a` : name);
const valid = (format: string, message: string) => (text: string) =>
  isNamedFormat(format, text) ? [] : [message];

/** What each format has against a text. */
const FORMATS: Readonly<Record<string, (text: string) => readonly string[]>> = lookupTable({
  dns1123Label: names.dns1123LabelErrors,
  dns1123Subdomain: names.dns1123SubdomainErrors,
  dns1035Label: names.dns1035LabelErrors,
  qualifiedName: names.qualifiedNameErrors,
  dns1123LabelPrefix: masked(names.dns1123LabelErrors),
  dns1123SubdomainPrefix: masked(names.dns1123SubdomainErrors),
  dns1035LabelPrefix: masked(names.dns1035LabelErrors),
  labelValue: names.labelValueErrors,
  uri: (text) =>
    urlOf(text) === undefined ? [`parse ${JSON.stringify(text)}: invalid URI for request`] : [],
  uuid: valid('uuid', 'does not match the UUID format'),
  byte: valid('byte', 'invalid base64'),
  date: valid('date', 'invalid date'),
  datetime: valid('datetime', 'invalid datetime'),
});

const sign = (value: Value | undefined) => BigInt(Math.sign(order(value, '0')));

export const kubernetes: Library = {
  signatures: [
    'quantity(string): Quantity',
    'isQuantity(string): bool',
    'Quantity.sign(): int',
    'Quantity.isInteger(): bool',
    'Quantity.asInteger(): int',
    'Quantity.asApproximateFloat(): double',
    ...['add', 'sub'].flatMap((name) => [
      `Quantity.${name}(Quantity): Quantity`,
      `Quantity.${name}(int): Quantity`,
    ]),
    ...['Quantity', 'Semver'].flatMap((type) => [
      `${type}.isGreaterThan(${type}): bool`,
      `${type}.isLessThan(${type}): bool`,
      `${type}.compareTo(${type}): int`,
    ]),
    'url(string): URL',
    'isURL(string): bool',
    ...['getScheme', 'getHost', 'getHostname', 'getPort', 'getEscapedPath'].map(
      (name) => `URL.${name}(): string`,
    ),
    'URL.getQuery(): map<string, list<string>>',
    'ip(string): IP',
    'isIP(string): bool',
    '/ip.isCanonical(string): bool',
    'IP.family(): int',
    ...Object.keys(ADDRESSES).map((name) => `IP.${name}(): bool`),
    'cidr(string): CIDR',
    'isCIDR(string): bool',
    'CIDR.containsIP(string): bool',
    'CIDR.containsIP(IP): bool',
    'CIDR.containsCIDR(string): bool',
    'CIDR.containsCIDR(CIDR): bool',
    'CIDR.ip(): IP',
    'CIDR.prefixLength(): int',
    'CIDR.masked(): CIDR',
    ...Object.keys(FORMATS).map((name) => `/format.${name}(): NamedFormat`),
    '/format.named(string): optional<NamedFormat>',
    'NamedFormat.validate(string): optional<list<string>>',
    'semver(string): Semver',
    'semver(string, bool): Semver',
    'isSemver(string): bool',
    'isSemver(string, bool): bool',
    ...['major', 'minor', 'patch'].map((name) => `Semver.${name}(): int`),
  ],
  functions: {
    quantity: (value) => quantity(quantityOf(value)),
    isQuantity: (value) => quantityError(String(value)) === undefined,
    sign,
    isInteger: (value) => isWhole(quantityOf(value)),
    asInteger: (value) => {
      const given = quantityOf(value);
      if (!isWhole(given)) throw new EvaluationProblem('cannot convert value to integer');
      return scaledValue(given, 0);
    },
    asApproximateFloat: (value) => Number(scaledValue(quantityOf(value), -9)) / 1e9,
    add: (a, b) => quantity(addQuantities(quantityOf(a), quantityOf(b))),
    sub: (a, b) => quantity(subtractQuantities(quantityOf(a), quantityOf(b))),
    'isGreaterThan Quantity': (a, b) => order(a, b) > 0,
    'isLessThan Quantity': (a, b) => order(a, b) < 0,
    'compareTo Quantity': (a, b) => BigInt(Math.sign(order(a, b))),
    'isGreaterThan Semver': (a, b) => semverOrder(a, b) > 0,
    'isLessThan Semver': (a, b) => semverOrder(a, b) < 0,
    'compareTo Semver': (a, b) => BigInt(Math.sign(semverOrder(a, b))),
    url: (value) => {
      const url = urlOf(String(value));
      if (url !== undefined) return { is: 'URL', url };
      throw new EvaluationProblem(
        `URL parse error during conversion from string: parse ${JSON.stringify(value)}: invalid URI for request`,
      );
    },
    isURL: (value) => urlOf(String(value)) !== undefined,
    getScheme: urlPart('scheme'),
    getHost: urlPart('host'),
    getHostname: urlPart('hostname'),
    getPort: urlPart('port'),
    getEscapedPath: urlPart('path'),
    getQuery: (value = null) => queryOf(has(value, 'URL').url),
    'ip string': (value) => ({ is: 'IP', bytes: ipOf(value) }),
    'ip CIDR': (value) => ({ is: 'IP', bytes: cidrOf(value).bytes }),
    isIP: (value) => ipProblem(String(value)) === undefined,
    'ip.isCanonical': (value) => ipText(ipOf(value)) === value,
    family: (value) => (ipOf(value).length === 4 ? 4n : 6n),
    ...Object.fromEntries(
      Object.entries(ADDRESSES).map(([name, is]): [string, CelFunction] => [
        name,
        (value) => is(ipOf(value)),
      ]),
    ),
    cidr: (value) => ({ is: 'CIDR', range: cidrOf(value) }),
    isCIDR: (value) => parseCidr(String(value)) !== undefined,
    containsIP: (range, ip) => contains(cidrOf(range), ipOf(ip)),
    containsCIDR: (outer, inner) => within(cidrOf(outer), cidrOf(inner)),
    prefixLength: (value) => BigInt(cidrOf(value).prefixLength),
    masked: (value) => ({ is: 'CIDR', range: { ...cidrOf(value), bytes: networkOf(cidrOf(value)) } }),
    ...Object.fromEntries(
      Object.keys(FORMATS).map((name): [string, CelFunction] => [
        `format.${name}`,
        () => ({ is: 'NamedFormat', name }),
      ]),
    ),
    'format.named': (name) => ({
      is: 'optional',
      value: String(name) in FORMATS ? { is: 'NamedFormat', name: String(name) } : undefined,
    }),
    validate: (format = null, value) => {
      const errors = FORMATS[has(format, 'NamedFormat').name]?.(String(value)) ?? [];
      return { is: 'optional', value: errors.length === 0 ? undefined : errors };
    },
    semver: (value, normalized) => {
      const parts = semverOf(value, normalized);
      if (parts === undefined) throw new EvaluationProblem(semverError(semverText(value, normalized)));
      return { is: 'Semver', parts };
    },
    isSemver: (value, normalized) => semverOf(value, normalized) !== undefined,
    major: (value = null) => has(value, 'Semver').parts.numbers[0],
    minor: (value = null) => has(value, 'Semver').parts.numbers[1],
    patch: (value = null) => has(value, 'Semver').parts.numbers[2],
  },
};
