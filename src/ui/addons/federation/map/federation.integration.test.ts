import { expect, test } from 'vitest';
import { clusterView, outageFaultsFor, clusterFaultIds } from '../../../pictures/federation/cluster-view.ts';
import { messagesInFlight } from './messages.ts';
import { type Overview, overviewAt } from '../../../pictures/federation/overview.ts';
import { changesOf, replicasIn } from '../../../pictures/federation/changes.ts';
import { memberClusterStatus, placementsOf } from '../../../pictures/federation/placement.ts';
import { tracedFederation } from './testing/traced-federation.ts';
import { karmadaInputsOf, subjectObjectsOf } from '../../../pictures/federation/object-summaries.ts';

const MEMBERS = ['east', 'north', 'west'];
const SHOP = `apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 5
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
---
apiVersion: policy.karmada.io/v1alpha1
kind: PropagationPolicy
metadata: {name: shop}
spec:
  resourceSelectors: [{apiVersion: apps/v1, kind: Deployment, name: shop}]
  placement:
    clusterAffinity: {clusterNames: [east, north]}
    replicaScheduling: {replicaSchedulingType: Divided, replicaDivisionPreference: Weighted}
`;

test('the map from afar tells who gets how much of what, and what is on its way', () => {
  const { trace, world, act, pass } = tracedFederation();
  const files = { 'shop.yaml': SHOP };
  act({ kind: 'kubectl', session: 't1', line: 'kubectl apply -f shop.yaml', files });
  pass(20);
  const now = trace.frontierUs;
  const [spread] = placementsOf(trace, now, 'karmada', MEMBERS);
  expect(spread).toMatchObject({ kind: 'Deployment', name: 'shop', replicas: 5 });
  expect(karmadaInputsOf(trace, now, 'karmada', [])).toMatchObject([
    { kind: 'Deployment', name: 'shop', replicas: 5 },
    { kind: 'PropagationPolicy', name: 'shop', placement: 'divided' },
  ]);
  const copies = ['east', 'west'].map((name) => `${name}:deployments.apps/default/shop`);
  expect(['east', 'west'].map((name) => subjectObjectsOf(trace, now, name, copies).length)).toEqual([1, 0]);
  const shares = MEMBERS.map((name) => spread?.shares[name]);
  expect(shares.map((share) => share?.work)).toEqual(['there', 'there', 'none']);
  const replicas = shares.map((share) => share?.replicas ?? 0);
  expect([replicas.reduce((a, b) => a + b), replicas[2]]).toEqual([5, 0]);
  const running = MEMBERS.map((name) =>
    clusterView(trace, now, world, name).nodes.flatMap(({ pods }) =>
      pods.filter(({ word }) => word === 'Running'),
    ),
  );
  expect(running.map(({ length }) => length)).toEqual(replicas);
  const subject = 'east:deployments.apps/default/shop';
  const sent = trace.hops.find((hop) => hop.verb === 'POST' && hop.subject === subject);
  expect(messagesInFlight(trace, sent?.atUs ?? 0, 'east', 'karmada')).toContainEqual(
    expect.objectContaining({ verb: 'POST', what: 'shop', isInward: true, by: 'cluster' }),
  );
});

test('a whole cluster is cut off, joined again and switched off, and Karmada notices', () => {
  const { trace, world, act, pass } = tracedFederation();
  const cutAtUs = trace.frontierUs;
  const seen = (name: string) => clusterView(trace, trace.frontierUs, world, name);
  const isReady = (name: string) => memberClusterStatus(trace, trace.frontierUs, 'karmada', name)?.isReady;
  act({ kind: 'faults', begin: outageFaultsFor('cut', world, 'north'), heal: [] });
  pass(100);
  expect(seen('north')).toMatchObject({ outage: 'cut', sinceUs: cutAtUs, isUp: true });
  expect([seen('east').outage, isReady('north'), isReady('east')]).toEqual([null, false, true]);
  act({ kind: 'faults', begin: [], heal: clusterFaultIds(trace, trace.frontierUs, world, 'north') });
  act({ kind: 'faults', begin: outageFaultsFor('off', world, 'east'), heal: [] });
  pass(1);
  expect(seen('north').outage).toBeNull();
  expect(seen('east')).toMatchObject({ outage: 'off', isUp: false });
});

const FAILOVER = `---
apiVersion: policy.karmada.io/v1alpha1
kind: ClusterTaintPolicy
metadata: {name: lost}
spec:
  addOnConditions: [{conditionType: Ready, operator: NotIn, statusValues: ["True"]}]
  taints: [{key: cluster.karmada.io/not-ready, effect: NoExecute}]
`;

test('cells leave the template, become Pods, and move to another member after a failure', () => {
  const { trace, world, act, pass } = tracedFederation();
  const look = (...subjects: readonly string[]) =>
    overviewAt(trace, trace.frontierUs, { world, names: ['karmada', ...MEMBERS] }, subjects);
  const motionSince = (before: Overview) => {
    const { phases, assigned, source = 'template', sent } = changesOf(before, look());
    return { phases, trips: assigned.map((member) => `${source} to ${member}`), sent: [...sent.keys()] };
  };
  const empty = look();
  const files = { 'shop.yaml': SHOP.replace('replicas: 5', 'replicas: 2') + FAILOVER };
  act({ kind: 'kubectl', session: 't1', line: 'kubectl apply -f shop.yaml', files });
  pass(20);
  expect(motionSince(empty)).toEqual({
    phases: ['divide', 'send', 'run'],
    trips: ['template to east', 'template to north'],
    sent: ['east', 'north'],
  });
  expect(look('karmada:clustertaintpolicies.policy.karmada.io/lost').inputs).toMatchObject([
    { name: 'shop' },
    { rule: 'Ready ≠ True → NoExecute' },
  ]);

  const running = look();
  act({ kind: 'kubectl', session: 't1', line: 'kubectl --context north delete pods --all', files });
  pass(20);
  expect(motionSince(running)).toEqual({ phases: ['run'], trips: [], sent: [] });

  const healthy = look();
  act({ kind: 'faults', begin: outageFaultsFor('cut', world, 'east'), heal: [] });
  pass(100);
  expect(motionSince(healthy)).toEqual({
    phases: ['probe', 'divide', 'send', 'run'],
    trips: ['east to north'],
    sent: ['north'],
  });
  expect(replicasIn(running.placements, 'north')).toEqual({ former: 1, count: 1 });
  expect(replicasIn(look().placements, 'north')).toEqual({ former: 1, count: 2 });
});
