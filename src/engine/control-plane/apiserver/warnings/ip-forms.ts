/** Addresses that are accepted for old times' sake, though not written as they should be. Models apimachinery util/validation ip.go. */
import { goQuote } from '../../../../kube/api/field-error.ts';
import {
  ipText,
  isMappedV4,
  networkOf,
  parseCidr,
  parseIp,
  type IpRange,
} from '../../../../kube/notation/ip-address.ts';

const HAS_LEADING_ZERO = /(^|[.:])0\d+(\.|$)/;

function isOldForm(address: string, bytes: readonly number[]): boolean {
  return isMappedV4(bytes) || (bytes.length === 4 && HAS_LEADING_ZERO.test(address));
}

export function ipWarnings(field: string, value: string | undefined): readonly string[] {
  const bytes = value ? parseIp(value) : undefined;
  if (value === undefined || bytes === undefined) return [];
  const text = ipText(bytes);
  if (isOldForm(value, bytes))
    return [`${field}: non-standard IP address ${goQuote(value)} is invalid: use ${goQuote(text)}`];
  return bytes.length === 4 || text === value
    ? []
    : [`${field}: IPv6 address ${goQuote(value)} should be in RFC 5952 canonical format (${goQuote(text)})`];
}

const rangeText = ({ bytes, prefixLength }: IpRange) => `${ipText(bytes)}/${prefixLength}`;

export function cidrWarnings(field: string, value: string | undefined): readonly string[] {
  const range = parseCidr(value ?? '');
  if (value === undefined || range === undefined) return [];
  const network = { ...range, bytes: networkOf(range) };
  const out: string[] = [];
  if (network.bytes.join() !== range.bytes.join()) {
    const single = { ...range, prefixLength: range.bytes.length * 8 };
    out.push(
      `${field}: CIDR value ${goQuote(value)} is ambiguous in this context (should be ${goQuote(rangeText(network))} or ${goQuote(rangeText(single))}?)`,
    );
  }
  if (isOldForm(value.slice(0, value.indexOf('/')), range.bytes))
    out.push(
      `${field}: non-standard CIDR value ${goQuote(value)} is invalid: use ${goQuote(rangeText(network))}`,
    );
  if (out.length === 0 && range.bytes.length === 16 && rangeText(range) !== value)
    out.push(
      `${field}: IPv6 CIDR value ${goQuote(value)} should be in RFC 5952 canonical format (${goQuote(rangeText(range))})`,
    );
  return out;
}
