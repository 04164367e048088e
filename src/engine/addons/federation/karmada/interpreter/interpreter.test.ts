import { describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../../../kube/json/value.ts';
import { isHealthy } from './health.ts';
import { isUpToDate, pruned, retained, withManagedMarks } from './manifest.ts';
import { replicasOf, withReplicas } from './replicas.ts';
import { reflectedStatus, withAggregatedStatus } from './status.ts';

const deployment = (more: object = {}): KubeObject => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: {
    name: 'web',
    namespace: 'default',
    uid: 'u',
    generation: 3,
    resourceVersion: '9',
    labels: { app: 'web' },
  },
  spec: {
    replicas: 5,
    template: { spec: { containers: [{ name: 'c', resources: { requests: { cpu: '250m' } } }] } },
  },
  ...more,
});

describe('what Karmada knows of kinds', () => {
  it('reads replicas and what each of them needs, and writes another number', () => {
    expect(replicasOf(deployment())).toEqual({
      replicas: 5,
      replicaRequirements: { resourceRequest: { cpu: '250m' } },
    });
    expect(withReplicas(deployment(), 2)['spec']).toMatchObject({ replicas: 2 });
    const job: KubeObject = {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: {},
      spec: { parallelism: 4, completions: 3 },
    };
    expect(replicasOf(job).replicas).toBe(3);
    expect(replicasOf({ apiVersion: 'v1', kind: 'ConfigMap', metadata: {} })).toEqual({});
  });

  it('sends an object without what its own server wrote, and keeps what the other server filled in', () => {
    const service = (spec: object, metadata: object): KubeObject => ({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'web', ...metadata },
      spec,
    });
    const manifest = withManagedMarks(
      pruned(
        service({ clusterIP: '10.96.0.5', clusterIPs: ['10.96.0.5'] }, { uid: 'u', labels: { a: '1' } }),
      ),
    );
    expect(manifest.metadata).toEqual({
      name: 'web',
      labels: { a: '1' },
      annotations: {
        'resourcetemplate.karmada.io/managed-annotations':
          'resourcetemplate.karmada.io/managed-annotations,resourcetemplate.karmada.io/managed-labels',
        'resourcetemplate.karmada.io/managed-labels': 'a',
      },
    });
    expect(manifest['spec']).toEqual({});
    const observed = service(
      { clusterIP: '10.96.7.7' },
      {
        resourceVersion: '4',
        labels: { a: '0', gone: 'x', theirs: 'y' },
        annotations: { 'resourcetemplate.karmada.io/managed-labels': 'a,gone' },
      },
    );
    expect(retained(manifest, observed)).toMatchObject({
      metadata: { resourceVersion: '4', labels: { a: '1', theirs: 'y' } },
      spec: { clusterIP: '10.96.7.7' },
    });
    expect(isUpToDate(manifest, observed)).toBe(false);
    expect(isUpToDate(manifest, retained(manifest, observed))).toBe(true);
  });

  it('adds up the status of all members, and says that the template was seen when all have', () => {
    const member = (replicas: number, resourceTemplateGeneration: string) =>
      deployment({
        metadata: {
          generation: 2,
          annotations: { 'resourcetemplate.karmada.io/generation': resourceTemplateGeneration },
        },
        status: { observedGeneration: 2, replicas, readyReplicas: replicas, conditions: [] },
      });
    const items = (generation: string) =>
      [2, 3].map((replicas, i) => ({
        clusterName: `member${i}`,
        status: reflectedStatus(member(replicas, i === 0 ? '3' : generation)),
      }));
    expect(items('3')[0]?.status).toEqual({
      generation: 2,
      resourceTemplateGeneration: 3,
      observedGeneration: 2,
      replicas: 2,
      readyReplicas: 2,
    });
    expect(withAggregatedStatus(deployment(), items('3'), '')['status']).toMatchObject({
      observedGeneration: 3,
      replicas: 5,
      readyReplicas: 5,
    });
    const early = withAggregatedStatus(deployment(), items('2'), '');
    expect(early['status']).toEqual({ replicas: 5, readyReplicas: 5 });
  });

  it('tells healthy objects from others', () => {
    const status = { observedGeneration: 3, updatedReplicas: 5, availableReplicas: 4 };
    expect(isHealthy(deployment({ status }))).toBe(false);
    expect(isHealthy(deployment({ status: { ...status, availableReplicas: 5 } }))).toBe(true);
    expect(isHealthy({ apiVersion: 'v1', kind: 'ConfigMap', metadata: {} })).toBeUndefined();
  });
});
