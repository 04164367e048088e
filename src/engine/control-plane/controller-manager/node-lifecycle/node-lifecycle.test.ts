import { describe, expect, test } from 'vitest';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { Plan } from '../../../client-go/controller.ts';
import { after, cachesOf, requestLinesOf, NOW_US, viewOf } from '../testing/view.ts';
import type { NodeLifecycleMemory } from './memory.ts';
import { nodeLifecycleController as controller } from './node-lifecycle.ts';
import { zoneStateOf } from './zones.ts';

const SECOND = 1_000_000;

interface Told {
  readonly ready?: string;
  readonly taints?: readonly { readonly key: string; readonly effect: string }[];
  readonly unschedulable?: boolean;
}

function node(name: string, { ready = 'True', taints, unschedulable }: Told = {}): KubeObject {
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, uid: `uid-${name}`, resourceVersion: '7' },
    spec: { ...(taints ? { taints } : {}), ...(unschedulable ? { unschedulable } : {}) },
    status: {
      conditions: [
        { type: 'MemoryPressure', status: 'False' },
        { type: 'Ready', status: ready, lastHeartbeatTime: '2027-01-15T08:00:00Z' },
      ],
    },
  };
}

function pod(name: string, nodeName: string): KubeObject {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: 'default', uid: name },
    spec: { containers: [], nodeName },
    status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
  };
}

const nodes = [node('node-1'), node('node-2'), node('node-3')];

/** Looks at all nodes now and after so many seconds, in which only the nodes in `alive` have renewed their Leases. */
function silence(seconds: number, all: readonly KubeObject[], alive: readonly string[]) {
  const stores = { nodes: all, leases: [] as KubeObject[], pods: [pod('a', 'node-1'), pod('b', 'node-2')] };
  const before = viewOf(controller, stores);
  const first = controller.reconcile('monitor', before);
  const leases = alive.map(
    (name): KubeObject => ({
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { name, namespace: 'kube-node-lease' },
      spec: { renewTime: '2027-01-15T09:00:40.000000Z' },
    }),
  );
  const later = after(controller, before, 'monitor', first, NOW_US + seconds * SECOND);
  const view = { ...later, caches: cachesOf({ ...stores, leases }) };
  const plan = controller.reconcile('monitor', view);
  return { first, plan, view: after(controller, view, 'monitor', plan, view.nowUs) };
}

describe('the look at all nodes', () => {
  test('registers each node once, and finds nothing while all renew their Leases', () => {
    const { first, plan } = silence(50, nodes, ['node-1', 'node-2', 'node-3']);
    expect(first.events?.map(({ message }) => message)).toEqual(
      nodes.map(({ metadata: { name } }) => `Node ${name} event: Registered Node ${name} in Controller`),
    );
    expect(plan.events).toBeUndefined();
    expect(plan.wake).toBeUndefined();
  });

  test('waits for 50 s before it calls a node silent', () => {
    expect(silence(45, nodes, ['node-2', 'node-3']).plan.wake).toBeUndefined();
    expect(silence(50, nodes, ['node-2', 'node-3']).plan.wake).toEqual(['health node-1', 'zone ']);
  });

  test('evicts nobody when every node is silent: then the fault is on this side', () => {
    const { plan, view } = silence(50, nodes, []);
    expect(plan.wake).toEqual(['health node-1', 'health node-2', 'health node-3']);
    expect(view.memory.zones.get('')).toMatchObject({ state: 'FullDisruption', qps: 0 });
  });

  test('judges a zone by the share of its silent nodes', () => {
    expect(zoneStateOf({ ready: 0, all: 2 })).toBe('FullDisruption');
    expect(zoneStateOf({ ready: 1, all: 3 })).toBe('Normal');
    expect(zoneStateOf({ ready: 2, all: 5 })).toBe('PartialDisruption');
    expect(zoneStateOf({ ready: 3, all: 6 })).toBe('Normal');
  });
});

