import { expect, test } from 'vitest';
import { terminal } from '../../src/engine/world/testing/terminal.ts';
import { appOf, isSystemObject } from '../../src/kube/relations/app.ts';
import type { KubeObject } from '../../src/kube/json/value.ts';

const KINDS = 'all,endpointslices,cm,secrets,sa,ns,pvc,pv,sc,leases,nodes,roles,clusterroles';
const nameOf = ({ kind, metadata }: KubeObject) => `${kind}/${metadata.name}`;

test.each(['kubeadm+dns+ingress+cloud+metrics+prometheus-operator+logs+dashboard', 'standard+prometheus'])(
  'everything that %s brings is a system object',
  (preset) => {
    const { wait, list } = terminal(preset);
    wait(15);
    const objects = list(`${KINDS} -A`);
    expect(objects.filter(({ kind }) => kind === 'Pod').length).toBeGreaterThan(1);
    expect(objects.filter((object) => !isSystemObject(object)).map(nameOf)).toEqual([]);
  },
);

test('what a user creates is grouped by workload and is never a system object', () => {
  const { type, wait, list } = terminal();
  for (const line of [
    'create deployment web --image=nginx --replicas=2',
    'expose deployment web --port=80',
    'run web --image=nginx',
    'create deployment web --image=nginx -n kube-system',
    'create namespace monitoring',
    'create deployment prometheus --image=nginx -n monitoring',
    'create cronjob backup --image=busybox --schedule="* * * * *" -- date',
  ])
    type(`kubectl ${line}`);
  wait(60);
  const kindsByApp: Record<string, string[]> = {};
  for (const object of list('all -A'))
    if (!isSystemObject(object)) (kindsByApp[appOf(object).id] ??= []).push(object.kind);
  expect(kindsByApp).toEqual({
    'default/web': ['Pod', 'Pod', 'Service', 'Deployment', 'ReplicaSet'],
    'default/pod:web': ['Pod'],
    'default/backup': ['Pod', 'CronJob', 'Job'],
    'kube-system/web': ['Pod', 'Deployment', 'ReplicaSet'],
    'monitoring/prometheus': ['Pod', 'Deployment', 'ReplicaSet'],
  });
});
