/** The node lifecycle controller: whose kubelet is silent, and what follows for the node and its Pods. Models pkg/controller/nodelifecycle. */
import { readyCondition } from '../../../../kube/api/ready-condition.ts';
import { timeText } from '../../../../kube/notation/time.ts';
import type { Node } from '../../../../kube/types/node.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import {
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Observed,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { type Change, type InformerSet, storeOf } from '../../../client-go/informer.ts';
import { takeToken, tokenWaitInUs } from '../../../client-go/rate-limiter.ts';
import { withPodChange } from '../pods-on-nodes.ts';
import { notReadyBatch, reconcileHealth } from './health.ts';
import { EMPTY_MEMORY, type NodeLifecycleMemory } from './memory.ts';
import { monitor } from './monitor.ts';
import { noExecuteSwap, noScheduleSwap, planSwap, proceedSwap, reachableSwap } from './taints.ts';

/** --node-monitor-period. */
const MONITOR_PERIOD_IN_US = 5_000_000;
const MONITOR = 'monitor';

function isUnready(node: Node | undefined): boolean {
  const ready = readyCondition(node);
  return ready !== undefined && ready.status !== 'True';
}

/** A Pod that was just bound to a node that is not ready is not ready either. Models podUpdated. */
function boundTooLate(change: Extract<Change, { object: unknown }>, caches: InformerSet): boolean {
  const node = (change.object as unknown as Pod).spec.nodeName ?? '';
  if (change.type === 'delete' || node === '') return false;
  if (change.type === 'update' && (change.old as unknown as Pod).spec.nodeName === node) return false;
  return isUnready(storeOf<Node>(caches, 'nodes').get(node));
}

function observe(
  memory: NodeLifecycleMemory,
  change: Change,
  caches: InformerSet,
): Observed<NodeLifecycleMemory> {
  if (change.type === 'synced') return { memory, keys: [] };
  if (change.informer === 'nodes')
    return { memory, keys: change.type === 'delete' ? [] : [`taints ${change.key}`] };
  if (change.informer !== 'pods') return { memory, keys: [] };
  const pods = withPodChange(memory.pods, change);
  const keys = boundTooLate(change, caches) ? [`pod ${change.key}`] : [];
  return { memory: pods === memory.pods ? memory : { ...memory, pods }, keys };
}

/** Gives the next silent node of a zone its taint, as fast as the zone may. Models doNoExecuteTaintingPass with RateLimitedTimedQueue.Try. */
function reconcileZone(name: string, view: View<NodeLifecycleMemory>): Plan {
  const { memory, nowUs } = view;
  const zone = memory.zones.get(name);
  const [first, ...waiting] = zone?.waiting ?? [];
  if (zone === undefined || first === undefined || zone.qps === 0) return NOTHING_TO_DO;
  const waitInUs = tokenWaitInUs(zone.bucket, nowUs);
  if (waitInUs > 0) return { ...NOTHING_TO_DO, requeueAfterInUs: waitInUs };
  const node = cacheOf<Node>(view, 'nodes').get(first);
  // Its new status may not have come back through the informer yet.
  if (node !== undefined && noExecuteSwap(node).add.length === 0)
    return { ...NOTHING_TO_DO, requeueAfterInUs: 100_000 };
  const bucket = takeToken(zone.bucket, nowUs);
  return {
    batches: [],
    saw: [],
    wake: [`evict ${first}`, ...(waiting.length > 0 ? [`zone ${name}`] : [])],
    remember: {
      ...memory,
      zones: memory.zones.with(name, { ...zone, bucket, waiting }),
    } satisfies NodeLifecycleMemory,
  };
}

function reconcilePod(key: string, view: View<NodeLifecycleMemory>): Plan {
  const pod = cacheOf<Pod>(view, 'pods').get(key);
  const node = cacheOf<Node>(view, 'nodes').get(pod?.spec.nodeName ?? '');
  if (!isUnready(node)) return NOTHING_TO_DO;
  return { batches: notReadyBatch(key, pod, timeText(view.nowUs, view.epochSeconds)), saw: [] };
}

/** Keys are a word that says what is to be looked at, and a name. */
function reconcile(key: string, view: View<NodeLifecycleMemory>): Plan {
  if (key === MONITOR) return monitor(view);
  const space = key.indexOf(' ');
  const name = key.slice(space + 1);
  switch (key.slice(0, space)) {
    case 'health':
      return reconcileHealth(name, view);
    case 'zone':
      return reconcileZone(name, view);
    case 'pod':
      return reconcilePod(name, view);
    default:
      return reconcileTaints(key.slice(0, space), name, view);
  }
}

function reconcileTaints(what: string, name: string, view: View<NodeLifecycleMemory>): Plan {
  const node = cacheOf<Node>(view, 'nodes').get(name);
  if (node === undefined) return NOTHING_TO_DO;
  if (what === 'taints') return planSwap(name, noScheduleSwap(node));
  return planSwap(name, what === 'evict' ? noExecuteSwap(node) : reachableSwap(node));
}

export const nodeLifecycleController: Controller<NodeLifecycleMemory> = {
  name: 'node-lifecycle',
  workers: 8,
  informers: ['nodes', 'pods'],
  initial: EMPTY_MEMORY,
  periodic: [{ key: MONITOR, everyInUs: MONITOR_PERIOD_IN_US }],
  observe,
  reconcile,
  proceed: (key, view, then, answers) => proceedSwap(key.slice(key.indexOf(' ') + 1), view, then, answers),
  begun: (memory, _key, plan) => (plan.remember as NodeLifecycleMemory | undefined) ?? memory,
  settled: (memory, key, { mark }, ok) => {
    const name = key.slice('health '.length);
    const left = memory.unmarked.get(name);
    if (!ok || mark === undefined || left === undefined || !key.startsWith('health ')) return memory;
    const rest = left.filter((pod) => pod !== mark);
    return {
      ...memory,
      unmarked: rest.length > 0 ? memory.unmarked.with(name, rest) : memory.unmarked.without(name),
    };
  },
};
