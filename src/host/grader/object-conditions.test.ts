import { describe, expect, test } from 'vitest';
import type { KubeObject } from '../../kube/json/value.ts';
import { describeObservation } from '../../labs/observations/describe.ts';
import { labOf } from '../../labs/testing/lab-of.ts';
import type { ObjectCondition } from '../../protocol/lab.ts';
import { type Objects, testObjects } from './object-conditions.ts';

type Cluster = Readonly<Record<string, { readonly metadata?: object; readonly [field: string]: unknown }>>;

function objectsOf(cluster: Cluster): Objects {
  return new Map(
    Object.entries(cluster).map(([key, object]) => {
      const [name, namespace] = key.split('/').slice(1).toReversed();
      return [key, { ...object, metadata: { name, namespace, ...object.metadata } } as KubeObject];
    }),
  );
}

/** Tests a condition that is written as in a lab file. */
function observe(condition: string, now: Cluster, atStart: Cluster = {}): string {
  const { checks } = labOf(`checks:\n  it: { expect: { ${condition} } }\nsolutions: [ls]`);
  const parsed = checks[0]?.conditions[0] as ObjectCondition;
  const result = { id: 'it', ...testObjects(parsed, objectsOf(now), () => objectsOf(atStart)) };
  return `${result.passed ? 'pass' : 'fail'}: ${describeObservation(result, 'en').replaceAll('`', '')}`;
}

const pod = (labels: object, nodeName: string, ...images: readonly string[]) => ({
  metadata: { labels },
  spec: { nodeName, containers: images.map((image) => ({ name: image.split(':')[0], image })) },
});
const DELETED = { deletionTimestamp: '2027-01-15T08:00:00Z' };
const CLUSTER: Cluster = {
  'pods/shop/web-1': pod({ app: 'web', tier: 'front' }, 'node-1', 'nginx:1.27', 'envoy:1'),
  'pods/shop/web-2': pod({ app: 'web' }, 'node-2', 'nginx:1.26'),
  'pods/shop/old': { metadata: DELETED },
  'pods/other/web-1': pod({ app: 'web' }, 'node-1', 'nginx:1.27'),
  'namespaces/stuck': { metadata: DELETED },
};
const [ONE, ALL] = ['object: pods/shop/web-1', 'object: pods/shop/*'];
const IMAGE = "'spec.containers[*].image'";

describe('selecting and counting', () => {
  test.each([
    [ONE, 'pass: pods/web-1 exists'],
    ['object: pods/shop/web', 'fail: pods/web does not exist'],
    ['object: pods/shop/web, count: 0', 'pass: pods/web does not exist'],
    [`${ONE}, count: 0`, 'fail: pods/web-1 exists'],
    [`${ALL}, count: 2`, 'pass: Found 2 matching pods'],
    [`${ALL}, count: 1`, 'fail: Found 2 matching pods'],
    [`${ALL}, count: '>= 3'`, 'fail: Found 2 matching pods'],
    ["object: pods/*/web-*, count: '>= 3'", 'pass: Found 3 matching pods'],
    [`${ALL}, labels: { app: web, tier: front }`, 'pass: Found 1 matching pods'],
    [`${ALL}, labels: { app: web, tier: back }`, 'fail: Found 0 matching pods'],
    [`${ONE}, labels: { app: db }`, 'fail: Found 0 matching pods'],
    [`${ALL}, where: { ${IMAGE}: 'envoy:*', spec.nodeName: node-1 }`, 'pass: Found 1 matching pods'],
    [`${ALL}, where: { ${IMAGE}: 'envoy:*', spec.nodeName: node-2 }`, 'fail: Found 0 matching pods'],
    [`${ALL}, where: { spec.priority: '*' }`, 'fail: Found 0 matching pods'],
    ['object: pods/shop/old', 'fail: pods/old does not exist'],
    ['object: pods/shop/old, terminating: true', 'pass: pods/old exists'],
    [`${ALL}, terminating: true, count: 2`, 'fail: Found 3 matching pods'],
    // Only Pods are left out while they terminate.
    ['object: namespaces/stuck, count: 0', 'fail: namespaces/stuck exists'],
  ])('%s → %s', (condition, expected) => {
    expect(observe(condition, CLUSTER)).toBe(expected);
  });
});

