/** Zones as people write them: `example.org`, `.:53`, `dns://.`, `10.96.0.0/16`. Models plugin/normalize.go and plugin/pkg/cidr. */
import { lookupTable } from '../../../../../base/lookup.ts';
import { contains, type IpRange, networkOf, parseCidr } from '../../../../../kube/notation/ip-address.ts';
import { fullyQualified, reverseNameOf } from '../../../../../kube/resolver/domain-name.ts';
import { CorefileError } from './token-reader.ts';

export interface ZoneAddress {
  /** Fully qualified; several where a range does not end at a label. */
  readonly zones: readonly string[];
  readonly port: number;
  readonly transport: string;
}

const PORTS: Readonly<Record<string, number>> = lookupTable({
  dns: 53,
  tls: 853,
  quic: 853,
  grpc: 443,
  https: 443,
  https3: 443,
});
const NAME_MAX = 255;
const LABEL_MAX = 63;

/** The reverse zones that hold all addresses of a range and no others. */
function reverseZonesOf(range: IpRange): readonly string[] {
  const isV4 = range.bytes.length === 4;
  const bitsPerLabel = isV4 ? 8 : 4;
  const labels = Math.ceil(range.prefixLength / bitsPerLabel);
  const bits = labels * bitsPerLabel;
  const first = networkOf(range);
  const zones: string[] = [];
  for (let i = 0; i < 2 ** (bits - range.prefixLength); i += 1) {
    const bytes = [...first];
    const last = Math.ceil(bits / 8) - 1;
    if (last >= 0) bytes[last] = (bytes[last] as number) + i * 2 ** ((last + 1) * 8 - bits);
    if (!contains(range, bytes)) break;
    const all = reverseNameOf(bytes).split('.');
    zones.push(all.slice((isV4 ? 4 : 32) - labels).join('.'));
  }
  return zones;
}

/** A key of a server block, or a zone given to a plugin. */
export function readZone(text: string): ZoneAddress {
  const [, transport = 'dns', rest = ''] = /^(?:(dns|tls|quic|grpc|https3?):\/\/)?(.*)$/s.exec(text) ?? [];
  if (rest.endsWith(':')) throw new CorefileError(`expecting data after last colon: ${JSON.stringify(rest)}`);
  const [, host = rest, port] = /^(.*):(\d+)$/s.exec(rest) ?? [];
  if (host.length > NAME_MAX)
    throw new CorefileError(`specified zone is too long: ${host.length} > ${NAME_MAX}`);
  const labels = host.replace(/\.$/, '').split('.');
  if (host !== '.' && host !== '' && labels.some((label) => label === '' || label.length > LABEL_MAX))
    throw new CorefileError(`zone is not a valid domain name: ${host}`);
  const range = parseCidr(host);
  return {
    zones: range ? reverseZonesOf(range) : [fullyQualified(host)],
    port: port === undefined ? (PORTS[transport] as number) : Number(port),
    transport,
  };
}

/** Zones given to a plugin, or those of its server block when none were; lower case. */
export function zonesOf(given: readonly string[], ofBlock: readonly string[]): readonly string[] {
  return (given.length > 0 ? given : ofBlock).flatMap((text) =>
    readZone(text).zones.map((zone) => zone.toLowerCase()),
  );
}
