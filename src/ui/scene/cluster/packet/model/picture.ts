/** Everything that a packet step draws apart from its motion: the opened nodes and what their kernels hold. */
import { centreOf, type Point } from '../../../../diagram/geometry.ts';
import type { ObjectNow, TraceWindow } from '../../../../trace/trace-window.ts';
import { addressOf } from '../../../../trace/traffic/connection.ts';
import { partFaultOn } from '../../model/part-fault.ts';
import { nodeView } from '../../model/pod-view.ts';
import {
  desiredRulesAt,
  policiesOf,
  type PolicyLine,
  type ServiceRules,
  syncedAtUs,
} from './kernel-tables.ts';
import { type NodePods, podsOn } from './node-pods.ts';
import { isTranslated, type PacketStep } from './packet-step.ts';
import { AT, ENDPOINTS_MAX, podBoxOf, type Row, SLOTS, type Stage, within } from './stage.ts';

export interface ShownRules extends ServiceRules {
  /** The endpoints that have no row. */
  readonly hiddenCount: number;
  /** The endpoints that the Service no longer has. */
  readonly stale: readonly string[];
}

export const rowCountOf = ({ endpoints, hiddenCount }: ShownRules): number =>
  endpoints.length + Math.sign(hiddenCount);

export interface OpenNode extends Row, NodePods {
  readonly podCidr: string;
  readonly mode: string;
  readonly rules: ShownRules | undefined;
  readonly policies: readonly PolicyLine[];
}

export interface PacketPicture extends Stage {
  readonly step: PacketStep;
  readonly rows: readonly OpenNode[];
}

/** kube-proxy syncs at most once a second, and then needs time to write. */
const SYNC_LAG_IN_US = 2_000_000;

/** A step that shows rules being written also plays the sync that is due, unless that node's kube-proxy has fallen behind. */
function writtenAtUs(trace: TraceWindow, { part, service }: PacketStep, node: string, us: number): number {
  const syncedUs = syncedAtUs(trace, node, us);
  if (part !== 'rules' || !service || partFaultOn(trace, us, `kube-proxy/${node}`) !== null) return syncedUs;
  const [written, due] = [syncedUs, Math.max(syncedUs, us - SYNC_LAG_IN_US)].map((atUs) =>
    JSON.stringify(desiredRulesAt(trace, service, atUs)),
  );
  return written === due ? us : syncedUs;
}

/** The rules as kube-proxy last wrote them on a node. The request's own endpoint always has a row. */
function rulesOn(trace: TraceWindow, step: PacketStep, node: string, us: number): ShownRules | undefined {
  const { service, connection } = step;
  const rules = service && desiredRulesAt(trace, service, writtenAtUs(trace, step, node, us));
  if (!service || !rules) return undefined;
  const isOwn = connection?.node === node && isTranslated(connection);
  // conntrack keeps an endpoint that the rules have lost.
  const chosen = isOwn ? [connection.newDestination] : [];
  const all = [...new Set([...chosen, ...rules.endpoints])];
  const endpoints = all.slice(0, all.length > ENDPOINTS_MAX ? ENDPOINTS_MAX - 1 : ENDPOINTS_MAX).sort();
  const current = desiredRulesAt(trace, service, us)?.endpoints ?? [];
  return {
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

function policiesOn(trace: TraceWindow, step: PacketStep, node: string, { shown }: NodePods) {
  const { connection, part, subjects, us } = step;
  if (connection === undefined) {
    const lines = shown
      .filter(({ view }) => part === 'policy' || subjects.includes(view.key))
      .flatMap(({ view }) =>
        (['Ingress', 'Egress'] as const).flatMap((direction) => policiesOf(trace, view.key, direction, us)),
      );
    return [...new Map(lines.map((line) => [`${line.name} ${line.direction}`, line])).values()];
  }
  const { client, server, first } = connection;
  return [
    ...(node === connection.node ? policiesOf(trace, client, 'Egress', first.atUs) : []),
    ...(node === connection.serverNode ? policiesOf(trace, server, 'Ingress', first.atUs) : []),
  ];
}

export function pictureOf(
  trace: TraceWindow,
  step: PacketStep,
  stage: Stage,
  pods: readonly ObjectNow[],
): PacketPicture {
  const { connection, queries, service, subjects } = step;
  const us = connection?.first.dueAtUs ?? step.us;
  const endpoints = (service && desiredRulesAt(trace, service, us)?.endpoints) ?? [];
  const ends = [connection, ...queries].flatMap((one) => (one ? [one.client, one.server] : []));
  const wanted = [...ends, ...subjects, ...endpoints.map(addressOf)];
  const rows = stage.rows.map((row): OpenNode => {
    const { shown, hiddenCount } = podsOn(row.node, pods, wanted);
    // Below the last slot, the client's packet would cover the kernel's tables.
    const isLast = connection !== undefined && shown[SLOTS - 1]?.view.key === connection.client;
    const own = { hiddenCount, shown: isLast ? shown.toReversed() : shown };
    const proxy = trace.viewStateAt(`kube-proxy/${row.node}`, us);
    return {
      ...row,
      ...own,
      podCidr: nodeView(trace.objectAt(`nodes/${row.node}`, us)?.object).podCidr,
      mode: proxy?.rows.find(({ name }) => name === 'mode')?.value ?? '',
      rules: rulesOn(trace, step, row.node, us),
      policies: policiesOn(trace, step, row.node, own),
    };
  });
  return { ...stage, step, rows };
}

/** From a Pod down its veth to the bridge. For a Pod that is not drawn, only a point on the bridge. */
export function vethOf(row: OpenNode, pod: string): readonly [Point, ...Point[]] {
  const slot = row.shown.findIndex(({ view }) => view.key === pod);
  const { x } = centreOf(podBoxOf(slot < 0 ? 1.5 : slot));
  const onBridge = within(row, x, AT.laneY);
  return slot < 0 ? [onBridge] : [within(row, x, AT.podsY + AT.podHeight), onBridge];
}
