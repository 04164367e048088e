import { describe, expect, test } from 'vitest';
import type { KubeObject, OwnerReference } from '../../../../kube/json/value.ts';
import type { Answer, Plan, View } from '../../../client-go/controller.ts';
import { deletableInformers } from '../deletable-resources.ts';
import { after, requestLinesOf, NOW_US, type Stores, viewOf } from '../testing/view.ts';
import { garbageCollector as controller } from './garbage-collector.ts';
import type { Graph } from './graph.ts';

interface Told {
  readonly owners?: readonly OwnerReference[];
  readonly finalizers?: readonly string[];
  readonly deleted?: boolean;
}

function object(apiVersion: string, kind: string, name: string, told: Told = {}): KubeObject {
  return {
    apiVersion,
    kind,
    metadata: {
      name,
      namespace: 'default',
      uid: `uid-${name}`,
      resourceVersion: '7',
      ...(told.owners ? { ownerReferences: told.owners } : {}),
      ...(told.finalizers ? { finalizers: told.finalizers } : {}),
      ...(told.deleted ? { deletionTimestamp: '2027-01-15T09:00:00Z' } : {}),
    },
  };
}

const owner = (
  apiVersion: string,
  kind: string,
  name: string,
  blockOwnerDeletion = true,
): OwnerReference => ({
  apiVersion,
  kind,
  name,
  uid: `uid-${name}`,
  blockOwnerDeletion,
});

const bySet = owner('apps/v1', 'ReplicaSet', 'set');
const set = (told: Told = {}) => object('apps/v1', 'ReplicaSet', 'set', told);
const pod = (name: string, told: Told = { owners: [bySet] }) => object('v1', 'Pod', name, told);

/** Plays a key to its end before a server that holds `live`; every request as a line. */
function play(view: View<Graph>, key: string, live: readonly KubeObject[]): readonly string[] {
  const lines: string[] = [];
  let now = view;
  let plan: Plan = controller.reconcile(key, view);
  for (let round = 0; round < 9; round += 1) {
    now = after(controller, now, key, plan, NOW_US);
    lines.push(...requestLinesOf(plan).filter((line) => line !== ''));
    if (plan.then === undefined) return [...lines, ...(plan.wake ?? []).map((woken) => `wake ${woken}`)];
    const answers = plan.batches.flatMap(({ actions }) =>
      actions.map((action): Answer => {
        const found = live.find(({ metadata }) => action.subject.endsWith(`/${metadata.name}`));
        return {
          action,
          code: found === undefined ? 404 : 200,
          body: found ?? { kind: 'Status', metadata: {} },
        };
      }),
    );
    plan = controller.proceed?.(key, now, plan.then, answers) ?? plan;
  }
  throw new Error('it does not come to an end');
}

const nothing: Stores = Object.fromEntries(deletableInformers.map(({ name }) => [name, []]));

describe('the garbage collector', () => {
  test('finds nothing to do while every owner is there', () => {
    const view = viewOf(controller, { ...nothing, replicasets: [set()], pods: [pod('a')] });
    expect(view.keys).toEqual([]);
  });

  test('deletes what belonged to a deleted object, and asks once for the owner', () => {
    const pods = [pod('a'), pod('b')];
    const before = viewOf(controller, { ...nothing, replicasets: [set()], pods });
    const { memory, keys } = controller.observe(
      before.memory,
      { informer: 'replicasets', type: 'delete', key: 'default/set', object: set() },
      before.caches,
    );
    expect(keys).toEqual(['pods/default/a', 'pods/default/b']);
    const view = { ...viewOf(controller, { ...nothing, pods }), memory };
    expect(play(view, 'pods/default/a', pods)).toEqual(['GET pods/default/a', 'DELETE pods/default/a']);
  });

  test('asks for an owner that it has not seen before it believes that there is none', () => {
    const view = viewOf(controller, { ...nothing, pods: [pod('a')] });
    expect(view.keys).toEqual(['pods/default/a']);
    const asked = ['GET pods/default/a', 'GET replicasets.apps/default/set'];
    expect(play(view, 'pods/default/a', [pod('a'), set()])).toEqual(asked);
    expect(play(view, 'pods/default/a', [pod('a')])).toEqual([...asked, 'DELETE pods/default/a']);
  });

  test('takes only the reference off what has another owner', () => {
    const shared = pod('a', { owners: [bySet, owner('v1', 'ConfigMap', 'other')] });
    const view = viewOf(controller, { ...nothing, pods: [shared] });
    const requests = play(view, 'pods/default/a', [shared, object('v1', 'ConfigMap', 'other')]);
    expect(requests.at(-1)).toBe('PATCH pods/default/a');
  });

  test('in the foreground lets the owner go last', () => {
    const waiting = set({ deleted: true, finalizers: ['foregroundDeletion'] });
    const view = viewOf(controller, { ...nothing, replicasets: [waiting], pods: [pod('a')] });
    const key = 'replicasets.apps/default/set';
    expect(play(view, key, [waiting, pod('a')])).toEqual([`GET ${key}`, 'wake pods/default/a']);
    expect(play(view, 'pods/default/a', [waiting, pod('a')])).toEqual([
      'GET pods/default/a',
      `GET ${key}`,
      'DELETE pods/default/a',
    ]);
    const alone = viewOf(controller, { ...nothing, replicasets: [waiting] });
    expect(play(alone, key, [waiting])).toEqual([`GET ${key}`, `GET ${key}`, `PATCH ${key}`]);
  });

  test('lets dependents go before an owner that is to be deleted without them', () => {
    const leaving = set({ deleted: true, finalizers: ['orphan'] });
    const view = viewOf(controller, { ...nothing, replicasets: [leaving], pods: [pod('a'), pod('b')] });
    expect(play(view, 'replicasets.apps/default/set', [leaving, pod('a'), pod('b')])).toEqual([
      'PATCH pods/default/a, PATCH pods/default/b',
      'GET replicasets.apps/default/set',
      'PATCH replicasets.apps/default/set',
    ]);
  });

  test('never touches what says that an object of an unknown kind owns it', () => {
    const view = viewOf(controller, { ...nothing, pods: [pod('a', { owners: [owner('x/v1', 'X', 'x')] })] });
    expect(play(view, 'pods/default/a', [pod('a', { owners: [owner('x/v1', 'X', 'x')] })])).toEqual([
      'GET pods/default/a',
    ]);
  });
});
