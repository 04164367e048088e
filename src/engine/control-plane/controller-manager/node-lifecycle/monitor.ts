/** The look at all nodes every five seconds. Models monitorNodeHealth and the deciding half of tryUpdateNodeHealth. */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { readyCondition } from '../../../../kube/api/ready-condition.ts';
import { virtualTimeOf } from '../../../../kube/notation/time.ts';
import { NODE_MONITOR_GRACE_IN_US } from '../../../../kube/pods/controller-delays.ts';
import type { Lease, Node } from '../../../../kube/types/node.ts';
import { cacheOf, type Plan, type View } from '../../../client-go/controller.ts';
import type { EventSpec } from '../../../client-go/event-recorder.ts';
import type { NodeHealth, NodeLifecycleMemory, Zone } from './memory.ts';
import { hasTaint, NOT_READY, reachableSwap, UNREACHABLE } from './taints.ts';
import { countsForZone, handleDisruption, newZone, type Tally, zoneOf } from './zones.ts';

/** --node-startup-grace-period. */
const STARTUP_GRACE_IN_US = 60_000_000;

/** The health of a node after this look: any sign of life since the last one counts from now. */
function healthOf(
  node: Node,
  lease: Lease | undefined,
  old: NodeHealth | undefined,
  view: View<unknown>,
): NodeHealth {
  const ready = readyCondition(node);
  const heartbeat = ready === undefined ? '' : (ready.lastHeartbeatTime ?? '');
  const renewTime = lease?.spec?.renewTime ?? '';
  if (old !== undefined && old.heartbeat === heartbeat && old.renewTime >= renewTime) return old;
  // A node that has never said anything is as old as its object.
  const created = virtualTimeOf(node.metadata.creationTimestamp, view.epochSeconds) ?? view.nowUs;
  const isSilent = ready === undefined && renewTime === (old?.renewTime ?? '');
  return { probeUs: isSilent ? created : view.nowUs, heartbeat, renewTime };
}

/** Whether the last sign of life is too long ago. Upstream's ticks come a little later each time, so that the tenth is past the limit. */
export function isOverdue(node: Node, health: NodeHealth | undefined, nowUs: number): boolean {
  if (health === undefined) return false;
  const grace = readyCondition(node) === undefined ? STARTUP_GRACE_IN_US : NODE_MONITOR_GRACE_IN_US;
  return nowUs >= health.probeUs + grace;
}

function nodeEvent(name: string, uid: string, reason: string, what: string): EventSpec {
  return {
    object: { kind: 'Node', name, uid, apiVersion: 'v1' },
    type: 'Normal',
    reason,
    message: `Node ${name} event: ${what}`,
  };
}

/** One look in the making. */
interface Look {
  readonly view: View<NodeLifecycleMemory>;
  readonly wake: string[];
  readonly tallies: Map<string, Tally>;
  readonly waiting: Map<string, string[]>;
}

function lookAt(name: string, node: Node, health: NodeHealth, look: Look): void {
  const { view, wake, tallies } = look;
  const status = readyCondition(node)?.status;
  const isLost = isOverdue(node, health, view.nowUs);
  if ((isLost && status !== 'Unknown') || view.memory.unmarked.has(name)) wake.push(`health ${name}`);
  const ready = isLost ? 'Unknown' : status;
  if (countsForZone(node)) {
    const zone = zoneOf(node);
    const tally = tallies.get(zone) ?? { ready: 0, all: 0 };
    tallies.set(zone, { ready: tally.ready + (ready === 'True' ? 1 : 0), all: tally.all + 1 });
  }
  if (ready !== undefined) lookAtTaints(name, node, ready, look);
}

/** Models processTaintBaseEviction. */
function lookAtTaints(name: string, node: Node, ready: string, { wake, waiting }: Look): void {
  if (ready === 'True') {
    if (reachableSwap(node).remove.length > 0) wake.push(`release ${name}`);
    return;
  }
  const [key, opposite] = ready === 'False' ? [NOT_READY, UNREACHABLE] : [UNREACHABLE, NOT_READY];
  // Pods that already run out of time get no new start: one taint is at once changed for the other.
  if (hasTaint(node, opposite, 'NoExecute')) wake.push(`evict ${name}`);
  else if (!hasTaint(node, key, 'NoExecute')) {
    const zone = zoneOf(node);
    waiting.set(zone, [...(waiting.get(zone) ?? []), name]);
  }
}

export function monitor(view: View<NodeLifecycleMemory>): Plan {
  const { memory, nowUs } = view;
  const leases = cacheOf<Lease>(view, 'leases');
  const nodes = cacheOf<Node>(view, 'nodes');
  const look: Look = { view, wake: [], tallies: new Map(), waiting: new Map() };
  const events: EventSpec[] = [];
  let { known, zones } = memory;
  const found: (readonly [string, NodeHealth])[] = [];
  for (const [name, node] of nodes) {
    if (!known.has(name)) {
      const uid = node.metadata.uid ?? '';
      known = known.with(name, uid);
      events.push(nodeEvent(name, uid, 'RegisteredNode', `Registered Node ${name} in Controller`));
    }
    if (!zones.has(zoneOf(node))) zones = zones.with(zoneOf(node), newZone());
    const now = healthOf(node, leases.get(`kube-node-lease/${name}`), memory.health.get(name), view);
    found.push([name, now]);
    lookAt(name, node, now, look);
  }
  for (const [name, uid] of known) {
    if (nodes.has(name)) continue;
    known = known.without(name);
    events.push(nodeEvent(name, uid, 'RemovingNode', `Removing Node ${name} from Controller`));
  }
  const disruption = handleDisruption(zones, look.tallies, nowUs);
  if (disruption.begins) {
    for (const [name, node] of nodes)
      if (reachableSwap(node).remove.length > 0) look.wake.push(`release ${name}`);
  }
  const health = SortedMap.from(
    disruption.ends ? found.map(([name, h]) => [name, { ...h, probeUs: nowUs }] as const) : found,
  );
  zones = queued(disruption.zones, look);
  return {
    batches: [],
    saw: [],
    ...(events.length > 0 ? { events } : {}),
    ...(look.wake.length > 0 ? { wake: look.wake } : {}),
    remember: { ...memory, known, health, zones } satisfies NodeLifecycleMemory,
  };
}

/** Nodes that are silent and not tainted yet stand in the queue of their zone, which gives one of them after another its taint. */
function queued(zones: SortedMap<Zone>, { waiting, wake }: Look): SortedMap<Zone> {
  let next = zones;
  for (const [name, zone] of zones) {
    const nodes = waiting.get(name) ?? [];
    if (nodes.length === 0 && zone.waiting.length === 0) continue;
    next = next.with(name, { ...zone, waiting: nodes });
    if (nodes.length > 0 && zone.qps > 0) wake.push(`zone ${name}`);
  }
  return next;
}
