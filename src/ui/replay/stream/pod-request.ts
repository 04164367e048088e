/** The first request that a program in a Pod sends: its DNS lookup, and where its connection ends. */
import { type Peer, sidesThatBlock } from '../../../diagnosis/rules/network/policy-verdict.ts';
import { parseIp } from '../../../kube/notation/ip-address.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { fact, type Fact } from '../../../protocol/cited-text.ts';
import {
  allOf,
  type Cited,
  counted,
  type Evidence,
  observed,
  stateOf,
  stored,
} from '../../../protocol/evidence.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { servicePortFor } from '../../forms/network/kernel-tables.ts';
import { cardOfPart } from '../../trace/hop-search.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import {
  addressOf,
  type Connection,
  connectionOf,
  isDnsQuery,
  opensRequest,
} from '../../trace/traffic/connection.ts';
import { dnsAnswerOf } from '../../trace/traffic/dns-answer.ts';
import { followQuery } from '../../trace/traffic/dns-queries.ts';
import { nodeEntryPointsAt } from '../../trace/traffic/services.ts';
import { clusterAt } from '../parts/places.ts';
import { podAt } from './relay.ts';

/** It cites the query, its answer, and the Service that has the name. */
export interface Lookup extends Cited {
  readonly query: HopEvent;
  readonly name: string;
  /** An address or a response code. Empty without a response. */
  readonly answer: Fact<string>;
  readonly isFound: boolean;
  /** The Service that the name stands for, if it does not exist. */
  readonly missing: Readonly<{ name: string; namespace: string }> | undefined;
}

export interface Delivery extends Connection {
  readonly service: KeyedObject | undefined;
  readonly pod: Pod | undefined;
  /** The names of the NetworkPolicies on each side that allows no such connection, if the packet was dropped. */
  readonly policies: readonly Fact<string>[];
  /** The connection's ends, and those policies. */
  readonly evidence: Evidence;
}

/** It has a lookup, a delivery or both. */
export interface PodRequest {
  readonly cluster: Snapshot;
  readonly lookup: Lookup | undefined;
  readonly delivery: Delivery | undefined;
}

/** A resolver tries each search domain, and a loop repeats itself. */
const REQUESTS_MAX = 24;
const SERVICE_NAME = /^([^.]+)\.([^.]+)\.svc\.cluster\.local$/;

/** The trace has only the response code. CoreDNS's state has the first address, and the others that are counted. */
function citeAddresses({ first, answer }: Connection, trace: TraceWindow): Evidence | undefined {
  const { server, reply, records } = followQuery(trace, first, answer?.dueAtUs ?? first.atUs);
  const addresses = records?.filter((record) => parseIp(record) !== undefined) ?? [];
  if (reply === undefined || addresses.length === 0) return undefined;
  const evidence = stateOf(server, reply.atUs);
  return allOf(evidence, counted(addresses.slice(1).map(() => ({ evidence }))));
}

function lookupOf(query: HopEvent, cluster: Snapshot): Lookup {
  const name = query.label.replace(/\.$/, '');
  const connection = connectionOf(cluster.trace, query);
  const answer = dnsAnswerOf(cluster.trace, connection);
  const [, service = '', namespace = ''] = SERVICE_NAME.exec(name) ?? [];
  const isMissing =
    answer === 'NXDOMAIN' &&
    cluster.get(`namespaces/${namespace}`) !== undefined &&
    cluster.get(`services/${namespace}/${service}`) === undefined;
  const key = `services/${namespace}/${service}`;
  const named = cluster.get(key) ? [cluster.evidenceOf(key)] : [];
  const evidence = allOf(observed(query, connection.answer), ...named);
  return {
    query,
    evidence,
    name,
    answer: fact(answer, citeAddresses(connection, cluster.trace) ?? evidence),
    isFound: connection.answer?.verb === 'NOERROR',
    missing: isMissing ? { name: service, namespace } : undefined,
  };
}

function blockingPoliciesOf(connection: Connection, cluster: Snapshot): readonly Fact<string>[] {
  const { first, client, source, server, newDestination } = connection;
  const peerOf = (key: string, address: string): Peer => {
    const object = podAt(cluster.trace, key, cluster.us);
    return { address, pod: object && { key, object } };
  };
  const sides = sidesThatBlock(
    {
      from: peerOf(client, source),
      to: peerOf(server, addressOf(newDestination)),
      protocol: first.verb === 'ping' ? 'ICMP' : 'TCP',
      port: Number(newDestination.split(':')[1] ?? 0),
    },
    cluster.index,
  );
  const policies = new Map(
    sides.flatMap((side) => side.policies.map(({ key, object }) => [key, object] as const)),
  );
  return [...policies].map(([key, policy]) => fact(policy.metadata.name ?? '', stored(key, policy)));
}

function deliveryOf(first: HopEvent, cluster: Snapshot): Delivery {
  const [{ trace }, { atUs }] = [cluster, first];
  const connection = connectionOf(trace, first);
  const { destination, server, outcome } = connection;
  const isNode = nodeEntryPointsAt(trace, atUs).some(({ address }) => address === addressOf(destination));
  const { key = '' } = servicePortFor(trace, destination, isNode, atUs) ?? {};
  const object = cluster.get(key);
  const policies = outcome === 'dropped' ? blockingPoliciesOf(connection, cluster) : [];
  return {
    ...connection,
    service: object && { key, object },
    pod: podAt(trace, server, atUs),
    policies,
    evidence: allOf(observed(first, connection.answer), ...policies.map(({ evidence }) => evidence)),
  };
}

/** `isOwn` tells the program's messages from those of the Pod's other processes. */
export function podRequestOf(
  trace: TraceWindow,
  key: string,
  [fromUs, toUs]: readonly [number, number],
  isOwn: (hop: HopEvent) => boolean = () => true,
): PodRequest | undefined {
  const hops = trace.traffic.hops
    .filter((hop) => hop.atUs >= fromUs && hop.atUs <= toUs && opensRequest(hop))
    .filter(({ from }) => cardOfPart(from) === key)
    .slice(0, REQUESTS_MAX)
    .filter(isOwn);
  const sent = hops.find((hop) => !isDnsQuery(hop));
  const queries = hops.filter(({ verb, id }) => verb === 'A?' && id < (sent?.id ?? Infinity));
  const first = sent ?? queries[0];
  if (first === undefined) return undefined;
  const cluster = clusterAt(trace, first.atUs);
  const lookups = queries.map((query) => lookupOf(query, cluster));
  return {
    cluster,
    // The shortest name is the one that was typed.
    lookup:
      lookups.find(({ isFound }) => isFound) ??
      lookups.find(({ missing }) => missing) ??
      lookups.toSorted((a, b) => a.name.length - b.name.length)[0],
    delivery: sent && deliveryOf(sent, cluster),
  };
}
