import { describe, expect, it } from 'vitest';
import type { Node, Taint } from '../../../../kube/types/node.ts';
import type { Pod, PodSpec } from '../../../../kube/types/pod.ts';
import type { ControllerRevision, DaemonSet, DaemonSetStatus } from '../../../../kube/types/workload.ts';
import type { Plan } from '../../../client-go/controller.ts';
import { requestsOf, statusOf } from '../testing/plan.ts';
import { viewOf } from '../testing/view.ts';
import { daemonSetController } from './daemonset.ts';

function daemonSet(template: Partial<PodSpec> = {}): DaemonSet {
  const labels = { app: 'agent' };
  return {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: { name: 'agent', namespace: 'default', uid: 'ds-1', generation: 1 },
    spec: {
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [{ name: 'c' }], ...template } },
      updateStrategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 1 } },
    },
  };
}

const node = (name: string, labels = {}, taints: readonly Taint[] = []): Node => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, labels },
  spec: { taints },
});

const pod = (nodeName: string, hash: string, phase = 'Running'): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: {
    name: `on-${nodeName}`,
    namespace: 'default',
    uid: nodeName,
    labels: { app: 'agent', 'controller-revision-hash': hash },
    ownerReferences: [
      { apiVersion: 'apps/v1', kind: 'DaemonSet', name: 'agent', uid: 'ds-1', controller: true },
    ],
  },
  spec: { nodeName, containers: [] },
  status: { phase, conditions: [{ type: 'Ready', status: phase === 'Running' ? 'True' : 'False' }] },
});

const planOf = (
  ds: DaemonSet,
  nodes: readonly Node[],
  pods: readonly Pod[] = [],
  revisions: readonly ControllerRevision[] = [],
) =>
  daemonSetController.reconcile(
    'default/agent',
    viewOf(daemonSetController, { daemonsets: [ds], nodes, controllerrevisions: revisions, pods }),
  );
const made = (plan: Plan) =>
  plan.batches.flatMap(({ actions }) =>
    actions.filter(({ method, path }) => method === 'POST' && path.endsWith('/pods')),
  );
const revisionOf = (plan: Plan) => plan.batches[0]?.actions[0]?.body as ControllerRevision;

describe('the DaemonSet controller', () => {
  it('makes a Pod for each node that fits, bound to it by its name', () => {
    const nodes = [
      node('a', { disk: 'ssd' }),
      node('b'),
      node('c', { disk: 'ssd' }, [{ key: 'db', effect: 'NoSchedule' }]),
      node('d', { disk: 'ssd' }, [{ key: 'node.kubernetes.io/not-ready', effect: 'NoExecute' }]),
    ];
    const pods = made(planOf(daemonSet({ nodeSelector: { disk: 'ssd' } }), nodes)).map(
      ({ body }) => body as Pod,
    );
    const names = pods.map(
      ({ spec }) =>
        spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms[0]
          ?.matchFields,
    );
    expect(names).toEqual(
      ['a', 'd'].map((name) => [{ key: 'metadata.name', operator: 'In', values: [name] }]),
    );
    expect(pods[0]?.spec.tolerations).toHaveLength(6);
  });

  it('replaces Pods of an old template one at a time', () => {
    const nodes = ['a', 'b', 'c'].map((name) => node(name));
    const old = nodes.map(({ metadata }) => pod(metadata.name ?? '', 'old'));
    const plan = planOf(daemonSet(), nodes, old);
    expect(requestsOf(plan).filter((line) => line.startsWith('DELETE'))).toEqual([
      'DELETE pods/default/on-a',
    ]);
    const revision = revisionOf(plan);
    const hash = revision.metadata.labels?.['controller-revision-hash'] ?? '';
    const half = [pod('a', hash, 'Pending'), ...old.slice(1)];
    expect(requestsOf(planOf(daemonSet(), nodes, half, [revision])).join()).not.toContain('DELETE');
    const next = planOf(daemonSet(), nodes, [pod('a', hash), ...old.slice(1)], [revision]);
    expect(requestsOf(next)).toContain('DELETE pods/default/on-b');
  });

  it('takes away what may not stay, and waits longer each time a Pod fails', () => {
    const banned = node('a', {}, [{ key: 'x', effect: 'NoExecute' }]);
    expect(requestsOf(planOf(daemonSet(), [banned], [pod('a', 'h')]))).toContain('DELETE pods/default/on-a');
    const hash = revisionOf(planOf(daemonSet(), [])).metadata.labels?.['controller-revision-hash'] ?? '';
    const stores = { daemonsets: [daemonSet()], nodes: [node('a')], pods: [pod('a', hash, 'Failed')] };
    const view = viewOf(daemonSetController, stores);
    const failed = daemonSetController.reconcile('default/agent', view);
    expect(requestsOf(failed)).toContain('DELETE pods/default/on-a');
    expect(failed.events?.[0]?.reason).toBe('FailedDaemonPod');
    const plan = { ...failed, batches: [] };
    const memory = daemonSetController.begun?.(view.memory, 'default/agent', plan, view.nowUs) ?? view.memory;
    const again = daemonSetController.reconcile('default/agent', { ...view, memory });
    expect(requestsOf(again).join()).not.toContain('DELETE');
    expect(again.requeueAfterInUs).toBe(1_000_000);
  });

  it('counts nodes, not Pods', () => {
    const plan = planOf(daemonSet(), [node('a'), node('b')], [pod('a', 'h')]);
    const put = plan.batches.find(({ when }) => when === 'always')?.actions[0]?.body as DaemonSet;
    expect(put.status).toEqual({
      currentNumberScheduled: 1,
      numberMisscheduled: 0,
      desiredNumberScheduled: 2,
      numberReady: 1,
      observedGeneration: 1,
      numberAvailable: 1,
      numberUnavailable: 1,
    } satisfies DaemonSetStatus);
    expect(statusOf(plan)).toBeUndefined();
  });
});
