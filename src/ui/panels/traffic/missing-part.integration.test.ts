import { expect, test } from 'vitest';
import type { Action } from '../../../protocol/action.ts';
import type { Update } from '../../../protocol/update.ts';
import { realEngine } from '../../session/testing/real-engine.ts';
import { TraceWindow } from '../../trace/trace-window.ts';
import { createMissingPartFinder } from './missing-part.ts';

const SECOND = 1_000_000;

/** What the page knows after these lines, 5 s apart, in a world. */
async function after(preset: string, ...lines: readonly (readonly [line: string, file?: string])[]) {
  const trace = new TraceWindow();
  const engine = realEngine();
  const journal = lines.map(([line, file], i) => ({
    atUs: (12 + 8 * i) * SECOND,
    action: {
      kind: 'kubectl',
      session: 't1',
      line,
      ...(file === undefined ? {} : { files: { 'a.yaml': file } }),
    } satisfies Action,
  }));
  const untilUs = (20 + 8 * lines.length) * SECOND;
  await new Promise<void>((done) => {
    engine.onUpdate((update: Update) => {
      if (update.kind !== 'trace') return;
      trace.apply(update);
      if (trace.frontierUs >= untilUs) done();
    });
    engine.post({ kind: 'start', id: 1, record: { version: 1, seed: 1, preset, journal }, untilUs });
  });
  return { trace, missing: createMissingPartFinder()(trace, untilUs) };
}

const INGRESS = `
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: shop }
spec: { defaultBackend: { service: { name: shop, port: { number: 80 } } } }
`;
const ROUTE = 'apiVersion: gateway.networking.k8s.io/v1\nkind: HTTPRoute\nmetadata: { name: shop }\n';
const ADDRESS = ['kubectl create service loadbalancer shop --tcp=80'] as const;
const LOOK_UP = [
  ['kubectl run c --image=busybox:1.36 -- sleep 3600'],
  ['kubectl exec c -- wget -T 2 http://shop'],
] as const;

test('an address, an Ingress, a name and a route are missed where nobody has them', async () => {
  const { trace, missing } = await after('standard', ADDRESS);
  expect(missing).toMatchObject({ kind: 'balancer', name: 'shop', world: 'cloud' });
  // A cloud would need a moment, too.
  const find = createMissingPartFinder();
  expect([11, 13, 20, 11].map((at) => find(trace, at * SECOND)?.kind)).toEqual([
    undefined,
    undefined,
    'balancer',
    undefined,
  ]);
  expect((await after('standard', ['kubectl apply -f a.yaml', INGRESS])).missing).toMatchObject({
    kind: 'ingress',
    name: 'shop',
  });
  expect((await after('standard', ['kubectl apply -f a.yaml', ROUTE])).missing).toMatchObject({
    kind: 'gateway',
    name: 'HTTPRoute',
  });
  expect((await after('standard', ...LOOK_UP)).missing).toMatchObject({ kind: 'names', name: 'c' });
});

test('where somebody has them nothing is missed', async () => {
  expect((await after('cloud', ADDRESS, ...LOOK_UP)).missing).toBeNull();
  expect((await after('ingress', ['kubectl apply -f a.yaml', INGRESS])).missing).toBeNull();
});

test('a wrong version of a route does not mean that the Gateway API is missing', async () => {
  const route = ROUTE.replace('k8s.io/v1', 'k8s.io/v9');
  expect((await after('ingress', ['kubectl apply -f a.yaml', route])).missing).toBeNull();
});
