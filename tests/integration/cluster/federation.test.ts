import { expect, test } from 'vitest';
import type { Node } from '../../../src/kube/types/node.ts';
import type { Pod } from '../../../src/kube/types/pod.ts';
import { clusterOf } from '../../../src/protocol/cluster-id.ts';
import type { TraceEvent } from '../../../src/protocol/trace.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

const SECOND = 1_000_000;
const MEMBERS = ['east', 'north', 'west'];
const RUN = 'kubectl run web --image=nginx:1.27';

/** What was written to the stores of clusters, as `cluster object`. */
const written = (events: readonly TraceEvent[]) =>
  events.flatMap((event) => (event.kind === 'object' ? [event.key] : []));

test('each cluster answers for itself, under names that are the same in all', () => {
  const { type, list } = terminal('federation');
  expect(type('kubectl config get-contexts')).toMatch(/^CURRENT +NAME.*\n +east +east +east-admin/);
  expect(type('kubectl config current-context')).toBe('karmada');
  expect(type('kubectl get nodes')).toBe('No resources found');
  const facts = MEMBERS.flatMap((name) =>
    list<Node>(`nodes --context ${name}`).flatMap(({ metadata, spec, status }) => [
      metadata.name,
      spec?.podCIDR,
      status?.addresses?.[0]?.address,
    ]),
  );
  expect(facts.slice(0, 3)).toEqual(['node-1', '10.245.1.0/24', '198.18.1.10']);
  expect(new Set(facts).size).toBe(2 + 2 * 2 * MEMBERS.length);
});

test('the same line makes a Pod of its own in each cluster', () => {
  const { timeline, type, wait, list } = terminal('federation');
  const from = timeline.simulator.trace.size;
  expect(type(RUN.replace('run', '--context east run'))).toBe('pod/web created');
  const touched = written(timeline.simulator.trace.events(from)).filter((key) => key.includes('pods/'));
  expect(new Set(touched)).toEqual(new Set(['east:pods/default/web']));
  expect(type('kubectl --context=north get pods')).toBe('No resources found in default namespace.');
  expect(type('kubectl config use-context north')).toBe('Switched to context "north".');
  expect(type(RUN)).toBe('pod/web created');
  wait(20);
  const [east, north] = ['east', 'north'].map((name) => list<Pod>(`pods --context ${name}`)[0]);
  expect([east?.status?.phase, north?.status?.phase]).toEqual(['Running', 'Running']);
  expect([east?.status?.podIP, north?.status?.podIP]).toEqual([
    expect.stringMatching(/^10\.245\./),
    expect.stringMatching(/^10\.246\./),
  ]);
  expect(east?.metadata.uid).not.toBe(north?.metadata.uid);
  expect(type('kubectl --context west get pods')).toBe('No resources found in default namespace.');
});

test('a context that is not there, and a cluster that does not answer, are told with their names', () => {
  const { type, act } = terminal('federation');
  expect(type('kubectl --context south get pods')).toBe('error: context "south" does not exist');
  act({ kind: 'fault', fault: { kind: 'stop', part: 'west:kube-apiserver/cp-1' } });
  expect(type('kubectl get pods --context west', 6)).toContain(
    'The connection to the server 198.18.3.1:6443 was refused',
  );
  expect(type('kubectl get pods --context east')).toBe('No resources found in default namespace.');
});

test('an etcd member that is alone elects itself, once', () => {
  const { timeline } = terminal('federation');
  const roles = timeline.simulator.trace
    .events(0)
    .flatMap((event) =>
      event.kind === 'phase' && event.chart === 'raft-role' && event.part === 'east:etcd-1' ? [event.to] : [],
    );
  expect(roles).toEqual(['Follower', 'PreCandidate', 'Candidate', 'Leader']);
});

test('the world runs, goes back and forks to the same end', () => {
  const lived = () => {
    const { timeline, type, wait } = terminal('federation+dns');
    type(RUN.replace('run', '--context east run'));
    type(RUN.replace('run', '--context west run'));
    wait(10);
    return timeline;
  };
  const [one, other] = [lived(), lived()];
  const hash = one.simulator.stateHash();
  expect(other.simulator.stateHash()).toBe(hash);
  const endUs = one.frontierUs;
  const atHalf = one.at(7 * SECOND, (simulator) => simulator.stateHash());
  expect(one.simulator.stateHash()).toBe(hash);
  const fork = one.fork(7 * SECOND);
  expect(fork.simulator.stateHash()).toBe(atHalf);
  fork.act(7 * SECOND, { kind: 'fault', fault: { kind: 'power-off', machine: 'east:node-1' } });
  fork.run(endUs);
  expect(fork.simulator.stateHash()).not.toBe(hash);
  expect(one.simulator.stateHash()).toBe(hash);
});

test('nothing crosses from one cluster to another but what people and Karmada send', () => {
  const { timeline, type, wait } = terminal('federation');
  type(RUN.replace('run', '--context east run'));
  wait(10);
  for (const event of timeline.simulator.trace.events(0)) {
    if (event.kind !== 'hop') continue;
    const ends = [clusterOf(event.from), clusterOf(event.to)].filter((name) => name !== '');
    if (!ends.includes('karmada')) expect(new Set(ends).size).toBe(1);
  }
});
