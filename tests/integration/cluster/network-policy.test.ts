import { describe, expect, test } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';
import { bootedCluster } from '../../../src/engine/world/testing/booted-cluster.ts';

const SECOND = 1_000_000;

const DENY = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: deny}
spec: {podSelector: {}, policyTypes: [Ingress]}
`;
const ALLOW = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: friends}
spec:
  podSelector: {matchLabels: {run: web}}
  ingress:
  - from: [{podSelector: {matchLabels: {run: friend}}}]
    ports: [{port: 80}]
`;

test('a policy that names nobody shuts Pods off, another lets friends in again; open connections of the node stay', () => {
  const { timeline } = bootedCluster('standard', 9, 4 * SECOND);
  let seen = 0;
  const kubectl = (line: string, seconds: number, files?: Readonly<Record<string, string>>) => {
    timeline.act(timeline.frontierUs, {
      kind: 'kubectl',
      session: 't1',
      line,
      ...(files === undefined ? {} : { files }),
    });
    timeline.run(timeline.frontierUs + seconds * SECOND);
    const { trace } = timeline.simulator;
    const said = trace
      .events(seen)
      .flatMap((event) =>
        event.kind === 'log' && event.source === 't1' && event.stream.startsWith('std') ? [event.text] : [],
      );
    seen = trace.size;
    return said.join('\n');
  };
  kubectl('kubectl run web --image=nginx:1.27', 12);
  for (const name of ['friend', 'stranger'])
    kubectl(`kubectl run ${name} --image=busybox:1.36 -- sleep 3600`, 6);
  const address = /10\.244\.\d+\.\d+/.exec(kubectl('kubectl get pod web -o wide', 1))?.[0] ?? '';
  const ask = (name: string) => kubectl(`kubectl exec ${name} -- wget -qO- -T 2 http://${address}`, 4);
  expect(ask('stranger')).toContain('Welcome to nginx');
  kubectl('kubectl apply -f deny.yaml', 2, { 'deny.yaml': DENY });
  expect(ask('stranger')).toContain('download timed out');
  expect(ask('friend')).toContain('download timed out');
  kubectl('kubectl apply -f friends.yaml', 2, { 'friends.yaml': ALLOW });
  expect(ask('friend')).toContain('Welcome to nginx');
  expect(ask('stranger')).toContain('download timed out');
  expect(kubectl('kubectl get pod web', 1)).toContain('1/1');
  kubectl('kubectl delete networkpolicy --all', 2);
  expect(ask('stranger')).toContain('Welcome to nginx');
});

const EGRESS = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: only-web}
spec:
  podSelector: {matchLabels: {egress: limited}}
  policyTypes: [Egress]
  egress:
  - to: [{podSelector: {matchLabels: {run: web}}}]
  - ports: [{port: 53, protocol: UDP}]
`;

describe.each(['standard+dns', 'ipvs', 'nftables'])(
  'a Pod that connects as soon as it starts (%s)',
  (preset) => {
    function cluster(policy: string) {
      const shell = terminal(preset);
      for (const name of ['web', 'db'])
        shell.type(`kubectl run ${name} --image=nginx:1.27 --port=80 --expose --overrides='${on('node-1')}'`);
      shell.apply(policy);
      shell.wait(14);
      /** The log of such a Pod on the server's node and on another one. */
      const logs = (labels: string, host: string) =>
        ['node-1', 'node-2'].map((node) => {
          const flags = `--image=busybox:1.36 --restart=Never --labels=${labels} --overrides='${on(node)}'`;
          shell.type(`kubectl run client ${flags} -- wget -qO- -T 8 http://${host}`, 16);
          return shell.type('kubectl logs client; kubectl delete pod client', 2);
        });
      return { ...shell, logs };
    }
    const on = (nodeName: string) => JSON.stringify({ spec: { nodeName } });
    const both = (text: string) => [expect.stringContaining(text), expect.stringContaining(text)];

    test('gets through only if the ingress policy allows it', () => {
      const { logs } = cluster(ALLOW);
      expect(logs('run=friend', 'web')).toEqual(both('Welcome to nginx'));
      expect(logs('run=stranger', 'web')).toEqual(both('download timed out'));
    });

    test('gets through only if its egress policy allows it', () => {
      const { logs } = cluster(EGRESS);
      expect(logs('egress=limited', 'web')).toEqual(both('Welcome to nginx'));
      expect(logs('egress=limited', 'db')).toEqual(both('download timed out'));
    });
  },
);

test('a connection attempt from outside succeeds once a policy stops dropping it', () => {
  const { type, apply, get } = terminal();
  type('kubectl run web --image=nginx:1.27 --port=80; kubectl expose pod web --type=NodePort', 10);
  apply(DENY);
  const { spec } = get<{ spec: { ports: [{ nodePort: number }] } }>('service web');
  const address = type(`kubectl get node node-1 -o jsonpath='{.status.addresses[0].address}'`);
  const curl = `curl -sS -m 5 ${address}:${spec.ports[0].nodePort}`;
  expect(type(curl, 6)).toMatch(/timed out|timeout/i);
  expect(type(`${curl} & sleep 2; kubectl delete networkpolicy deny; wait`, 6)).toContain('Welcome to nginx');
});
