/** Captions and drawings that would hold for a usual command, but not for these. Each test has its own cluster. */
import { expect, test } from 'vitest';
import { actionFromLine, openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { SECOND_IN_US } from '../trace/hop-search.ts';
import { storyWordsOf } from './testing/story-words.ts';

function openCluster(profile: Parameters<typeof openStoryHarness>[1] = 'standard') {
  const harness = openStoryHarness(42, profile);
  const wait = (seconds: number) => harness.runTo(harness.trace.frontierUs + seconds * SECOND_IN_US);
  wait(5);
  return {
    /** Does not wait for the story's end. */
    begin(line: string, seconds = 1): void {
      harness.act(actionFromLine(line, harness.roster));
      wait(seconds);
    },
    wordsOf: (line: string) => storyWordsOf(harness, line, {}),
  };
}

test.each([
  ['kube-scheduler', 'kubectl run web --image=nginx:1.27', 'until the scheduler is back'],
  ['kube-controller-manager', 'kubectl create deployment web --image=nginx:1.27', 'is not being reconciled'],
])('%s does not count as working while it is cut off', (component, line, verdict) => {
  const { begin, wordsOf } = openCluster();
  begin(`cut ${component} kube-apiserver`);
  const words = wordsOf(line);
  expect(words).toContain(verdict);
  expect(words).toContain('|cut off|');
});

test('a standby does not count as working before it has the Lease', () => {
  const { begin, wordsOf } = openCluster('ha+standbys');
  begin('kubectl cordon node-1');
  for (const machine of ['cp-1', 'cp-2', 'cp-3']) begin(`crash kube-scheduler/${machine}`, 0.1);
  begin('heal');
  expect(wordsOf('kubectl uncordon node-1')).toContain('but kube-scheduler is not working');
});

test.each([
  ['standard', 'stop containerd/node-1'],
  ['standard+cri-o', 'stop cri-o/node-1'],
  ['standard+docker', 'stop cri-dockerd/node-1'],
  ['standard+docker', 'cut cri-dockerd/node-1 dockerd/node-1'],
  ['standard+docker-live-restore', 'stop dockerd/node-1'],
  ['standard+docker', 'stop dockerd/node-1'],
] as const)('no container is said to stop while its runtime is down: %s, %s', (preset, fault) => {
  const { begin, wordsOf } = openCluster(preset);
  begin(`kubectl run web --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-1"}}'`, 6);
  begin(fault);
  const words = wordsOf('kubectl delete pod web');
  expect(words).not.toMatch(/stop signal|SIGKILL|Stopping|\|stops?\|/);
  expect(words).toContain('because its kubelet cannot reach the container runtime');
  begin('heal', 40);
  expect(wordsOf('kubectl get pods')).toContain('No resources found');
});

test('a Deployment without replicas is not described as if it had Pods', () => {
  const { begin, wordsOf } = openCluster();
  begin('kubectl create deployment web --image=nginx:1.27 --replicas=2', 6);
  begin('kubectl scale deployment web --replicas=0', 4);
  for (const line of ['set image deployment/web nginx=nginx:1.28', 'rollout restart deployment/web'])
    expect.soft(wordsOf(`kubectl ${line}`)).toContain('With zero replicas, no Pod is replaced.');
  // kubectl lists the ReplicaSets with a selector that the user has not typed.
  const rollback = wordsOf('kubectl rollout undo deployment/web');
  expect.soft(rollback).not.toContain('matches -l');
  expect.soft(rollback).toContain('back to revision 2');
  expect.soft(wordsOf('kubectl expose deployment web --port=80')).toContain('is scaled to zero');
});

test('a flag behind a wrong subcommand is explained by that subcommand', () => {
  const words = openCluster().wordsOf('kubectl create secret db --from-literal=password=x');
  expect(words).toContain('a command of kubectl create secret');
  expect(words).toContain('|generic|');
});

test('a force-deleted Pod is not drawn as stopped while its container runs', () => {
  const { begin, wordsOf } = openCluster();
  begin('kubectl run slow --image=busybox:1.36 --command -- sleep 3600', 6);
  const words = wordsOf('kubectl delete pod slow --force');
  expect(words).not.toContain('|stopped|');
  expect(words).toContain('|still running|');
});

test('a Pod that never started is not drawn as stopped', () => {
  const { begin, wordsOf } = openCluster();
  begin('kubectl run typo --image=nginx:nope', 5);
  expect(wordsOf('kubectl delete pod typo')).not.toContain('|stopped|');
});

test('a taint that evicts an app says that it also evicts CoreDNS', () => {
  const { begin, wordsOf } = openCluster('standard+dns');
  begin('kubectl create deployment web --image=nginx:1.27 --replicas=2', 8);
  expect(wordsOf('kubectl taint nodes --all a=b:NoExecute').replaceAll('|', ' ')).toContain(
    'Also evicted: coredns.',
  );
});

test('a taint is not shown as the value of the tolerations that miss it', () => {
  const { begin, wordsOf } = openCluster();
  begin('kubectl taint nodes --all a=b:NoSchedule');
  const words = wordsOf('kubectl run web --image=nginx:1.27');
  expect(words).not.toContain('|tolerations|a=b:NoSchedule|');
  expect(words).toContain('|tolerations|no match|');
});
