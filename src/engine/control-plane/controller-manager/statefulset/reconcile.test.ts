import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../../kube/types/pod.ts';
import type { ControllerRevision, StatefulSet, StatefulSetSpec } from '../../../../kube/types/workload.ts';
import { requestsOf } from '../testing/plan.ts';
import { viewOf } from '../testing/view.ts';
import { ownersOf } from './identity.ts';
import { statefulSetController } from './statefulset.ts';

function statefulSet(spec: Partial<StatefulSetSpec> = {}): StatefulSet {
  const labels = { app: 'db' };
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: 'db', namespace: 'default', uid: 'sts-1', generation: 1 },
    spec: {
      replicas: 3,
      serviceName: 'db',
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [{ name: 'c' }] } },
      updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 0 } },
      podManagementPolicy: 'OrderedReady',
      ...spec,
    },
  };
}

const pod = (ordinal: number, revision: string, ready = true, more: object = {}): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: {
    name: `db-${ordinal}`,
    namespace: 'default',
    uid: `uid-${ordinal}`,
    labels: { app: 'db', 'controller-revision-hash': revision },
    ownerReferences: [
      { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db', uid: 'sts-1', controller: true },
    ],
    ...more,
  },
  spec: { containers: [] },
  status: {
    phase: ready ? 'Running' : 'Pending',
    conditions: [{ type: 'Ready', status: ready ? 'True' : 'False' }],
  },
});

function planOf(set: StatefulSet, pods: readonly Pod[], revisions: readonly ControllerRevision[] = []) {
  const stores = { statefulsets: [set], controllerrevisions: revisions, persistentvolumeclaims: [], pods };
  return statefulSetController.reconcile('default/db', viewOf(statefulSetController, stores));
}

const first = planOf(statefulSet(), []);
const revision = first.batches[0]?.actions[0]?.body as ControllerRevision;
const now = revision.metadata.name ?? '';
const podLines = (plan: ReturnType<typeof planOf>) =>
  requestsOf(plan).filter((line) => line.includes(' pods/'));

describe('the StatefulSet controller', () => {
  it('makes one Pod, and the next only when that is ready', () => {
    expect(podLines(first)).toEqual(['POST pods/default/db-0']);
    expect(podLines(planOf(statefulSet(), [pod(0, now, false)], [revision]))).toEqual([]);
    expect(podLines(planOf(statefulSet(), [pod(0, now)], [revision]))).toEqual(['POST pods/default/db-1']);
  });

  it('makes all at once when it may', () => {
    expect(podLines(planOf(statefulSet({ podManagementPolicy: 'Parallel' }), []))).toEqual([
      'POST pods/default/db-0',
      'POST pods/default/db-1',
      'POST pods/default/db-2',
    ]);
  });

  it('goes down and over to a new template from the highest number, as far as the partition', () => {
    const all = [0, 1, 2].map((i) => pod(i, now));
    expect(podLines(planOf(statefulSet({ replicas: 1 }), all, [revision]))).toEqual([
      'DELETE pods/default/db-2',
    ]);
    const old = [0, 1, 2].map((i) => pod(i, 'db-old'));
    expect(podLines(planOf(statefulSet(), old, [revision]))).toEqual(['DELETE pods/default/db-2']);
    const partition = { updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 2 } } };
    const half = [pod(0, 'db-old'), pod(1, 'db-old'), pod(2, now)];
    expect(podLines(planOf(statefulSet(partition), half, [revision]))).toEqual([]);
    expect(podLines(planOf(statefulSet(), half, [revision]))).toEqual(['DELETE pods/default/db-1']);
  });

  it('makes the claims of a Pod before the Pod', () => {
    const template = {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'data' },
      spec: {},
    };
    const plan = planOf(statefulSet({ volumeClaimTemplates: [template] }), []);
    expect(requestsOf(plan).slice(1, 3)).toEqual([
      'POST persistentvolumeclaims/default/data-db-0',
      'POST pods/default/db-0',
    ]);
    expect(plan.batches.flatMap(({ actions }) => actions)[2]?.body).toMatchObject({
      spec: {
        hostname: 'db-0',
        volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data-db-0' } }],
      },
    });
  });

  it('gives a claim to whom it shall go with', () => {
    const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data-db-2' } };
    const policy = (whenDeleted: string, whenScaled: string, replicas: number) =>
      ownersOf(
        statefulSet({ replicas, persistentVolumeClaimRetentionPolicy: { whenDeleted, whenScaled } }),
        pod(2, now),
        claim,
      )?.map(({ kind }) => kind);
    expect(policy('Retain', 'Retain', 1)).toBeUndefined();
    expect(policy('Delete', 'Retain', 1)).toEqual(['StatefulSet']);
    expect(policy('Delete', 'Delete', 3)).toEqual(['StatefulSet']);
    expect(policy('Delete', 'Delete', 1)).toEqual(['Pod']);
  });
});
