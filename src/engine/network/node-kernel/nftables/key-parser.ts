/** Keys of sets and maps, and their parts. Models how nft reads values of a type (src/datatype.c). */
import { ipText, parseIp } from '../../../../kube/notation/ip-address.ts';
import type { LineReader } from './line-reader.ts';
import type { KeyType } from './rules.ts';

const PROTOCOLS: ReadonlySet<string> = new Set(['tcp', 'udp', 'sctp', 'icmp']);

function normalPart(text: string, type: KeyType): string | undefined {
  if (type === 'inet_proto') return PROTOCOLS.has(text) ? text : undefined;
  if (type === 'inet_service')
    return /^\d{1,5}$/u.test(text) && Number(text) <= 65_535 ? String(Number(text)) : undefined;
  const bytes = parseIp(text);
  return bytes?.length === (type === 'ipv4_addr' ? 4 : 16) ? ipText(bytes) : undefined;
}

const REFUSALS: Readonly<Record<KeyType, string>> = {
  ipv4_addr: 'Could not resolve hostname: Name or service not known',
  ipv6_addr: 'Could not resolve hostname: Name or service not known',
  inet_proto: 'Could not resolve protocol name',
  inet_service: 'Could not resolve service: Servname not supported for ai_socktype',
};

/** One value of a type, as the tools list it. */
export function parseKeyPart(reader: LineReader, type: KeyType): string {
  return normalPart(reader.take(), type) ?? reader.refuse(REFUSALS[type], reader.position - 1);
}

/** `10.96.0.1 . tcp . 443` */
export function parseKey(reader: LineReader, types: readonly KeyType[]): string {
  return types
    .map((type, i) => {
      if (i > 0) reader.expect('.');
      return parseKeyPart(reader, type);
    })
    .join(' . ');
}
