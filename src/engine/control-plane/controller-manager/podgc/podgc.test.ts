import { expect, test } from 'vitest';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { after, requestLinesOf, NOW_US, viewOf } from '../testing/view.ts';
import { podGcController as controller } from './podgc.ts';

const SECOND = 1_000_000;

function pod(name: string, nodeName: string, deletionTimestamp?: string): KubeObject {
  const metadata = {
    name,
    namespace: 'default',
    uid: name,
    ...(deletionTimestamp ? { deletionTimestamp } : {}),
  };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata,
    spec: { containers: [], nodeName },
    status: { phase: 'Running' },
  };
}

function node(name: string, taints: readonly object[] = [], ready = 'True'): KubeObject {
  const status = { conditions: [{ type: 'Ready', status: ready }] };
  return { apiVersion: 'v1', kind: 'Node', metadata: { name }, spec: { taints }, status };
}

test('Pods of a node that is gone for 40 s are said to have failed, and deleted at once', () => {
  const stores = {
    nodes: [node('node-2')],
    pods: [pod('a', 'node-1'), pod('b', 'node-2'), pod('c', 'node-1')],
  };
  const view = viewOf(controller, stores);
  const first = controller.reconcile('all', view);
  expect(first.wake).toBeUndefined();
  const later = after(controller, view, 'all', first, NOW_US + 40 * SECOND);
  expect(controller.reconcile('all', later).wake).toEqual(['node node-1']);
  const ask = controller.reconcile('node node-1', later);
  const [action] = ask.batches[0]?.actions ?? [];
  if (action === undefined) throw new Error('it does not ask for the node');
  const gone = controller.proceed?.('node node-1', later, ask.then, [{ action, code: 404, body: null }]);
  expect(gone && requestLinesOf(gone)).toEqual([
    'PATCH pods/default/a',
    'DELETE pods/default/a',
    'PATCH pods/default/c',
    'DELETE pods/default/c',
  ]);
  const back = controller.proceed?.('node node-1', later, ask.then, [
    { action, code: 200, body: node('node-1') },
  ]);
  expect(back?.batches).toEqual([]);
});

test('a Pod that is being deleted goes at once when its node is out of service, or it never had one', () => {
  const time = '2027-01-15T09:00:00Z';
  const out = [{ key: 'node.kubernetes.io/out-of-service', effect: 'NoExecute' }];
  const nodes = [node('node-1', out, 'Unknown'), node('node-2', [], 'Unknown')];
  const pods = [pod('a', 'node-1', time), pod('b', 'node-2', time), pod('c', '', time), pod('d', 'node-1')];
  const view = viewOf(controller, { nodes, pods });
  expect(controller.reconcile('all', view).wake).toEqual(['pod default/a', 'pod default/c']);
});
