/** hosts: names and addresses that stand in the Corefile itself. Models plugin/hosts/hosts.go. */
import { lookupTable } from '../../../../../base/lookup.ts';
import { parseIp } from '../../../../../kube/notation/ip-address.ts';
import { closestZone, isSameName, reverseNameOf } from '../../../../../kube/resolver/domain-name.ts';
import type { DnsRecord } from '../../../../../kube/resolver/types.ts';
import type { HostsConfig } from '../config.ts';
import { replyTo } from '../reply.ts';
import type { Next, Outcome } from '../run.ts';
import type { DnsRequest } from '../types.ts';

const LENGTHS: Readonly<Record<string, number>> = lookupTable({ A: 4, AAAA: 16 });

/** What the entries say of a name and a type. */
function dataOf({ entries, answersReverse }: HostsConfig, name: string, type: string): readonly string[] {
  if (type === 'PTR')
    return entries.flatMap(({ address, names }) =>
      answersReverse && isSameName(reverseNameOf(parseIp(address) ?? []), name) ? names : [],
    );
  return entries.flatMap(({ address, names }) =>
    parseIp(address)?.length === LENGTHS[type] && names.some((each) => isSameName(each, name))
      ? [address]
      : [],
  );
}

export function serveHosts(config: HostsConfig, request: DnsRequest, next: Next): Outcome {
  const { name = '.', type = '' } = request.message.questions[0] ?? {};
  const data = dataOf(config, name, type);
  const isOurs = type === 'PTR' ? data.length > 0 : closestZone(config.zones, name) !== undefined;
  if (!isOurs) return next(request);
  const exists = data.length > 0 || ['A', 'AAAA'].some((other) => dataOf(config, name, other).length > 0);
  if (!exists)
    return closestZone(config.fallthrough, name) === undefined
      ? { kind: 'failed', rcode: 'SERVFAIL', error: null }
      : next(request);
  const answers = data.map(
    (each): DnsRecord => ({ name, type, ttlInSeconds: config.ttlInSeconds, data: each }),
  );
  return {
    kind: 'written',
    message: replyTo(request.message, 'NOERROR', { isAuthoritative: true, answers }),
  };
}
