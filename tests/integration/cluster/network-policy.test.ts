import { expect, test } from 'vitest';
import { createTimeline, createWorld } from '../../../src/engine/world/world.ts';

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
  const timeline = createTimeline(createWorld('standard', 9));
  timeline.run(4 * SECOND);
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
