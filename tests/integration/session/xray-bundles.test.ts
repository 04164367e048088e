import { expect, test } from 'vitest';
import { describeEvent } from '../../../src/engine/inspect/event-detail.ts';
import { recordRun, SECOND } from '../../../src/ui/inside/testing/record.ts';
import { bundleConfigOf, podBundlesAt } from '../../../src/ui/inside/runtimes/bundles.ts';
import { runtimeChains } from '../../../src/ui/inside/runtimes/testing/run.ts';

const POD = `apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  nodeName: node-3
  containers: [{ name: app, image: "nginx:1.27", resources: { limits: { memory: 64Mi, cpu: 250m } } }]`;

const { trace, simulator } = recordRun(
  'standard+runtimes',
  [[5, { kind: 'kubectl', session: 't1', line: 'kubectl apply -f pod.yaml', files: { 'pod.yaml': POD } }]],
  20,
);
const at = (us: number) => podBundlesAt(trace, runtimeChains, 'pods/default/web', us);

test('the pause container creates the namespaces that the app joins', () => {
  const { node, bundles = [] } = at(20 * SECOND) ?? {};
  expect(node).toBe('node-3');
  expect(bundles).toMatchObject([
    { name: 'pause', state: 'running' },
    { name: 'app', state: 'running', image: expect.stringContaining('nginx:1.27') },
  ]);
  const [pause, app] = bundles.map(({ create }) =>
    bundleConfigOf(describeEvent(simulator, create)?.sent ?? ''),
  );
  expect(pause).toMatchObject({ command: '/pause', joinedNamespaces: [], limits: [] });
  expect(app).toMatchObject({
    ownNamespaces: ['pid', 'mount'],
    joinedNamespaces: ['ipc', 'uts', 'network'],
    limits: ['memory 64Mi', 'cpu 250m'],
  });
});

test('a container has a bundle before it has a process', () => {
  expect(at(5 * SECOND)).toBeNull();
  const createdAtUs = trace.hopById(at(20 * SECOND)?.bundles[1]?.create ?? 0)?.atUs ?? 0;
  const states = Array.from({ length: 400 }, (_, i) => at(createdAtUs + i * 200)?.bundles[1]?.state);
  expect([...new Set(states)]).toEqual(['creating', 'created', 'running']);
});
