import { expect, it } from 'vitest';
import type { Fault } from '../../../src/protocol/fault.ts';
import { dnsWorld } from '../../../src/engine/world/testing/dns-world.ts';

/** A server and a Pod that asks it again and again, on nodes of their own or on one. */
function pair() {
  const names = new Map<string, string>();
  const t = dnsWorld(names);
  t.type('kubectl run web --image=hashicorp/http-echo -- -text=hello', 8);
  names.set('web.default.svc.cluster.local.', t.addressOf('web'));
  t.type(
    "kubectl run loop --image=busybox -- sh -c 'while true; do wget -qO- -T 1 web:5678 || echo failed; sleep 1; done'",
    10,
  );
  const fault = (change: Fault, seconds: number) => {
    t.timeline.act(t.timeline.frontierUs, { kind: 'fault', fault: change });
    t.wait(seconds);
  };
  const heal = (seconds: number) => {
    t.timeline.act(t.timeline.frontierUs, { kind: 'heal-all' });
    t.wait(seconds);
  };
  const processes = () =>
    t.timeline.simulator
      .present()
      .flatMap(([, { id, kind }]) => (kind === 'process' ? [id.replace(/node-\d/, 'N')] : []))
      .sort();
  const nodeOf = (pod: string) => t.type(`kubectl get pod ${pod} -o jsonpath={.spec.nodeName}`);
  const lastLines = (count: number) => t.type(`kubectl logs loop --tail=${count}`).split('\n');
  return { t, fault, heal, processes, nodeOf, lastLines };
}

it('a shell goes on asking after its runtime was down', () => {
  const { fault, heal, nodeOf, lastLines } = pair();
  expect(lastLines(2)).toEqual(['hello', 'hello']);
  fault({ kind: 'crash', part: `containerd/${nodeOf('loop')}` }, 5);
  heal(8);
  expect(lastLines(3)).toEqual(['hello', 'hello', 'hello']);
});

it('with its machine end a server and who it asks, and nothing of them stays', () => {
  const { fault, heal, processes, nodeOf, t } = pair();
  for (const pod of ['web', 'loop']) fault({ kind: 'power-off', machine: nodeOf(pod) }, 5);
  const web = 'process/N/default/web/web';
  heal(60);
  expect(processes().filter((id) => !id.includes('wget'))).toEqual([web]);
  expect(processes().length).toBeLessThanOrEqual(2);
  expect(t.type('kubectl get pods')).toMatch(/loop +1\/1 +Running +1[\s\S]*web +1\/1 +Running +1/);
});
