/** /etc/hosts as resolvers read it before they ask anybody: an address a line, its name, other names. */
import { parseIp } from '../notation/ip-address.ts';
import { isSameName } from './domain-name.ts';
import type { LookupResult } from './types.ts';

interface HostsLine {
  readonly address: string;
  readonly names: readonly string[];
}

function linesOf(text: string): readonly HostsLine[] {
  return text.split('\n').flatMap((line) => {
    const [address = '', ...names] = (line.split('#', 1)[0] as string).trim().split(/\s+/);
    return names.length > 0 && parseIp(address) !== undefined ? [{ address, names }] : [];
  });
}

/** What the file says of the name, in addresses of the wanted lengths (4 and 16 bytes); undefined when it says nothing. */
export function findInHosts(
  text: string,
  name: string,
  lengths: readonly number[],
): LookupResult | undefined {
  const found = linesOf(text).filter(
    ({ address, names }) =>
      names.some((each) => isSameName(each, name)) && lengths.includes(parseIp(address)?.length ?? 0),
  );
  const [first] = found;
  if (first === undefined) return undefined;
  const [canonical = name, ...aliases] = first.names;
  return { addresses: found.map(({ address }) => address), name: canonical, aliases, error: '' };
}

/** The line of an address. */
export function findAddressInHosts(text: string, ip: readonly number[]): LookupResult | undefined {
  const line = linesOf(text).find(({ address }) => parseIp(address)?.join() === ip.join());
  const [name, ...aliases] = line?.names ?? [];
  return line && name !== undefined ? { addresses: [line.address], name, aliases, error: '' } : undefined;
}
