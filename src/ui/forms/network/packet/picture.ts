/** Everything that a packet step draws apart from its motion: the opened nodes and what their kernels hold. */
import type { Node } from '../../../../kube/types/node.ts';
import { requestEvidence } from '../../parts/requests.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { evidenceAt } from '../../../trace/evidence-at.ts';
import { lastChangeTo, lastWriteOf } from '../rule-sync.ts';
import {
  allOf,
  type Cited,
  type Evidence,
  inferred,
  observed,
  observedAll,
} from '../../../../protocol/evidence.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { addressOf } from '../../../trace/traffic/connection.ts';
import { nodeEntryPointsAt } from '../../../trace/traffic/services.ts';
import { CLIENTS } from '../../../trace/traffic/traffic-log.ts';
import { partFaultOn } from '../../../cluster-model/components/part-fault.ts';
import { nodeView } from '../../../cluster-model/pods/pod-view.ts';
import { type TracedRequest, tracedRequestsIn } from '../outcomes.ts';
import type { Reading } from './declaration.ts';
import {
  desiredRulesAt,
  policiesOf,
  type PolicyLine,
  rulesEvidenceAt,
  type ServicePortKey,
  type ServiceRules,
  slicesAt,
  syncedAtUs,
} from '../kernel-tables.ts';
import { type BridgedPod, deletedPodsOn, podsBeyond, podsOn } from './node-pods.ts';
import { isFromPod, isMode, isTranslated, type PacketStep } from './packet-step.ts';

const NODES_MAX = 3;
const ENDPOINTS_MAX = 4;
/** A step in which no time passes counts the requests of this span. */
const RECENT_IN_US = 2_000_000;

export interface ShownRules extends ServiceRules, Cited {
  /** The endpoints that have no row. */
  readonly hiddenCount: number;
  /** The endpoints that the Service no longer has. */
  readonly stale: readonly string[];
}

/** It cites its Node. */
export interface OpenNode extends Cited {
  readonly node: string;
  readonly address: string;
  readonly isReady: boolean;
  readonly isOff: boolean;
  /** The part that writes its rules or its policies. */
  readonly writer: string;
  readonly isWriterDown: boolean;
  /** The watch event or the list that told the writer about the step's object, and its write. */
  readonly change: HopEvent | undefined;
  readonly write: Evidence | undefined;
  readonly pods: readonly BridgedPod[];
  readonly podCidr: string;
  readonly mode: string;
  readonly rules: ShownRules | undefined;
  readonly policies: readonly PolicyLine[];
}

export interface PacketPicture {
  readonly step: PacketStep;
  readonly rows: readonly OpenNode[];
  /** What an overview of the cluster has no room for. */
  readonly beyond: { readonly nodes: readonly Cited[]; readonly pods: readonly string[] } | undefined;
  /** The stream's requests during the step. */
  readonly requests: readonly TracedRequest[];
}

/** kube-proxy syncs at most once a second, and then needs time to write. */
const SYNC_LAG_IN_US = 2_000_000;

const haveSameRules = (trace: TraceWindow, service: ServicePortKey, us: number, otherUs: number): boolean =>
  JSON.stringify(desiredRulesAt(trace, service, us)) ===
  JSON.stringify(desiredRulesAt(trace, service, otherUs));

/** A step that shows rules being written also plays the sync that is due, unless that node's kube-proxy has fallen behind. */
function writtenAtUs(trace: TraceWindow, { part, service }: PacketStep, node: string, us: number): number {
  const syncedUs = syncedAtUs(trace, node, us);
  if (part !== 'rules' || !service || partFaultOn(trace, us, `kube-proxy/${node}`) !== null) return syncedUs;
  return haveSameRules(trace, service, syncedUs, Math.max(syncedUs, us - SYNC_LAG_IN_US)) ? us : syncedUs;
}

