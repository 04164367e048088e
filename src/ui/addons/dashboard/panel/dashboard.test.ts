import { expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../../../base/hashing/random-stream.ts';
import { mergePatch } from '../../../../kube/patch/merge-patch.ts';
import { printYaml } from '../../../../kube/printers/yaml-json.ts';
import { clickText, type DashboardClick, readClick } from '../../../../protocol/addons/dashboard.ts';
import type { ObjectNow } from '../../../trace/trace-window.ts';
import { mergePatchBetween } from './edit-patch.ts';
import { kubectlEquivalent } from './kubectl-equivalents.ts';
import { customKinds, RESOURCE_GROUPS, listableResource } from './resources.ts';

test.each<[string, string]>([
  ['sign-in headlamp/viewer', 'kubectl create token viewer -n headlamp'],
  ['sign-out', ''],
  ['list pods', 'kubectl get pods -A'],
  ['list pods/default 2', 'kubectl get pods'],
  ['list nodes', 'kubectl get nodes'],
  ['open pods/default/web', 'kubectl get pod web -o yaml'],
  ['open nodes/node-1', 'kubectl get node node-1 -o yaml'],
  ['scale deployments.apps/shop/web 3', 'kubectl scale deployment web -n shop --replicas=3'],
  ['delete pods/default/web', 'kubectl delete pod web'],
  ['logs pods/default/web nginx', 'kubectl logs web -c nginx --tail=100 -f'],
  ["exec pods/default/web nginx echo 'a'", "kubectl exec web -c nginx -- sh -c 'echo '\\''a'\\'''"],
  [
    'open gateways.v1.gateway.networking.k8s.io/default/a',
    'kubectl get gateways.v1.gateway.networking.k8s.io a -o yaml',
  ],
])('the click “%s” is “%s”', (text, line) => {
  const click = readClick(text) as DashboardClick;
  expect(clickText(click)).toBe(text);
  expect(kubectlEquivalent(click)).toBe(line);
});

test('a line that begins with no click is none', () => {
  expect(readClick('press pods')).toBeUndefined();
  expect(readClick('')).toBeUndefined();
  expect(readClick('constructor x')).toBeUndefined();
});

test('what was edited is sent, and nothing that the server writes itself', () => {
  const object = (replicas: number, more: object = {}) => ({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web', resourceVersion: String(replicas), ...more },
    spec: { replicas },
    status: { replicas },
  });
  const before = printYaml(object(1));
  expect(mergePatchBetween(before, before)).toBeNull();
  expect(mergePatchBetween(before, 'spec: [')).toBeNull();
  expect(mergePatchBetween(before, printYaml(object(3)))).toBe('{"spec":{"replicas":3}}');
  expect(mergePatchBetween(printYaml(object(1, { labels: { a: 'b' } })), before)).toBe(
    '{"metadata":{"labels":null}}',
  );
});

test('a patch makes of the first text what the second says', () => {
  const random = new WordStream(Int32Array.from(streamSeed(3, 'edits')), 0);
  const some = (depth: number): Record<string, unknown> =>
    Object.fromEntries(
      ['a', 'b', 'c'].flatMap((name): [string, unknown][] => {
        const kind = random.between(0, depth > 0 ? 5 : 4);
        if (kind === 0) return [];
        if (kind === 4) return [[name, some(depth - 1)]];
        return [[name, [random.between(0, 3), `t${random.between(0, 3)}`, [random.between(0, 2)]][kind - 1]]];
      }),
    );
  for (let i = 0; i < 300; i += 1) {
    const [from, to] = [some(2), some(2)].map((spec) => ({ kind: 'X', metadata: { name: 'x' }, spec }));
    const patch = mergePatchBetween(printYaml(from), printYaml(to));
    const made = patch === null ? from : mergePatch(from, JSON.parse(patch));
    expect(printYaml(made)).toBe(printYaml(to));
  }
});

test('every resource of the menu is one that the API serves, and custom ones are named by their version', () => {
  for (const word of Object.values(RESOURCE_GROUPS).flat())
    expect(listableResource(word).name).toMatch(/^[A-Z]\w+s$/);
  expect(listableResource('storageclasses.storage.k8s.io').name).toBe('StorageClasses');
  expect(listableResource('networkpolicies.networking.k8s.io').name).toBe('NetworkPolicies');
  const definition = {
    spec: {
      group: 'x.io',
      scope: 'Cluster',
      names: { plural: 'widgets', kind: 'Widget' },
      versions: [
        { name: 'v1alpha1', served: false },
        { name: 'v1', served: true },
      ],
    },
  };
  const stored = [{ key: 'a', object: definition }] as unknown as readonly ObjectNow[];
  expect(customKinds(stored)).toEqual([{ word: 'widgets.v1.x.io', name: 'Widgets', isNamespaced: false }]);
});
