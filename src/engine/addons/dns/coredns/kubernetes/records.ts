/** Makes records of what was found, type by type. Models plugin/backend_lookup.go. */
import { fullyQualified, isSameName, isWithin } from '../../../../../kube/resolver/domain-name.ts';
import type { DnsRecord } from '../../../../../kube/resolver/types.ts';
import type { DnsMessage } from '../../../../wires/dns.ts';
import type { ClusterIndex } from '../cluster-index.ts';
import type { KubernetesConfig } from '../config.ts';
import { addressOfReverse, isNameServer, nameServers, namesOfIp } from './ns-and-reverse.ts';
import { addressOf, findTargets, type Target, type Targets } from './targets.ts';

/** A question to the plugin. `name` as it was sent, `zone` with the case of the question. */
export interface RecordQuery {
  readonly config: KubernetesConfig;
  readonly index: ClusterIndex;
  readonly localIps: readonly string[];
  readonly name: string;
  readonly zone: string;
  /** Asks the whole server for a name outside the zone. */
  readonly lookUp: (name: string, type: string) => DnsMessage;
}

/** `missing`: there is no such name. */
export type RecordLookup =
  | 'missing'
  | {
      readonly answers: readonly DnsRecord[];
      readonly additionals?: readonly DnsRecord[];
      readonly isTruncated?: boolean;
    };

/** Names of the zone's schema, github.com/kubernetes/dns. */
const SCHEMA_VERSION = '1.1.0';
const CHAIN_MAX = 10;
const SHARE = 100;

const recordOf = ({ config }: RecordQuery, name: string, type: string, data: string): DnsRecord => ({
  name,
  type,
  ttlInSeconds: config.ttlInSeconds,
  data,
});

function targetsOf(asked: RecordQuery, type: string): Targets {
  const { config, index, localIps, zone } = asked;
  const name = asked.name.toLowerCase();
  if (isNameServer(name, zone))
    return nameServers(config, index, localIps, zone).filter(({ host }) => addressOf(host)?.type === type);
  return findTargets(config, index, name, zone);
}

/** The records of another name that this one stands for, behind its CNAME; none where it leads nowhere. `chain` holds the names that were followed so far. */
function aliasRecords(
  asked: RecordQuery,
  host: string,
  type: 'A' | 'AAAA',
  chain: readonly string[],
): { readonly answers: readonly DnsRecord[]; readonly isTruncated?: boolean } {
  const target = fullyQualified(host);
  if (isWithin(target, asked.name) || chain.length > CHAIN_MAX || chain.includes(target))
    return { answers: [] };
  const alias = recordOf(asked, asked.name, 'CNAME', target);
  if (!isWithin(target, asked.zone)) {
    // A name elsewhere may mean something to the client even when nothing is found here.
    const { answers, isTruncated } = asked.lookUp(target, type);
    return { answers: [alias, ...answers], isTruncated };
  }
  const rest = addressRecords({ ...asked, name: target }, type, [...chain, target]);
  return rest === 'missing' || rest.answers.length === 0
    ? { answers: [] }
    : { ...rest, answers: [alias, ...rest.answers] };
}

/** A and AAAA records, with the CNAME records that lead to them. */
export function addressRecords(
  asked: RecordQuery,
  type: 'A' | 'AAAA',
  chain: readonly string[] = [],
): RecordLookup {
  const targets = targetsOf(asked, type);
  if (targets === 'missing') return 'missing';
  const answers: DnsRecord[] = [];
  const seen = new Set<string>();
  let isTruncated = false;
  for (const { host } of targets) {
    const address = addressOf(host);
    if (address === undefined) {
      const aliased = aliasRecords(asked, host, type, chain);
      answers.push(...aliased.answers);
      isTruncated ||= aliased.isTruncated ?? false;
    } else if (address.type === type && !seen.has(host)) {
      seen.add(host);
      answers.push(recordOf(asked, asked.name, type, address.data));
    }
  }
  return { answers, isTruncated };
}

/** SRV records, each with its part of a hundred, and the addresses that they point at. */
export function srvRecords(asked: RecordQuery): RecordLookup {
  const found = targetsOf(asked, 'SRV');
  if (found === 'missing') return 'missing';
  const targets = found.filter(({ host }) => addressOf(host) !== undefined);
  const weight = Math.max(1, Math.floor(SHARE / targets.length));
  const answers = new Map<string, DnsRecord>();
  const additionals = new Map<string, DnsRecord>();
  for (const { host, port, owner } of targets) {
    const address = addressOf(host);
    if (port === -1 || address === undefined) continue;
    const data = `0 ${weight} ${port} ${owner}`;
    if (!answers.has(data)) answers.set(data, recordOf(asked, asked.name, 'SRV', data));
    const key = `${owner} ${host}`;
    if (!additionals.has(key)) additionals.set(key, recordOf(asked, owner, address.type, address.data));
  }
  return { answers: [...answers.values()], additionals: [...additionals.values()] };
}

export function cnameRecords(asked: RecordQuery): RecordLookup {
  const targets = targetsOf(asked, 'CNAME');
  if (targets === 'missing') return 'missing';
  const [first] = targets;
  const isName = first !== undefined && addressOf(first.host) === undefined;
  return { answers: isName ? [recordOf(asked, asked.name, 'CNAME', fullyQualified(first.host))] : [] };
}

export function ptrRecords(asked: RecordQuery): RecordLookup {
  const { config, index } = asked;
  const name = asked.name.toLowerCase();
  const ip = addressOfReverse(name);
  if (ip === undefined)
    return findTargets(config, index, name, asked.zone) === 'missing' ? 'missing' : { answers: [] };
  const names = namesOfIp(config, index, ip);
  return names.length === 0
    ? 'missing'
    : { answers: names.map((each) => recordOf(asked, asked.name, 'PTR', each)) };
}

/** The only text of a zone is the version of its schema. */
export function txtRecords(asked: RecordQuery): RecordLookup {
  const name = asked.name.toLowerCase();
  if (isSameName(name, `dns-version.${asked.zone}`))
    return { answers: [recordOf(asked, asked.name, 'TXT', `"${SCHEMA_VERSION}"`)] };
  const targets = findTargets(asked.config, asked.index, name, asked.zone);
  return targets === 'missing' || targets.length === 0 ? 'missing' : { answers: [] };
}

export function nsRecords(asked: RecordQuery): RecordLookup {
  const servers = nameServers(asked.config, asked.index, asked.localIps, asked.zone);
  const owners = [...new Set(servers.map(({ owner }: Target) => owner))];
  return {
    answers: owners.map((owner) => recordOf(asked, asked.name, 'NS', owner)),
    additionals: servers.flatMap(({ host, owner }) => {
      const address = addressOf(host);
      return address === undefined ? [] : [recordOf(asked, owner, address.type, address.data)];
    }),
  };
}