/** The rules as kube-proxy last wrote them on a node. The request's own endpoint always has a row. */
function rulesOn(trace: TraceWindow, step: PacketStep, node: string, us: number): ShownRules | undefined {
  const { service, connection } = step;
  if (!service) return undefined;
  const writtenUs = writtenAtUs(trace, step, node, us);
  const rules = desiredRulesAt(trace, service, writtenUs);
  if (!rules) return undefined;
  const isOwn = connection?.node === node && isTranslated(connection);
  // conntrack keeps an endpoint that the rules have lost.
  const chosen = isOwn ? [connection.newDestination] : [];
  const all = [...new Set([...chosen, ...rules.endpoints])];
  const endpoints = all.slice(0, all.length > ENDPOINTS_MAX ? ENDPOINTS_MAX - 1 : ENDPOINTS_MAX).sort();
  const current = desiredRulesAt(trace, service, us)?.endpoints ?? [];
  return {
    ...rules,
    evidence: rulesEvidenceAt(trace, service.key, writtenUs, lastWriteOf(trace, `kube-proxy/${node}`, us)),
    address:
      isOwn || (connection?.node === node && !connection.client) ? connection.destination : rules.address,
    endpoints,
    hiddenCount: all.length - endpoints.length,
    stale: endpoints.filter((endpoint) => !current.includes(endpoint)),
  };
}

/** By node: the rules before a step that shows them being written. If the step changes none, it shows how they all came about. */
export function rulesBefore(
  trace: TraceWindow,
  { step, rows }: PacketPicture,
  us: number,
): ReadonlyMap<string, ShownRules | undefined> {
  const before = rows.map(({ node }) => [node, rulesOn(trace, step, node, us)] as const);
  const isSame = before.every(([, old], i) => old?.endpoints.join() === rows[i]?.rules?.endpoints.join());
  return new Map(
    isSame ? before.filter(([node]) => partFaultOn(trace, step.us, `kube-proxy/${node}`) !== null) : before,
  );
}

function policiesOn(trace: TraceWindow, step: PacketStep, node: string, pods: readonly BridgedPod[]) {
  const { connection, part, subjects, us } = step;
  if (connection === undefined) {
    const lines = pods
      .filter(({ key }) => part === 'policy' || subjects.includes(key))
      .flatMap(({ key }) =>
        (['Ingress', 'Egress'] as const).flatMap((direction) => policiesOf(trace, key, direction, us)),
      );
    return [...new Map(lines.map((line) => [`${line.name} ${line.direction}`, line])).values()];
  }
  const { client, server, first } = connection;
  return [
    ...(node === connection.node ? policiesOf(trace, client, 'Egress', first.atUs) : []),
    ...(node === connection.serverNode ? policiesOf(trace, server, 'Ingress', first.atUs) : []),
  ];
}

/** The policy that a step shows being written. */
export const policyOf = ({ subjects }: PacketStep, policies: readonly PolicyLine[]): string | undefined =>
  subjects.find((one) => one.startsWith('networkpolicies.')) ?? policies[0]?.key;

/** A write that is due but has not been sent is inferred from the change that calls for it. */
function syncOn(
  trace: TraceWindow,
  step: PacketStep,
  { node, writer, policies }: Pick<OpenNode, 'node' | 'writer' | 'policies'>,
): Pick<OpenNode, 'change' | 'write'> {
  const { part, service, us } = step;
  const write = lastWriteOf(trace, writer, us);
  const changeOf = (keys: readonly string[]) => lastChangeTo(trace, writer, keys, us);
  const written = (change: HopEvent | undefined, isDue: boolean) => ({
    change,
    write: change && isDue ? inferred('next-step', [observed(change)]) : observedAll([write]),
  });
  if (part === 'policy') {
    const change = changeOf([policyOf(step, policies) ?? '']);
    return written(change, (write?.atUs ?? 0) < (change?.atUs ?? 0));
  }
  if (part !== 'rules' || !service) return written(undefined, false);
  // A kube-proxy that has fallen behind, such as one that is cut off, has not received what the step shows.
  if (!haveSameRules(trace, service, writtenAtUs(trace, step, node, us), us))
    return { change: undefined, write: undefined };
  const change = changeOf([service.key, ...slicesAt(trace, service.key, us).map(({ key }) => key)]);
  const isDue = !haveSameRules(trace, service, syncedAtUs(trace, node, us), us);
  return written(change, isDue && (write?.atUs ?? 0) < (change?.atUs ?? 0));
}

