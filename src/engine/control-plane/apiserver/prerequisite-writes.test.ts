import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../kube/types/pod.ts';
import type { PodDisruptionBudget, ResourceQuota } from '../../../kube/types/policy.ts';
import type { HttpResponse } from '../../wires/http.ts';
import { BASE, rig as createRig } from './testing/rig.ts';

const PODS = '/api/v1/namespaces/default/pods';
const EVICTION = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: 'a' } };

const pod = (name: string, phase = 'Running'): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'default', uid: name, labels: { app: 'web' } },
  spec: { containers: [{ name: 'c', image: 'x' }], nodeName: 'node-1', terminationGracePeriodSeconds: 30 },
  status: { phase, conditions: [{ type: 'Ready', status: phase === 'Running' ? 'True' : 'False' }] },
});

const budget = (name: string, disruptionsAllowed: number, observedGeneration = 1): PodDisruptionBudget => ({
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name, namespace: 'default', uid: name, generation: 1 },
  spec: { minAvailable: 1, selector: { matchLabels: { app: 'web' } } },
  status: {
    observedGeneration,
    disruptionsAllowed,
    currentHealthy: 1 + disruptionsAllowed,
    desiredHealthy: 1,
    expectedPods: 2,
  },
});

const quota: ResourceQuota = {
  apiVersion: 'v1',
  kind: 'ResourceQuota',
  metadata: { name: 'small', namespace: 'default', uid: 'q' },
  spec: { hard: { pods: '2' } },
  status: { hard: { pods: '2' }, used: { pods: '0' } },
};

function rigWith(
  pods: readonly Pod[],
  budgets: readonly PodDisruptionBudget[],
  quotas: readonly ResourceQuota[] = [],
) {
  return createRig({
    objects: [
      ...BASE,
      ...pods.map((object) => [`/registry/pods/default/${object.metadata.name}`, object] as const),
      ...budgets.map(
        (object) => [`/registry/poddisruptionbudgets/default/${object.metadata.name}`, object] as const,
      ),
      ...quotas.map(
        (object) => [`/registry/resourcequotas/default/${object.metadata.name}`, object] as const,
      ),
    ],
  });
}

const causeOf = ({ body }: HttpResponse) =>
  (body as { details?: { causes?: readonly { message: string }[] } }).details?.causes?.[0]?.message;

describe('an eviction', () => {
  it('spends the budget, marks the Pod, and is refused when nothing is left', () => {
    const rig = rigWith([pod('a'), pod('b')], [budget('web', 1)]);
    expect(rig.ask('POST', `${PODS}/a/eviction`, EVICTION)).toMatchObject({
      code: 201,
      body: { status: 'Success' },
    });
    const evicted = rig.ask('GET', `${PODS}/a`).body as Pod;
    expect(evicted.metadata.deletionGracePeriodSeconds).toBe(30);
    expect(evicted.status?.conditions?.at(-1)).toMatchObject({
      type: 'DisruptionTarget',
      reason: 'EvictionByEvictionAPI',
    });
    const spent = rig.ask('GET', '/apis/policy/v1/namespaces/default/poddisruptionbudgets/web')
      .body as PodDisruptionBudget;
    expect(spent.status?.disruptionsAllowed).toBe(0);
    expect(Object.keys(spent.status?.disruptedPods ?? {})).toEqual(['a']);
    const refused = rig.ask('POST', `${PODS}/b/eviction`, { ...EVICTION, metadata: { name: 'b' } });
    expect(refused).toMatchObject({
      code: 429,
      body: {
        reason: 'TooManyRequests',
        message: "Cannot evict pod as it would violate the pod's disruption budget.",
      },
    });
    expect(causeOf(refused)).toBe('The disruption budget web does not allow evicting pods currently');
  });

  it('asks no budget for what is not running, and waits for one that is not counted yet', () => {
    const rig = rigWith([pod('a', 'Pending'), pod('b')], [budget('web', 0, 0)]);
    expect(rig.ask('POST', `${PODS}/a/eviction`, EVICTION).code).toBe(201);
    const id = rig.send('POST', `${PODS}/b/eviction`, { ...EVICTION, metadata: { name: 'b' } });
    rig.run(1_000_000);
    expect(causeOf(rig.heard(id)[0] as HttpResponse)).toBe(
      'The disruption budget web is still being processed by the server.',
    );
  });

  it('of a Pod with two budgets is beyond the server', () => {
    const rig = rigWith([pod('a')], [budget('one', 1), budget('two', 1)]);
    expect(rig.ask('POST', `${PODS}/a/eviction`, EVICTION).code).toBe(500);
  });
});

describe('a quota', () => {
  it('holds for requests that arrive together', () => {
    const rig = rigWith([], [], [quota]);
    const body = (name: string) => ({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name },
      spec: { containers: [{ name: 'c', image: 'x' }] },
    });
    const ids = ['a', 'b', 'c'].map((name) => rig.send('POST', PODS, body(name)));
    rig.run(2_000_000);
    const answers = ids.map((id) => rig.heard(id)[0] as HttpResponse);
    expect(answers.map(({ code }) => code).sort((a, b) => a - b)).toEqual([201, 201, 403]);
    expect(answers.find(({ code }) => code === 403)?.body).toMatchObject({
      message: expect.stringMatching(
        /^pods "\w" is forbidden: exceeded quota: small, requested: pods=1, used: pods=2, limited: pods=2$/,
      ),
    });
    const { status } = rig.ask('GET', '/api/v1/namespaces/default/resourcequotas/small')
      .body as ResourceQuota;
    expect(status?.used).toEqual({ pods: '2' });
  });
});
