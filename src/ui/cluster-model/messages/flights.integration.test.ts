import { expect, test } from 'vitest';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { type Flight, FlightPlan } from './flights.ts';
import { topologyOf } from '../components/topology.ts';

const SECOND_IN_US = 1_000_000;
const SAMPLE_IN_US = 100_000;

function openCluster() {
  const harness = openStoryHarness();
  const { trace } = harness;
  const newPlan = (playedToUs = 0) =>
    new FlightPlan(trace, topologyOf(harness.roster, []).cardOf, () => playedToUs);
  const plan = newPlan();
  /** Every flight of the next seconds. */
  const watch = (seconds: number, line?: string): readonly Flight[] => {
    const fromUs = trace.frontierUs;
    if (line !== undefined) harness.act({ kind: 'kubectl', session: 't1', line });
    harness.runTo(fromUs + seconds * SECOND_IN_US);
    const instants = Array.from(
      { length: (seconds * SECOND_IN_US) / SAMPLE_IN_US },
      (_, i) => fromUs + i * SAMPLE_IN_US,
    );
    return [...new Set(instants.flatMap((us) => plan.at(us)))];
  };
  return { plan, newPlan, watch };
}

const describe = ({ objectKind, cargo, from, to }: Flight): string =>
  `${objectKind} ${cargo.kind}: ${from} > ${to}`.replace(/machine\/node-\d/, 'node');

test('what a chapter has played does not move again, unless the playhead goes back', () => {
  const { newPlan, watch } = openCluster();
  const [first] = watch(2, 'kubectl create deployment shop --image=nginx');
  const playedToUs = (first?.atUs ?? 0) + SECOND_IN_US;
  expect(newPlan().at(playedToUs)).not.toEqual([]);
  expect(newPlan(playedToUs).at(playedToUs)).toEqual([]);
  expect(newPlan(playedToUs).at(playedToUs - 1)).not.toEqual([]);
});

test('a Deployment travels to its node one step after another, and a deletion follows', () => {
  const { watch } = openCluster();
  const flights = watch(12, 'kubectl create deployment shop --image=nginx');
  expect(flights.map(describe)).toEqual([
    'Deployment record: kubectl > etcd',
    'Deployment record: etcd > kube-controller-manager',
    'ReplicaSet record: kube-controller-manager > etcd',
    'Pod record: kube-controller-manager > etcd',
    'Pod record: etcd > kube-scheduler',
    'Pod binding: kube-scheduler > etcd',
    'Pod record: etcd > node',
    'Pod status: node > etcd',
  ]);
  const pod = flights.filter(({ objectKind }) => objectKind === 'Pod');
  for (const [i, flight] of pod.slice(1).entries())
    expect(flight.startUs).toBeGreaterThanOrEqual(pod[i]?.endUs ?? 0);
  expect(watch(8, 'kubectl scale deployment shop --replicas=0').map(describe)).toEqual([
    'Deployment record: kubectl > etcd',
    'Deployment record: etcd > kube-controller-manager',
    'Pod delete: kube-controller-manager > etcd',
    'Pod delete: etcd > node',
  ]);
});

test('an idle cluster and a read move no record', () => {
  const { watch } = openCluster();
  watch(5);
  expect(watch(20, 'kubectl get pods -A')).toEqual([]);
});

test('a frame is the same whether it is played to or sought', () => {
  const { plan, newPlan, watch } = openCluster();
  const flights = watch(10, 'kubectl create deployment shop --image=nginx --replicas=30');
  expect(flights.length).toBeGreaterThan(20);
  for (const { startUs } of flights) expect(newPlan().at(startUs)).toEqual(plan.at(startUs));
});