/** A request, or a step about certain Pods, opens only their nodes, and a second one for comparison unless a Pod sends it. */
function nodesOf(reading: Reading, step: PacketStep): readonly string[] {
  const { part, nodes, connection, service, subjects } = step;
  const names = reading.topology.machines.map(({ name }) => name);
  const named = subjects.flatMap((key) => /^(?:nodes|kernel|kube-proxy)\/([^~]+)$/.exec(key)?.[1] ?? []);
  const own = new Set([...nodes, ...named].filter((name) => names.includes(name)));
  const isAboutPods = (part === 'network' || part === 'cni') && !service && !reading.has('hide:rules');
  const isLocal = connection ? !isMode(part) : isAboutPods && own.size > 0;
  const count = isLocal ? Math.min(NODES_MAX, Math.max(isFromPod(step) ? 1 : 2, own.size)) : NODES_MAX;
  const shown = [...new Set([...own, ...names])].slice(0, count);
  return names.filter((name) => shown.includes(name));
}

/** A Pod's request has only its own Pods, as they were when it was sent. The client runs, whatever its status says yet. */
function shownOn(
  reading: Reading,
  step: PacketStep,
  node: string,
  wanted: readonly string[],
): readonly BridgedPod[] {
  const { connection, views } = step;
  if (!connection?.client || views.includes('ready'))
    return podsOn({ ...reading, us: step.us }, node, wanted);
  return podsOn({ ...reading, us: connection.first.atUs }, node, wanted)
    .filter(({ rank }) => rank !== undefined)
    .map((pod) =>
      pod.key === connection.client
        ? {
            ...pod,
            state: 'ready',
            address: connection.source,
            evidence:
              pod.address === connection.source
                ? pod.evidence
                : allOf(pod.evidence, requestEvidence(connection)),
          }
        : pod,
    );
}

export function pictureOf(reading: Reading, step: PacketStep): PacketPicture {
  const { trace, sinceUs } = reading;
  const { part, connection, stream, service, subjects } = step;
  const us = connection?.first.dueAtUs ?? step.us;
  const endpoints = (!isFromPod(step) && service && desiredRulesAt(trace, service, us)?.endpoints) || [];
  const ends = [connection, ...stream].flatMap((one) => (one ? [one.client, one.server] : []));
  const wanted = [...ends, ...subjects.filter((key) => key.startsWith('pods/')), ...endpoints.map(addressOf)];
  // A fault that begins or ends at the hold belongs to the next step.
  const faultOn = (id: string) => partFaultOn(trace, step.us - 1, id);
  const names = nodesOf(reading, step);
  const rows = names.map((node): OpenNode => {
    const pods = [...shownOn(reading, step, node, wanted), ...deletedPodsOn(reading, node, step)];
    const object = trace.objectAt(`nodes/${node}`, step.us)?.object;
    const conditions = (object as Node | undefined)?.status?.conditions ?? [];
    const writer = `${part === 'policy' ? 'network-agent' : 'kube-proxy'}/${node}`;
    const policies = policiesOn(trace, step, node, pods);
    return {
      node,
      evidence: evidenceAt(trace, `nodes/${node}`, step.us),
      pods,
      writer,
      ...syncOn(trace, step, { node, writer, policies }),
      address: nodeEntryPointsAt(trace, us).find((one) => one.node === node)?.address ?? '',
      isReady: conditions.some(({ type, status }) => type === 'Ready' && status === 'True'),
      isOff: faultOn(`kernel/${node}`) === 'power-off',
      isWriterDown: faultOn(writer) !== null,
      podCidr: nodeView(object).podCidr,
      mode:
        trace.viewStateAt(`kube-proxy/${node}`, us)?.rows.find(({ name }) => name === 'mode')?.value ?? '',
      rules: rulesOn(trace, step, node, us),
      policies,
    };
  });
  const span = { fromUs: us > sinceUs ? sinceUs : step.us - RECENT_IN_US, toUs: step.us };
  const nodes = reading.topology.machines
    .filter(({ name }) => !names.includes(name))
    .map(({ name }) => ({ evidence: evidenceAt(trace, `nodes/${name}`, step.us) }));
  const isOverview = !connection && (nodes.length === 0 || rows.length === NODES_MAX);
  return {
    step,
    rows,
    beyond: isOverview ? { nodes, pods: podsBeyond(reading, names) } : undefined,
    requests: stream.length > 0 ? tracedRequestsIn(trace, span, (id) => id === CLIENTS) : [],
  };
}

export const rowOf = ({ rows }: PacketPicture, node: string): OpenNode | undefined =>
  rows.find((row) => row.node === node);
