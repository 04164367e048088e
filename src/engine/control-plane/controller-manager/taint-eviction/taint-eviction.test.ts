import { describe, expect, test } from 'vitest';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { after, cachesOf, requestLinesOf, NOW_US, viewOf } from '../testing/view.ts';
import { secondsToStay, taintEvictionController as controller } from './taint-eviction.ts';

const SECOND = 1_000_000;
const GONE = { key: 'node.kubernetes.io/unreachable', effect: 'NoExecute' };

function node(taints: readonly object[]): KubeObject {
  return { apiVersion: 'v1', kind: 'Node', metadata: { name: 'node-1' }, spec: { taints } };
}

function pod(tolerations: readonly object[]): KubeObject {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web', namespace: 'default', uid: 'u' },
    spec: { containers: [], nodeName: 'node-1', tolerations },
  };
}

const FIVE_MINUTES = { key: GONE.key, operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 300 };

describe('a Pod on a node with a NoExecute taint', () => {
  test('stays as long as all its tolerations allow', () => {
    const other = { key: 'sick', value: 'yes', effect: 'NoExecute' };
    expect(secondsToStay([GONE], [])).toBe(0);
    expect(secondsToStay([GONE], [FIVE_MINUTES])).toBe(300);
    expect(secondsToStay([GONE], [{ operator: 'Exists' }])).toBe(Number.POSITIVE_INFINITY);
    expect(secondsToStay([GONE, other], [FIVE_MINUTES])).toBe(0);
    expect(
      secondsToStay([GONE, other], [FIVE_MINUTES, { key: 'sick', value: 'yes', tolerationSeconds: 9 }]),
    ).toBe(9);
  });

  test('is deleted when its time is over, counted from the first look', () => {
    const view = viewOf(controller, { nodes: [node([GONE])], pods: [pod([FIVE_MINUTES])] });
    expect(view.keys).toEqual(['default/web']);
    const first = controller.reconcile('default/web', view);
    expect(first).toMatchObject({ batches: [], requeueAfterInUs: 300 * SECOND });
    const halfway = after(controller, view, 'default/web', first, NOW_US + 100 * SECOND);
    expect(controller.reconcile('default/web', halfway).requeueAfterInUs).toBe(200 * SECOND);
    const over = { ...halfway, nowUs: NOW_US + 300 * SECOND };
    const last = controller.reconcile('default/web', over);
    expect(last.events?.[0]).toMatchObject({
      reason: 'TaintManagerEviction',
      message: 'Marking for deletion Pod default/web',
    });
    const [action] = last.batches[0]?.actions ?? [];
    if (action === undefined) throw new Error('it does not read the Pod');
    const answers = [{ action, code: 200, body: pod([FIVE_MINUTES]) }];
    const plan = controller.proceed?.('default/web', over, last.then, answers);
    expect(plan && requestLinesOf(plan)).toEqual(['PATCH pods/default/web', 'DELETE pods/default/web']);
    expect(plan?.batches[0]?.actions[0]?.body).toMatchObject({
      status: { conditions: [{ type: 'DisruptionTarget', reason: 'DeletionByTaintManager' }] },
    });
  });

  test('may stay after all when the taint is gone in time', () => {
    const view = viewOf(controller, { nodes: [node([GONE])], pods: [pod([FIVE_MINUTES])] });
    const first = controller.reconcile('default/web', view);
    const healed = {
      ...after(controller, view, 'default/web', first, NOW_US + SECOND),
      caches: cachesOf({ nodes: [node([])], pods: [pod([FIVE_MINUTES])] }),
    };
    const plan = controller.reconcile('default/web', healed);
    expect(plan.events?.[0]?.message).toBe('Cancelling deletion of Pod default/web');
    expect(
      controller.reconcile('default/web', after(controller, healed, 'default/web', plan, NOW_US)).events,
    ).toBeUndefined();
  });
});
