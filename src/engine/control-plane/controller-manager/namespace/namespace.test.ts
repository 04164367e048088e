import { describe, expect, test } from 'vitest';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { Answer, Plan } from '../../../client-go/controller.ts';
import { requestLinesOf, NOW_US, viewOf } from '../testing/view.ts';
import { namespaceController as controller } from './namespace.ts';

const SECOND = 1_000_000;
const leaving: KubeObject = {
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name: 'shop', uid: 'u', deletionTimestamp: '2027-01-15T09:00:00Z' },
  spec: { finalizers: ['kubernetes'] },
  status: { phase: 'Terminating' },
};

/** Plays the emptying before a server that still holds `left` at these paths. */
function play(left: Readonly<Record<string, readonly object[]>>, afterInS = 5): readonly Plan[] {
  const view = viewOf(
    controller,
    { namespaces: [leaving], customresourcedefinitions: [], apiservices: [] },
    NOW_US + afterInS * SECOND,
  );
  const plans: Plan[] = [controller.reconcile('shop', view)];
  for (let plan = plans[0]; plan?.then !== undefined; plan = plans.at(-1)) {
    const answers = plan.batches.flatMap(({ actions }) =>
      actions.map((action): Answer => {
        const body = action.path.endsWith('/shop')
          ? leaving
          : { items: left[action.path.split('/').at(-1) ?? ''] ?? [] };
        return { action, code: 200, body };
      }),
    );
    plans.push(controller.proceed?.('shop', view, plan.then, answers) as Plan);
  }
  return plans;
}

const pod = { metadata: { name: 'a' }, spec: { containers: [], terminationGracePeriodSeconds: 30 } };

describe('a namespace that is being deleted', () => {
  test('is looked at five seconds later, when the last objects have come in', () => {
    const change = { informer: 'namespaces', type: 'add', key: 'shop', object: leaving } as const;
    const { caches, memory } = viewOf(controller, { namespaces: [leaving] });
    expect(controller.observe(memory, change, caches).later).toEqual([
      { key: 'shop', afterInUs: 5 * SECOND },
    ]);
  });

  test('loses its Pods first, then all the rest, and is let go', () => {
    const [, pods, content, end] = play({}).map(requestLinesOf);
    expect(pods).toEqual(['GET pods/shop', 'DELETE pods/shop', 'GET pods/shop']);
    expect(content?.slice(0, 2)).toEqual(['DELETE configmaps/shop', 'GET configmaps/shop']);
    expect(content).toContain('DELETE deployments.apps/shop');
    expect(content).not.toContain('DELETE pods/shop');
    expect(end).toEqual(['PUT namespaces/shop', 'PUT namespaces/shop']);
  });

  test('waits for its Pods as long as they may take, and touches nothing else meanwhile', () => {
    const plans = play({ pods: [pod] });
    expect(plans).toHaveLength(3);
    expect(plans[2]).toMatchObject({ requeueAfterInUs: 16 * SECOND });
    const late = play({ pods: [pod] }, 60).at(-1);
    expect(late?.failure).toContain('unexpected items still remain in namespace: shop');
  });

  test('says which finalizer holds it back', () => {
    const held = { metadata: { name: 'keep', finalizers: ['example.com/hold'] } };
    const last = play({ configmaps: [held] }).at(-1);
    expect(last?.requeueAfterInUs).toBe(8 * SECOND);
    const body = last?.batches[0]?.actions[0]?.body as { status: { conditions: { message: string }[] } };
    expect(body.status.conditions.map(({ message }) => message).slice(3)).toEqual([
      'Some resources are remaining: configmaps. has 1 resource instances',
      'Some content in the namespace has finalizers remaining: example.com/hold in 1 resource instances',
    ]);
  });
});
