import { expect, test } from 'vitest';
import type { Pod } from '../../../src/kube/types/pod.ts';
import type { PersistentVolume, PersistentVolumeClaim } from '../../../src/kube/types/storage.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

const volume = (name: string, policy: string) =>
  `apiVersion: v1\nkind: PersistentVolume\nmetadata: {name: ${name}}\nspec:\n  capacity: {storage: 1Gi}\n  accessModes: [ReadWriteOnce]\n  persistentVolumeReclaimPolicy: ${policy}\n  storageClassName: manual\n  hostPath: {path: /tmp/${name}}\n`;
const claim = (name: string, spec: string) =>
  `apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: ${name}}\nspec:\n  accessModes: [ReadWriteOnce]\n  resources: {requests: {storage: 500Mi}}\n${spec}`;

test('a claim gets a volume that is there, and gives it back', () => {
  const { apply, wait, type, get } = terminal();
  apply(volume('kept', 'Retain'));
  apply(claim('data', '  storageClassName: manual\n'));
  wait(1);
  expect(get<PersistentVolumeClaim>('pvc data')).toMatchObject({
    spec: { volumeName: 'kept' },
    status: { phase: 'Bound', accessModes: ['ReadWriteOnce'], capacity: { storage: '1Gi' } },
  });
  expect(get<PersistentVolume>('pv kept').status?.phase).toBe('Bound');
  type('kubectl delete pvc data');
  wait(1);
  expect(get<PersistentVolume>('pv kept').status?.phase).toBe('Released');
});

const container =
  '{name: c, image: "registry.k8s.io/pause:3.10", volumeMounts: [{name: data, mountPath: /data}]}';

test('a Pod with a claim gets a volume made on its node', () => {
  const { apply, wait, type, get, list, events } = terminal();
  apply(claim('data', ''));
  wait(2);
  expect(get<PersistentVolumeClaim>('pvc data')).toMatchObject({
    metadata: { finalizers: ['kubernetes.io/pvc-protection'] },
    spec: { storageClassName: 'local-path' },
    status: { phase: 'Pending' },
  });
  apply(
    `apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec:\n  terminationGracePeriodSeconds: 1\n  containers: [${container}]\n  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]\n`,
  );
  wait(6);
  const pod = get<Pod>('pod web');
  const node = pod.spec.nodeName ?? '';
  expect(pod.status?.phase).toBe('Running');
  const bound = get<PersistentVolumeClaim>('pvc data');
  expect(bound.status?.phase).toBe('Bound');
  expect(bound.metadata.annotations?.['volume.kubernetes.io/selected-node']).toBe(node);
  const [made] = list<PersistentVolume>('pv');
  expect(made?.spec.nodeAffinity?.required?.nodeSelectorTerms?.[0]?.matchExpressions?.[0]?.values).toEqual([
    node,
  ]);
  // Two clients tell of it: whose Event is written first is no matter.
  const told = events('PersistentVolumeClaim').map((event) => event.split(' ')[0]);
  expect(new Set(told)).toEqual(
    new Set(['WaitForFirstConsumer', 'ExternalProvisioning', 'Provisioning', 'ProvisioningSucceeded']),
  );
  expect(told).toHaveLength(4);
  // In use it stays; without its Pod it goes, and its volume with it.
  type('kubectl delete pvc data --wait=false');
  wait(2);
  expect(get('pvc data').metadata.deletionTimestamp).toBeDefined();
  type('kubectl delete pod web');
  wait(5);
  expect(list('pvc')).toEqual([]);
  expect(list('pv')).toEqual([]);
});

test('each Pod of a StatefulSet has a volume of its own, and finds it again', () => {
  const { apply, wait, type, list } = terminal();
  apply(
    `apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: db}\nspec:\n  replicas: 2\n  serviceName: db\n  selector: {matchLabels: {app: db}}\n  template:\n    metadata: {labels: {app: db}}\n    spec: {terminationGracePeriodSeconds: 1, containers: [${container}]}\n  volumeClaimTemplates:\n  - metadata: {name: data}\n    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}\n`,
  );
  wait(15);
  const places = () =>
    list<Pod>('pods').map(({ metadata, spec, status }) => [metadata.name, spec.nodeName, status?.phase]);
  const before = places();
  expect(before.map(([name, , phase]) => [name, phase])).toEqual([
    ['db-0', 'Running'],
    ['db-1', 'Running'],
  ]);
  expect(
    list<PersistentVolumeClaim>('pvc').map(({ metadata, status }) => [metadata.name, status?.phase]),
  ).toEqual([
    ['data-db-0', 'Bound'],
    ['data-db-1', 'Bound'],
  ]);
  type('kubectl delete pod db-0');
  wait(8);
  expect(places()).toEqual(before);
});

const podWith = (name: string, claimName: string) =>
  `apiVersion: v1\nkind: Pod\nmetadata: {name: ${name}}\nspec:\n  terminationGracePeriodSeconds: 1\n  containers: [${container}]\n  volumes: [{name: data, persistentVolumeClaim: {claimName: ${claimName}}}]\n---\n`;

test('the scheduler gives a free volume to one Pod only, and lets go of a Pod that goes before its volume comes', () => {
  const { apply, wait, type, get, list } = terminal();
  const late = (name: string, provisioner: string) =>
    `apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: ${name}}\nprovisioner: ${provisioner}\nvolumeBindingMode: WaitForFirstConsumer\n---\n`;
  apply(late('manual', 'kubernetes.io/no-provisioner') + late('slow', 'example.com/nobody'));
  apply(
    `${volume('one', 'Retain')}---\n${['a', 'b'].map((name) => claim(name, '  storageClassName: manual\n')).join('---\n')}`,
  );
  apply(podWith('a', 'a') + podWith('b', 'b'));
  wait(5);
  const phases = () => list<Pod>('pods').map(({ status }) => status?.phase);
  expect(new Set(phases())).toEqual(new Set(['Pending', 'Running']));
  apply(volume('two', 'Retain'));
  wait(15);
  expect(phases()).toEqual(['Running', 'Running']);

  apply(claim('c', '  storageClassName: slow\n'));
  apply(podWith('c', 'c'));
  wait(2);
  expect(get<Pod>('pod c')).toMatchObject({
    status: { phase: 'Pending', nominatedNodeName: expect.any(String) },
  });
  type('kubectl delete pod c');
  apply(podWith('c', 'a').replace('---\n', ''));
  wait(5);
  expect(get<Pod>('pod c').status?.phase).toBe('Running');
});
