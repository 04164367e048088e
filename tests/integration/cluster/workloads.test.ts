import { expect, test } from 'vitest';
import type { Pod } from '../../../src/kube/types/pod.ts';
import type { DaemonSet, ReplicationController, StatefulSet } from '../../../src/kube/types/workload.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

const template = (app: string, tag: string) =>
  `  template:\n    metadata: {labels: {app: ${app}}}\n    spec: {terminationGracePeriodSeconds: 1, containers: [{name: c, image: "registry.k8s.io/pause:${tag}"}]}\n`;
const head = (kind: string, name: string) =>
  `apiVersion: ${kind === 'ReplicationController' ? 'v1' : 'apps/v1'}\nkind: ${kind}\nmetadata: {name: ${name}}\nspec:\n`;
const selector = (app: string) => `  selector: {matchLabels: {app: ${app}}}\n`;

test('a DaemonSet follows the nodes, and its template one node at a time', () => {
  const { apply, wait, type, list, get, events } = terminal();
  const yaml = (tag: string) => head('DaemonSet', 'agent') + selector('agent') + template('agent', tag);
  apply(yaml('3.9'));
  wait(5);
  const places = () =>
    list<Pod>('pods')
      .map(({ spec }) => spec.nodeName ?? '')
      .sort((a, b) => a.localeCompare(b));
  expect(places()).toEqual(['node-1', 'node-2', 'node-3']);
  type('kubectl taint node node-1 dedicated=db:NoExecute');
  wait(5);
  expect(places()).toEqual(['node-2', 'node-3']);
  type('kubectl taint node node-1 dedicated-');
  wait(4);
  apply(yaml('3.10'));
  wait(12);
  expect(list<Pod>('pods').map(({ spec }) => spec.containers[0]?.image)).toEqual(
    new Array<string>(3).fill('registry.k8s.io/pause:3.10'),
  );
  expect(get<DaemonSet>('ds agent').status).toEqual({
    currentNumberScheduled: 3,
    desiredNumberScheduled: 3,
    numberAvailable: 3,
    numberMisscheduled: 0,
    numberReady: 3,
    observedGeneration: 2,
    updatedNumberScheduled: 3,
  });
  const last = events('DaemonSet').slice(-6);
  expect(last.map((event) => event.split(' ')[0])).toEqual(
    new Array<string[]>(3).fill(['SuccessfulDelete', 'SuccessfulCreate']).flat(),
  );
});

test('a StatefulSet grows, shrinks and changes in the order of its numbers', () => {
  const { apply, wait, list, get, events } = terminal();
  const yaml = (replicas: number, tag: string) =>
    `${head('StatefulSet', 'db')}  replicas: ${replicas}\n  serviceName: db\n${selector('db')}${template('db', tag)}`;
  apply(yaml(3, '3.9'));
  wait(8);
  apply(yaml(2, '3.9'));
  wait(6);
  apply(yaml(2, '3.10'));
  wait(12);
  expect(events('StatefulSet').map((event) => event.replace(' in StatefulSet db successful', ''))).toEqual([
    'SuccessfulCreate Create Pod db-2',
    'SuccessfulDelete Delete Pod db-2',
    'SuccessfulDelete Delete Pod db-1',
    'SuccessfulCreate Create Pod db-1',
    'SuccessfulDelete Delete Pod db-0',
    'SuccessfulCreate Create Pod db-0',
  ]);
  expect(list('pods').map(({ metadata }) => metadata.name)).toEqual(['db-0', 'db-1']);
  const { status } = get<StatefulSet>('sts db');
  expect(status).toMatchObject({ replicas: 2, readyReplicas: 2, currentReplicas: 2, updatedReplicas: 2 });
  expect(status?.currentRevision).toBe(status?.updateRevision);
});

test('a ReplicationController keeps its Pods up as a ReplicaSet does', () => {
  const { apply, wait, get, list, type } = terminal();
  apply(`${head('ReplicationController', 'old')}  replicas: 2\n${template('old', '3.9')}`);
  wait(5);
  type(`kubectl delete pod ${list('pods')[0]?.metadata.name} --wait=false`);
  wait(5);
  expect(list('pods')).toHaveLength(2);
  expect(get<ReplicationController>('rc old').status).toEqual({
    availableReplicas: 2,
    fullyLabeledReplicas: 2,
    observedGeneration: 1,
    readyReplicas: 2,
    replicas: 2,
  });
});
