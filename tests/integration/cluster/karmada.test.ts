import { describe, expect, test } from 'vitest';
import type { Deployment } from '../../../src/kube/types/workload.ts';
import type { KubeObject } from '../../../src/kube/json/value.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

interface Placed extends KubeObject {
  readonly spec: { readonly clusters?: readonly { readonly name: string; readonly replicas?: number }[] };
}

const DEPLOYMENT = '{ apiVersion: apps/v1, kind: Deployment, name: web }';
const policy = (placement: string, selector = DEPLOYMENT) => `
apiVersion: policy.karmada.io/v1alpha1
kind: PropagationPolicy
metadata: { name: web }
spec:
  resourceSelectors: [${selector}]
  placement: ${placement}
`;
const WEIGHTED = `
    clusterAffinity: { clusterNames: [east, north] }
    replicaScheduling:
      weightPreference:
        staticWeightList:
        - { targetCluster: { clusterNames: [east] }, weight: 2 }
        - { targetCluster: { clusterNames: [north] }, weight: 1 }`;
/** When a cluster is lost, what is there has to leave. */
const TAINTS = `
apiVersion: policy.karmada.io/v1alpha1
kind: ClusterTaintPolicy
metadata: { name: lost }
spec:
  addOnConditions: [{ conditionType: Ready, operator: NotIn, statusValues: ["True"] }]
  removeOnConditions: [{ conditionType: Ready, operator: In, statusValues: ["True"] }]
  taints: [{ key: cluster.karmada.io/not-ready, effect: NoExecute }]
`;

/** A federation whose members are ready, with a Deployment that nobody has sent anywhere yet. */
function begun(replicas: number) {
  const world = terminal('federation');
  world.wait(10);
  world.type(`kubectl create deployment web --image=nginx:1.27 --replicas=${replicas}`);
  /** `east:4 north:2`: what the binding says. */
  const placed = () =>
    (world.get<Placed>('rb web-deployment').spec.clusters ?? [])
      .map(({ name, replicas: own }) => `${name}:${own}`)
      .join(' ');
  const deploymentsIn = (cluster: string) => world.list<Deployment>(`deploy --context ${cluster}`);
  return { ...world, placed, deploymentsIn };
}

describe('Karmada', () => {
  test('divides a Deployment among clusters, collects its status, and makes no Pod itself', () => {
    const { type, wait, apply, get, placed, deploymentsIn } = begun(6);
    expect(apply(policy(WEIGHTED))).toBe('propagationpolicy.policy.karmada.io/web created');
    wait(12);
    expect(placed()).toBe('east:4 north:2');
    expect(['east', 'north'].map((name) => deploymentsIn(name)[0]?.status?.readyReplicas)).toEqual([4, 2]);
    expect(deploymentsIn('west')).toEqual([]);
    expect(get<Deployment>('deploy web').status).toMatchObject({ readyReplicas: 6, observedGeneration: 2 });
    expect(type('kubectl get pods,rs')).toBe('No resources found in default namespace.');
    expect(type('kubectl get works -n karmada-es-north')).toMatch(/web-7b7cc5b9ff +Deployment +True/);

    type('kubectl scale deployment web --replicas=3');
    wait(3);
    expect(placed()).toBe('east:2 north:1');
    // Whoever changes it in a member, or deletes it, does not get far.
    type('kubectl --context east scale deployment web --replicas=7');
    type('kubectl --context north delete deployment web');
    wait(2);
    expect(['east', 'north'].map((name) => deploymentsIn(name)[0]?.spec.replicas)).toEqual([2, 1]);

    type('kubectl delete deployment web');
    wait(5);
    expect(['east', 'north'].flatMap(deploymentsIn)).toEqual([]);
    expect(type('kubectl get rb,works -A')).toBe('No resources found');
  });

  test('moves replicas away from a lost cluster, and cleans up there when it is back', () => {
    const { type, wait, act, apply, placed, events, deploymentsIn } = begun(4);
    apply(TAINTS);
    const spread = 'spreadConstraints: [{ spreadByField: cluster, minGroups: 2, maxGroups: 2 }]';
    const byRoom = 'replicaScheduling: { weightPreference: { dynamicWeight: AvailableReplicas } }';
    apply(policy(`{ ${spread}, ${byRoom} }`));
    wait(10);
    expect(placed()).toBe('east:2 north:2');
    act({ kind: 'fault', fault: { kind: 'stop', part: 'east:kube-apiserver/cp-1' } });
    wait(25);
    // One missed answer is not enough.
    expect(type('kubectl get clusters')).toMatch(/east +v1\.36\.3 +Push +True/);
    expect(placed()).toBe('east:2 north:2');
    wait(25);
    expect(type('kubectl get clusters')).toMatch(/east +v1\.36\.3 +Push +False/);
    expect(placed()).toBe('north:3 west:1');
    expect(events('ResourceBinding')).toContain(
      'EvictWorkloadFromClusterSucceed Evict from cluster east succeed.',
    );
    act({ kind: 'heal-all' });
    wait(70);
    expect(type('kubectl get clusters')).toMatch(/east +v1\.36\.3 +Push +True/);
    expect(placed()).toBe('north:3 west:1');
    expect(deploymentsIn('east')).toEqual([]);
  });

  test('says why an object goes nowhere', () => {
    const { type, wait, apply, get } = begun(2);
    expect(apply(policy('{ spreadConstraints: [{ minGroups: 3, maxGroups: 2 }] }'))).toContain(
      'maxGroups lower than minGroups is not allowed',
    );
    type('kubectl --context north create deployment web --image=nginx:1.26');
    apply(policy('{ clusterAffinity: { clusterNames: [south] } }'));
    wait(2);
    const message = (what: string, wanted: string) =>
      get<Deployment>(what).status?.conditions?.find(({ type: own }) => own === wanted)?.message;
    expect(message('rb web-deployment', 'Scheduled')).toBe(
      '0/3 clusters are available: 3 cluster(s) did not match the placement cluster affinity constraint.',
    );
    apply(policy('{ clusterAffinity: { clusterNames: [north] } }'));
    wait(2);
    expect(message('work -n karmada-es-north web-7b7cc5b9ff', 'Applied')).toContain(
      'resource(kind=Deployment, default/web) already exists in the cluster north',
    );
  });

  test('sends every namespace everywhere, and lets a cluster go with all that it wrote there', () => {
    const { type, wait } = begun(1);
    type('kubectl create namespace shop');
    wait(2);
    expect(type('kubectl --context west get namespace shop')).toContain('Active');
    type('kubectl delete cluster west');
    wait(25);
    expect(type('kubectl get clusters')).not.toContain('west');
    expect(type('kubectl --context west get namespace shop')).toContain('NotFound');
  });
});