describe('has and lacks', () => {
  const BOTH_IMAGES = 'pods/web-1: spec.containers.image is nginx:1.27, envoy:1';

  test.each([
    [`${ONE}, has: { ${IMAGE}: 'envoy:*' }`, `pass: ${BOTH_IMAGES}`],
    [`${ONE}, has: { ${IMAGE}: 'redis:*' }`, `fail: ${BOTH_IMAGES}`],
    [`${ONE}, lacks: { ${IMAGE}: 'redis:*' }`, `pass: ${BOTH_IMAGES}`],
    [`${ONE}, lacks: { ${IMAGE}: 'envoy:*' }`, `fail: ${BOTH_IMAGES}`],
    [`${ONE}, has: { spec.priority: '*' }`, 'fail: pods/web-1: spec.priority is not set'],
    [`${ONE}, lacks: { spec.priority: '*' }`, 'pass: pods/web-1: spec.priority is not set'],
    [`${ONE}, has: { spec.nodeName: node-1, ${IMAGE}: redis }`, `fail: ${BOTH_IMAGES}`],
    [`${ONE}, has: { spec.nodeName: node-1 }, lacks: { ${IMAGE}: 'envoy:1' }`, `fail: ${BOTH_IMAGES}`],
    [`${ALL}, has: { ${IMAGE}: 'nginx:*' }`, 'pass: pods/web-2: spec.containers.image is nginx:1.26'],
    [`${ALL}, has: { ${IMAGE}: 'nginx:1.27' }`, 'fail: pods/web-2: spec.containers.image is nginx:1.26'],
    [`${ALL}, has: { ${IMAGE}: 'nginx:1.26' }`, `fail: ${BOTH_IMAGES}`],
    [`${ALL}, count: 3, has: { ${IMAGE}: 'nginx:*' }`, 'fail: Found 2 matching pods'],
    // The filter would give the answer away.
    [
      `${ONE}, has: { 'spec.containers[?(@.name=="secret")].image': '*' }`,
      'fail: pods/web-1: spec.containers.image is not set',
    ],
  ])('%s → %s', (condition, expected) => {
    expect(observe(condition, CLUSTER)).toBe(expected);
  });
});

describe('unchanged', () => {
  const QUOTA = 'resourcequotas/shop/quota';
  const quota = (uid: string, hard: object) => ({ [QUOTA]: { metadata: { uid }, spec: { hard } } });
  const START = quota('a', { cpu: '1', pods: '4' });

  test.each([
    ['the same object', START, 'pass: resourcequotas/quota is unchanged'],
    ['reordered fields', quota('a', { pods: '4', cpu: '1' }), 'pass: resourcequotas/quota is unchanged'],
    ['a new value', quota('a', { cpu: '1', pods: '9' }), 'fail: resourcequotas/quota: spec has changed'],
    ['a removed field', quota('a', { cpu: '1' }), 'fail: resourcequotas/quota: spec has changed'],
    ['a copy', quota('b', { cpu: '1', pods: '4' }), 'fail: resourcequotas/quota is not the original object'],
    ['a deleted object', {}, 'fail: resourcequotas/quota does not exist'],
  ])('%s', (_name, now, expected) => {
    expect(observe(`object: ${QUOTA}, unchanged: [metadata.uid, spec]`, now, START)).toBe(expected);
  });

  test('an object that did not exist at the start fails, even on a path that is not set', () => {
    expect(observe(`object: ${QUOTA}, unchanged: [status]`, START, {})).toBe(
      'fail: resourcequotas/quota is not the original object',
    );
  });
});

