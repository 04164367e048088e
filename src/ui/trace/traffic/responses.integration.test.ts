import { expect, test } from 'vitest';
import type { Action } from '../../../protocol/action.ts';
import { realEngine } from '../../session/testing/real-engine.ts';
import { TraceWindow } from '../trace-window.ts';
import { responseCountOfPod } from './responses.ts';

const SECOND = 1_000_000;
const SHOP = `
apiVersion: v1
kind: Pod
metadata: { name: shop, labels: { app: shop } }
spec: { nodeName: node-2, containers: [{ name: shop, image: "nginx:1.27" }] }
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec: { type: NodePort, selector: { app: shop }, ports: [{ port: 80, nodePort: 30080 }] }
`;

test('what a Pod has answered stays when its machine loses its power', async () => {
  const trace = new TraceWindow();
  const engine = realEngine();
  const acts: readonly (readonly [second: number, action: Action])[] = [
    [12, { kind: 'kubectl', session: 't1', line: 'kubectl apply -f a.yaml', files: { 'a.yaml': SHOP } }],
    [
      22,
      {
        kind: 'traffic',
        traffic: { url: 'http://192.0.2.10:30080/', perSecond: 5, keptConnections: 0, headers: [] },
      },
    ],
    [26, { kind: 'fault', fault: { kind: 'power-off', machine: 'node-2' } }],
  ];
  const journal = acts.map(([second, action]) => ({ atUs: second * SECOND, action }));
  const untilUs = 30 * SECOND;
  await new Promise<void>((done) => {
    engine.onUpdate((update) => {
      if (update.kind !== 'trace') return;
      trace.apply(update);
      if (trace.frontierUs >= untilUs) done();
    });
    engine.post({
      kind: 'start',
      id: 1,
      record: { version: 1, seed: 1, preset: 'standard', journal },
      untilUs,
    });
  });
  const before = responseCountOfPod(trace, 'pods/default/shop', 25.9 * SECOND);
  expect(before).toBeGreaterThan(10);
  expect(responseCountOfPod(trace, 'pods/default/shop', 29 * SECOND)).toBeGreaterThanOrEqual(before);
});
