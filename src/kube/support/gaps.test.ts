import { expect, test } from 'vitest';
import type { KubeObject } from '../json/value.ts';
import { gapName, gapsOf } from './gaps.ts';

const namesIn = (apiVersion: string, kind: string, fields: object): readonly string[] =>
  gapsOf({ apiVersion, kind, metadata: {}, ...fields } as KubeObject).map(gapName);

test('finds fields and values at any depth', () => {
  const spec = {
    shareProcessNamespace: true,
    hostUsers: false,
    containers: [{ name: 'app' }, { name: 'phone', ports: [{ containerPort: 9, protocol: 'SCTP' }] }],
    volumes: [{ name: 'shared', nfs: { server: 'files', path: '/' } }],
  };
  expect(namesIn('batch/v1', 'CronJob', { spec: { jobTemplate: { spec: { template: { spec } } } } })).toEqual(
    [
      'shareProcessNamespace',
      'hostUsers=false',
      'containers[1].ports[0].protocol=SCTP',
      'volumes[0].nfs',
    ].map((name) => `spec.jobTemplate.spec.template.spec.${name}`),
  );
});

test('ignores spelled-out defaults, and fields that have no visible effect', () => {
  const spec = { hostPID: false, hostUsers: true, resourceClaims: [], hostIPC: true, volumes: null };
  expect(namesIn('v1', 'Pod', { spec })).toEqual([]);
});

test('reports ingress-nginx annotations unless they are known to work', () => {
  const prefix = 'nginx.ingress.kubernetes.io/';
  const annotations = {
    [`${prefix}rewrite-target`]: '/',
    [`${prefix}proxy-buffering`]: 'on',
    [`${prefix}enable-cors`]: 'true',
    [`${prefix}never-heard-of`]: 'true',
    [`${prefix}backend-protocol`]: 'grpc',
    'example.com/owner': 'shop',
  };
  expect(namesIn('networking.k8s.io/v1', 'Ingress', { metadata: { annotations } })).toEqual([
    `metadata.annotations[${prefix}enable-cors]`,
    `metadata.annotations[${prefix}never-heard-of]`,
    `metadata.annotations[${prefix}backend-protocol]=grpc`,
  ]);
});

test('reports kinds and provisioners that nothing acts on, but no custom resource', () => {
  const storageClass = (provisioner: string) => namesIn('storage.k8s.io/v1', 'StorageClass', { provisioner });
  expect(storageClass('ebs.csi.aws.com')).toEqual(['provisioner=ebs.csi.aws.com']);
  expect(storageClass('kubernetes.io/no-provisioner')).toEqual([]);
  expect(namesIn('storage.k8s.io/v1', 'CSIDriver', {})).toEqual(['CSIDriver']);
  expect(namesIn('example.com/v1', 'ResourceClaim', { spec: { hostPID: true } })).toEqual([]);
});