describe('ready', () => {
  const readinessOf = (object: Cluster[string]) =>
    observe('object: things/shop/web, ready: true', { 'things/shop/web': object });
  const UNFINISHED = 'fail: The rollout of things/web is not complete';

  describe.each(['Deployment', 'StatefulSet'])('a %s', (kind) => {
    const DONE = { observedGeneration: 2, replicas: 3, updatedReplicas: 3, readyReplicas: 3 };

    test.each([
      ['that is rolled out', 3, {}, 'pass: 3 of 3 replicas ready'],
      ['with an unready replica', 3, { readyReplicas: 2 }, 'fail: 2 of 3 replicas ready'],
      ['without ready replicas', 3, { readyReplicas: undefined }, 'fail: 0 of 3 replicas ready'],
      ['with replicas of the old template', 3, { updatedReplicas: 2 }, UNFINISHED],
      ['with a surplus replica', 3, { replicas: 4 }, UNFINISHED],
      ['whose controller has not seen the change', 3, { observedGeneration: 1 }, UNFINISHED],
      [
        'scaled to zero',
        0,
        { replicas: 0, updatedReplicas: 0, readyReplicas: 0 },
        'fail: 0 of 0 replicas ready',
      ],
    ])('%s', (_name, replicas, status, expected) => {
      const metadata = { generation: 2 };
      expect(readinessOf({ kind, metadata, spec: { replicas }, status: { ...DONE, ...status } })).toBe(
        expected,
      );
    });
  });

  test.each([
    [2, 'pass: 2 of 2 replicas ready'],
    [1, 'fail: 1 of 2 replicas ready'],
  ])('a ReplicaSet, which has no rollout, with %i ready', (readyReplicas, expected) => {
    const status = { replicas: 2, readyReplicas };
    expect(readinessOf({ kind: 'ReplicaSet', spec: { replicas: 2 }, status })).toBe(expected);
  });

  test.each([
    [{}, 'pass: 2 of 2 replicas ready'],
    [{ numberReady: 1 }, 'fail: 1 of 2 replicas ready'],
    [{ desiredNumberScheduled: 3 }, 'fail: 2 of 3 replicas ready'],
    [{ updatedNumberScheduled: 1 }, UNFINISHED],
    [{ currentNumberScheduled: 3 }, UNFINISHED],
  ])('a DaemonSet with %j', (status, expected) => {
    const done = {
      desiredNumberScheduled: 2,
      numberReady: 2,
      updatedNumberScheduled: 2,
      currentNumberScheduled: 2,
    };
    expect(readinessOf({ kind: 'DaemonSet', status: { ...done, ...status } })).toBe(expected);
  });

  const withConditions = (statuses: Readonly<Record<string, string>>) =>
    readinessOf({
      status: { conditions: Object.entries(statuses).map(([type, status]) => ({ type, status })) },
    });

  test.each(['Ready', 'Complete', 'Established', 'Programmed', 'Available'])('the condition %s', (type) => {
    expect(['True', 'False', 'Unknown'].map((status) => withConditions({ [type]: status }))).toEqual([
      'pass: things/web is ready',
      'fail: things/web is not ready',
      'fail: things/web is not ready',
    ]);
  });

  test('no other condition counts, and Ready comes before Available', () => {
    expect(withConditions({ Failed: 'True' })).toBe('fail: things/web is not ready');
    expect(withConditions({ Available: 'True', Ready: 'False' })).toBe('fail: things/web is not ready');
  });
});

describe('endpoints', () => {
  const slice = (service: string, readiness: Readonly<Record<string, boolean>>) => ({
    metadata: { labels: { 'kubernetes.io/service-name': service } },
    endpoints: Object.entries(readiness).map(([ip, ready]) => ({ addresses: [ip], conditions: { ready } })),
  });
  const SLICES = 'endpointslices.discovery.k8s.io';
  const cluster = {
    'services/shop/web': {},
    'services/shop/unused': {},
    [`${SLICES}/shop/web-a`]: slice('web', { '10.0.0.1': true, '10.0.0.2': false }),
    [`${SLICES}/shop/web-b`]: slice('web', { '10.0.0.1': true, '10.0.0.3': true }),
    [`${SLICES}/shop/web-admin-a`]: slice('web-admin', { '10.0.0.4': true }),
    [`${SLICES}/shop-test/web-a`]: slice('web', { '10.0.0.5': true }),
  };

  test.each([
    ['web', '2', 'pass: 2 ready endpoints'],
    ['web', "'>= 3'", 'fail: 2 ready endpoints'],
    ['web', '0', 'fail: 2 ready endpoints'],
    ['unused', '0', 'pass: 0 ready endpoints'],
    ['unused', "'>= 1'", 'fail: 0 ready endpoints'],
  ])("counts each of the Service's own ready addresses once: %s, %s", (name, pattern, expected) => {
    expect(observe(`object: services/shop/${name}, endpoints: ${pattern}`, cluster)).toBe(expected);
  });
});