describe('a silent node', () => {
  test('gets unknown conditions, and its Pods are not ready any more', () => {
    const plan = controller.reconcile('health node-1', silence(50, nodes, ['node-2', 'node-3']).view);
    expect(requestLinesOf(plan)).toEqual(['PUT nodes/node-1', 'PUT pods/default/a']);
    const [status, ready] = plan.batches.map(({ actions }) => actions[0]);
    expect(status?.body).toMatchObject({
      status: {
        conditions: [
          { type: 'MemoryPressure', status: 'Unknown', reason: 'NodeStatusUnknown' },
          { type: 'Ready', status: 'Unknown', message: 'Kubelet stopped posting node status.' },
          { type: 'DiskPressure', status: 'Unknown', reason: 'NodeStatusNeverUpdated' },
          { type: 'PIDPressure', status: 'Unknown' },
        ],
      },
    });
    expect(status?.onSuccess?.message).toBe('Node node-1 status is now: NodeNotReady');
    expect(ready?.body).toMatchObject({ status: { conditions: [{ type: 'Ready', status: 'False' }] } });
    expect(ready?.onSuccess).toMatchObject({ reason: 'NodeNotReady', message: 'Node is not ready' });
  });

  /** The plan for a key, and the patch that follows when the server shows the node as the cache has it. */
  function patches(key: string, object: KubeObject): readonly unknown[] {
    const view = viewOf<NodeLifecycleMemory>(controller, { nodes: [object], pods: [], leases: [] });
    const bodies: unknown[] = [];
    let plan: Plan = controller.reconcile(key, view);
    while (plan.then !== undefined) {
      const [action] = plan.batches[0]?.actions ?? [];
      if (action === undefined) break;
      const answers = [{ action, code: 200, body: object }];
      plan = controller.proceed?.(key, view, plan.then, answers) ?? plan;
      bodies.push(
        ...plan.batches.flatMap(({ actions }) =>
          actions.map(({ method, body }) => (method === 'PATCH' ? body : method)),
        ),
      );
    }
    return bodies;
  }

  const timeAdded = '2027-01-15T09:00:00Z';
  const unreachable = 'node.kubernetes.io/unreachable';

  test('keeps new Pods away by a taint, and a node that is back loses it', () => {
    expect(patches('taints node-1', node('node-1', { ready: 'Unknown' }))).toEqual([
      {
        metadata: { resourceVersion: '7' },
        spec: { taints: [{ key: unreachable, effect: 'NoSchedule', timeAdded }] },
      },
    ]);
    const back = node('node-1', { taints: [{ key: unreachable, effect: 'NoSchedule' }] });
    expect(patches('taints node-1', back)).toEqual([
      { metadata: { resourceVersion: '7' }, spec: { taints: null } },
    ]);
    expect(patches('taints node-1', node('node-1'))).toEqual([]);
  });

  test('that is only not ready changes one NoExecute taint for the other, in two steps', () => {
    const swapped = node('node-1', { ready: 'False', taints: [{ key: unreachable, effect: 'NoExecute' }] });
    expect(patches('evict node-1', swapped)).toMatchObject([
      {
        spec: {
          taints: [{ key: unreachable }, { key: 'node.kubernetes.io/not-ready', effect: 'NoExecute' }],
        },
      },
      'GET',
      { spec: { taints: null } },
    ]);
  });

  test('loses its Pods one node in ten seconds', () => {
    const silent = ['node-1', 'node-2'].map((name) => node(name, { ready: 'Unknown' }));
    const { view } = silence(5, [...silent, node('node-3')], ['node-3']);
    const first = controller.reconcile('zone ', view);
    expect(first.wake).toEqual(['evict node-1', 'zone ']);
    const next = controller.reconcile('zone ', after(controller, view, 'zone ', first, view.nowUs));
    expect(next).toMatchObject({ batches: [], requeueAfterInUs: 10 * SECOND });
  });
});
