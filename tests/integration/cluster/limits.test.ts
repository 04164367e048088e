import { describe, expect, test } from 'vitest';
import type { Pod } from '../../../src/kube/types/pod.ts';
import type { PodDisruptionBudget, ResourceQuota } from '../../../src/kube/types/policy.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

const PAUSE = 'registry.k8s.io/pause:3.9';

describe('a ResourceQuota', () => {
  test('lets in what fits, says why the rest is refused, and gives back what is gone', () => {
    const { apply, type, wait, list, get } = terminal();
    type('kubectl create ns q');
    apply(
      'apiVersion: v1\nkind: ResourceQuota\nmetadata: {name: small, namespace: q}\nspec: {hard: {pods: "2", configmaps: "3"}}\n',
    );
    wait(2);
    type(`kubectl -n q run a --image=${PAUSE}`);
    type(`kubectl -n q create deployment d --image=${PAUSE} --replicas=3`);
    wait(3);
    const used = () => get<ResourceQuota>('quota small -n q').status?.used;
    expect(used()).toEqual({ configmaps: '1', pods: '2' });
    expect(type('kubectl -n q get deployment d')).toMatch(/d +1\/3 +1 +1/);
    const refused = list<{ message: string; reason: string } & Pod>('events -n q').find(
      ({ reason }) => reason === 'FailedCreate',
    );
    expect(refused?.message).toContain(
      'is forbidden: exceeded quota: small, requested: pods=1, used: pods=2, limited: pods=2',
    );
    type('kubectl -n q scale deployment d --replicas=0');
    wait(35);
    expect(used()).toEqual({ configmaps: '1', pods: '1' });
  });
});

describe('a PodDisruptionBudget', () => {
  test('says how many Pods may be evicted', () => {
    const { apply, type, wait, get } = terminal();
    type(`kubectl create deployment web --image=${PAUSE} --replicas=3`);
    apply(
      'apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: web}\nspec: {minAvailable: 2, selector: {matchLabels: {app: web}}}\n',
    );
    wait(5);
    expect(get<PodDisruptionBudget>('pdb web').status).toMatchObject({
      disruptionsAllowed: 1,
      currentHealthy: 3,
    });
    type('kubectl scale deployment web --replicas=2');
    wait(35);
    expect(get<PodDisruptionBudget>('pdb web').status).toMatchObject({
      disruptionsAllowed: 0,
      conditions: [{ type: 'DisruptionAllowed', status: 'False', reason: 'InsufficientPods' }],
    });
  });
});

test('Events are gone after an hour, and everybody hears of it', () => {
  const { timeline, type, wait, events } = terminal();
  type('kubectl run web --image=nginx:1.27');
  wait(10);
  expect(events('Pod').some((event) => event.startsWith('Scheduled'))).toBe(true);
  wait(3700);
  expect(events('Pod')).toEqual([]);
  const told = timeline.simulator.trace.events().filter((event) => event.kind === 'object');
  const keysOf = (verb: string) =>
    told.filter((event) => event.verb === verb && event.key.startsWith('events/')).map(({ key }) => key);
  expect(keysOf('DELETED').sort()).toEqual(keysOf('ADDED').sort());
});
