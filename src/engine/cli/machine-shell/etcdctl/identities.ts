/** Lease IDs, and numbers as Go parses them. */

/** Leases begin with the member that granted them and a time: the model counts them from here on. */
const FIRST_LEASE = 0x694d_98a1_0000_0000n;

export const leaseId = (lease: number): bigint => (lease === 0 ? 0n : FIRST_LEASE + BigInt(lease));

/** What the model calls a lease; one that it never granted gets a number that none has. */
export const leaseOf = (id: bigint): number => (id > FIRST_LEASE ? Number(id - FIRST_LEASE) : -Number(id));

/** Member and cluster IDs are decimal in JSON. */
export const decimalId = (hex: string): bigint => BigInt(`0x${hex || '0'}`);

/** Leases are padded. */
export const leaseHex = (lease: number): string => leaseId(lease).toString(16).padStart(16, '0');

/** A number in hexadecimal as Go reads it, or its words for why it is none. */
export function readHex(text: string, kind: 'ParseInt' | 'ParseUint'): bigint | { readonly error: string } {
  if (/^[+-]?[0-9a-f]{1,16}$/i.test(text)) return BigInt(`0x${text.replace(/^[+-]/, '')}`);
  return { error: `strconv.${kind}: parsing ${JSON.stringify(text)}: invalid syntax` };
}

/** The same for a decimal number. */
export function readNumber(text: string): number | { readonly error: string } {
  if (/^[+-]?\d{1,19}$/.test(text)) return Number(text);
  return { error: `strconv.ParseInt: parsing ${JSON.stringify(text)}: invalid syntax` };
}
