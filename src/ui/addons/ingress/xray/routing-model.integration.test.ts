import { expect, test } from 'vitest';
import { openStoryHarness } from '../../../narration/story/testing/story-harness.ts';
import { trafficTargetsAt } from '../../../cluster-model/traffic/external-access.ts';
import { routingAt, routingHeadersOf } from './routing-model.ts';

const SECOND = 1_000_000;
const { trace, act, runTo } = openStoryHarness(42, 'standard+ingress+dashboard');
const wait = (seconds: number) => runTo(trace.frontierUs + seconds * SECOND);

function run(line: string, seconds = 1, files: Record<string, string> = {}): void {
  act({ kind: 'kubectl', session: 't1', line: `kubectl ${line}`, files });
  wait(seconds);
}

function send(host: string, path: string, perSecond = 20): void {
  const url = `http://192.0.2.10:30080${path}`;
  act({ kind: 'traffic', traffic: { url, perSecond, keptConnections: 0, headers: [['Host', host]] } });
  wait(1);
}

runTo(30 * SECOND);
const part =
  trace.dynamicComponents.presentAt(trace.frontierUs).find(({ kind }) => kind === 'ingress')?.id ?? '';
const now = () => routingAt(trace, trace.frontierUs, part);

test('a request gets 404 without a rule, and 503 until the controller has the endpoints', () => {
  send('shop.example', '/cart/1');
  expect(now()).toMatchObject({ rules: [], verdict: 'no-host', request: { code: 404 }, backends: [] });
  run('create ingress shop --class=nginx --rule=shop.example/cart*=old:80', 6);
  expect(now()).toMatchObject({
    verdict: 'no-endpoints',
    request: { code: 503 },
    backends: [{ problem: 'no-service' }],
  });
  expect(now()?.rules).toMatchObject([{ host: 'shop.example', path: '/cart', pathType: 'Prefix' }]);
  const fromUs = trace.frontierUs;
  for (const name of ['old', 'new']) {
    run(`create deployment ${name} --image=nginx:1.27 --replicas=2`);
    run(`expose deployment ${name} --port=80`);
  }
  wait(15);
  const problems = new Set<unknown>();
  for (let us = fromUs; us < trace.frontierUs; us += 100_000)
    problems.add(routingAt(trace, us, part)?.backends[0]?.problem);
  expect([...problems]).toEqual(['no-service', 'no-endpoints', 'not-synced', null]);
  expect(now()).toMatchObject({ verdict: 'proxied', request: { host: 'shop.example', path: '/cart/1' } });
  expect(now()?.backends[0]?.pods.map(({ key }) => key.slice(0, 17))).toEqual([
    'pods/default/old-',
    'pods/default/old-',
  ]);
});

test('"Send requests" offers the Ingress and the Services, not the dashboard', () => {
  expect(trafficTargetsAt(trace, trace.frontierUs).map(({ label }) => label)).toEqual([
    'Ingress shop: shop.example/cart',
    'Service new',
    'Service old',
  ]);
});

test('the measured split restarts when the canary weight changes', () => {
  const annotation = 'nginx.ingress.kubernetes.io/canary';
  const measured = () => (now()?.backends[1]?.count ?? 0) / (now()?.total ?? 0);
  run(
    `create ingress canary --class=nginx --rule=shop.example/cart*=new:80 --annotation ${annotation}=true --annotation ${annotation}-weight=10`,
    15,
  );
  expect(now()?.backends).toMatchObject([
    { share: 0.9 },
    { share: 0.1, isCanary: true, key: 'services/default/new' },
  ]);
  expect(measured()).toBeGreaterThan(0.03);
  expect(measured()).toBeLessThan(0.2);
  run(`annotate ingress canary ${annotation}-weight=100 --overwrite`, 6);
  expect(measured()).toBe(1);
});

test('a path without a rule is told apart from an unknown host', () => {
  send('shop.example', '/other');
  expect(now()).toMatchObject({ verdict: 'no-path', shown: null });
});

test('an HTTPRoute is a rule with weights, too', () => {
  const route = `apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: { name: web }
spec: { controllerName: k8s.io/ingress-nginx }
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: web }
spec: { gatewayClassName: web, listeners: [{ name: http, port: 80, protocol: HTTP }] }
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: shop }
spec:
  parentRefs: [{ name: web }]
  hostnames: [shop.example]
  rules: [{ backendRefs: [{ name: old, port: 80, weight: 3 }, { name: new, port: 80, weight: 1 }] }]
`;
  run('apply -f route.yaml', 10, { 'route.yaml': route });
  expect(now()).toMatchObject({
    verdict: 'proxied',
    shown: { source: 'httproutes.gateway.networking.k8s.io/default/shop' },
    backends: [{ share: 0.75 }, { share: 0.25 }],
  });
  expect(now()?.backends.every(({ count }) => count > 0)).toBe(true);
});

test('custom request headers are shown, and routine ones are not', () => {
  const headers = Object.entries({ Host: 'shop.example', Accept: '*/*', 'X-Beta': 'true' });
  const url = 'http://192.0.2.10:30080/';
  act({ kind: 'traffic', traffic: { url, perSecond: 20, keptConnections: 0, headers } });
  wait(1);
  const routing = now();
  expect(routing && routingHeadersOf(routing)).toEqual([['X-Beta', 'true']]);
});

test('a controller that has exited has no routing', () => {
  send('shop.example', '/', 0);
  run('scale deployment ingress-nginx-controller -n ingress-nginx --replicas=0', 40);
  expect(now()).toBeNull();
});
