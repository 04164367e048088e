import { expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../base/hashing/random-stream.ts';
import { ADD_ONS, type AddOnName, presetName, withAddOn } from '../../protocol/presets.ts';
import type { Pod } from '../../kube/types/pod.ts';
import { presetOf } from './presets.ts';
import { terminal } from './testing/terminal.ts';

const BASES = ['standard', 'ha', 'kubeadm-2', 'nodes-7'];

/** Different bases, with any add-ons that go together. */
function someWorlds(seed: number): readonly string[] {
  const random = new WordStream(Int32Array.from(streamSeed(seed, 'worlds')), 0);
  return BASES.map((base) => {
    let addOns: readonly AddOnName[] = [];
    for (let left = random.between(2, 6); left > 0; left -= 1)
      addOns = withAddOn(addOns, random.pick(ADD_ONS));
    return presetName(base, addOns);
  });
}

/** The cluster when everything in it has had time to start, and a Pod of one's own. */
function livedIn(preset: string) {
  const { timeline, type, wait, list } = terminal(preset);
  type('kubectl run web --image=nginx:1.27');
  wait(40);
  return { pods: list<Pod>('pods -A'), hash: timeline.simulator.stateHash() };
}

test.each(someWorlds(7))('the Pods of "%s" run, twice in the same way', (preset) => {
  const { pods, hash } = livedIn(preset);
  const waiting = pods.filter(
    ({ status }) => !status?.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True'),
  );
  expect(waiting.map(({ metadata }) => metadata.name)).toEqual([]);
  const installed = {
    dns: 'coredns',
    ingress: 'ingress-nginx-controller',
    metrics: 'metrics-server',
    // The operator's own Pod and the one that it makes begin alike.
    prometheus: String.raw`prometheus-\w{8,10}-\w{5}$`,
    'prometheus-operator': 'prometheus-operator',
    logs: 'elasticsearch',
    dashboard: 'headlamp',
  };
  const { addOns } = presetOf(preset);
  for (const [name, deployment] of Object.entries(installed))
    expect(pods.some((pod) => new RegExp(`^${deployment}`).test(pod.metadata.name ?? ''))).toBe(
      addOns.some((one) => one === name),
    );
  expect(livedIn(preset).hash).toBe(hash);
});

test('with metrics-server kubectl top has figures from the start', () => {
  const { type, wait } = terminal('standard+metrics');
  wait(36);
  expect(type('kubectl top node')).toMatch(/node-1 +\d+m /);
});

test('load balancers lead past the nodes of a control plane that kubeadm has set up', () => {
  const { timeline, type, act, wait } = terminal('kubeadm-1+cloud');
  type('kubectl create deployment web --image=nginx:1.27', 10);
  type('kubectl expose deployment web --port=80 --type=LoadBalancer', 5);
  const address = type('kubectl get service web -o jsonpath={.status.loadBalancer.ingress[0].ip}');
  const from = timeline.simulator.trace.size;
  const traffic = { url: `http://${address}/`, perSecond: 10, headers: [], keptConnections: 0 };
  act({ kind: 'traffic', traffic });
  wait(3);
  const ways = timeline.simulator.trace
    .events(from)
    .flatMap((event) => (event.kind === 'hop' && event.from === 'clients' ? [event.to] : []));
  expect(ways.length).toBeGreaterThan(20);
  expect(new Set(ways)).toEqual(new Set(['kernel/node-1']));
});

test('single-cp leaves one control plane node, with one etcd member', () => {
  const { type, wait } = terminal('kubeadm-2+single-cp');
  type('kubectl run web --image=nginx:1.27');
  wait(20);
  expect(type('kubectl get nodes -o name')).toBe('node/cp-1\nnode/node-1\nnode/node-2');
  expect(type('kubectl get pods -n kube-system -l component=etcd -o name')).toBe('pod/etcd-cp-1');
  expect(type('kubectl get pod web')).toContain('Running');
});

test('single-cp leaves one API server of the three in "ha"', () => {
  expect(terminal('ha+single-cp').type('kubectl get namespace default -o name')).toBe('namespace/default');
});
