import { expect, test } from 'vitest';
import type { Ingress } from '../../../../../kube/types/network.ts';
import type { Pod } from '../../../../../kube/types/pod.ts';
import { pod, rig as createRig } from '../../testing/rig.ts';

const IN_DEFAULT = '/api/v1/namespaces/default';

test('an Ingress without a class gets the youngest of the default ones', () => {
  const rig = createRig();
  const make = (name: string, isDefault: string) =>
    rig.ask('POST', '/apis/networking.k8s.io/v1/ingressclasses', {
      metadata: { name, annotations: { 'ingressclass.kubernetes.io/is-default-class': isDefault } },
      spec: { controller: 'example.com/x' },
    });
  make('z-old', 'true');
  rig.run(2_000_000);
  make('b', 'true');
  make('a', 'false');
  rig.run(100_000);
  const ingress = (name: string, spec: object) =>
    rig.ask('POST', '/apis/networking.k8s.io/v1/namespaces/default/ingresses', {
      metadata: { name },
      spec: { defaultBackend: { service: { name: 'web', port: { number: 80 } } }, ...spec },
    }).body as Ingress;
  expect(ingress('one', {}).spec?.ingressClassName).toBe('b');
  expect(ingress('two', { ingressClassName: 'a' }).spec?.ingressClassName).toBe('a');
});

test('a claim grows when it is bound and its class can do it', () => {
  const claim = (phase: string) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'c', namespace: 'default', uid: 'c' },
    spec: {
      accessModes: ['ReadWriteOnce'],
      storageClassName: 'std',
      volumeName: 'v',
      volumeMode: 'Filesystem',
      resources: { requests: { storage: '1Gi' } },
    },
    status: { phase },
  });
  const classOf = (allowVolumeExpansion: boolean) => ({
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name: 'std' },
    provisioner: 'example.com/x',
    allowVolumeExpansion,
  });
  const codeWhen = (phase: string, allows: boolean) => {
    const rig = createRig({
      objects: [
        ['/registry/persistentvolumeclaims/default/c', claim(phase)],
        ['/registry/storageclasses/std', classOf(allows)],
      ],
    });
    const patch = { spec: { resources: { requests: { storage: '2Gi' } } } };
    return rig.ask('PATCH', `${IN_DEFAULT}/persistentvolumeclaims/c`, patch).code;
  };
  expect([codeWhen('Bound', true), codeWhen('Bound', false)]).toEqual([200, 403]);
});

test('a Pod that gets a node gets the labels of its zone', () => {
  const zone = { 'topology.kubernetes.io/zone': 'a', 'topology.kubernetes.io/region': 'r' };
  const node = {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name: 'n', uid: 'n', labels: { ...zone, x: 'y' } },
  };
  const rig = createRig({ objects: [['/registry/minions/n', { ...node, spec: {}, status: {} }]] });
  const labelsOf = (name: string) =>
    (rig.ask('GET', `${IN_DEFAULT}/pods/${name}`).body as Pod).metadata.labels;
  rig.ask('POST', `${IN_DEFAULT}/pods`, pod('free'));
  expect(labelsOf('free')).toBeUndefined();
  rig.ask('POST', `${IN_DEFAULT}/pods/free/binding`, { target: { kind: 'Node', name: 'n' } });
  rig.ask('POST', `${IN_DEFAULT}/pods`, pod('fixed', { nodeName: 'n' }));
  expect([labelsOf('free'), labelsOf('fixed')]).toEqual([zone, zone]);
});
