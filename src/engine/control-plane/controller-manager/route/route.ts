/**
 * The route controller: has the cloud lead to each node's Pods, and tells the node so. In reality it runs in the cloud-controller-manager; here it does nothing
 * where there is no cloud, and a route that is asked for is there at once. Models cloud-provider/controllers/route/route_controller.go.
 */
import { conditionOf } from '../../../../kube/pods/pod-status.ts';
import { timeText } from '../../../../kube/notation/time.ts';
import type { Node } from '../../../../kube/types/node.ts';
import {
  type Action,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Observed,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import type { Change } from '../../../client-go/informer.ts';

export interface RouteMemory {
  readonly hasCloud: boolean;
}

const TYPE = 'NetworkUnavailable';

/** Whether the Pods of a node can be reached, and the node does not say so yet. */
function isUntold({ spec, status }: Node): boolean {
  const condition = conditionOf(status, TYPE);
  const isTold = condition?.status === 'False' && condition.reason === 'RouteCreated';
  return (spec.podCIDRs?.length ?? 0) > 0 && !isTold;
}

function observe(memory: RouteMemory, change: Change): Observed<RouteMemory> {
  if (!memory.hasCloud || change.type === 'synced' || change.type === 'delete') return { memory, keys: [] };
  return { memory, keys: isUntold(change.object as Node) ? [change.key] : [] };
}

function reconcile(key: string, view: View<RouteMemory>): Plan {
  const node = cacheOf<Node>(view, 'nodes').get(key);
  if (node === undefined || !isUntold(node)) return NOTHING_TO_DO;
  const now = timeText(view.nowUs, view.epochSeconds);
  const condition = {
    type: TYPE,
    status: 'False',
    reason: 'RouteCreated',
    message: 'RouteController created a route',
    lastHeartbeatTime: now,
    lastTransitionTime: now,
  };
  const action: Action = {
    method: 'PATCH',
    path: `/api/v1/nodes/${key}/status`,
    contentType: 'application/strategic-merge-patch+json',
    body: { status: { conditions: [condition] } },
    subject: `nodes/${key}`,
  };
  return { batches: [{ actions: [action] }], saw: [`a route to ${node.spec.podCIDRs?.join()}`] };
}

export const routeController: Controller<RouteMemory> = {
  name: 'route',
  workers: 1,
  informers: ['nodes'],
  initial: { hasCloud: false },
  observe,
  reconcile,
};
