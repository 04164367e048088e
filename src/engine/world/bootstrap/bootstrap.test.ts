import { expect, test } from 'vitest';
import { kindOf } from '../../../kube/kinds/kinds.ts';
import { isPrivilegedDisallowedError } from '../../../kube/schema/validation/security.ts';
import { validateUpdate } from '../../../kube/schema/validation/validation.ts';
import type { IpAddress } from '../../../kube/types/administration.ts';
import type { EndpointSlice, Service } from '../../../kube/types/service.ts';
import { bootstrapObjects } from './bootstrap.ts';
import { presetOf } from '../presets.ts';
import { topologyOf } from '../topology.ts';

test('a new cluster has it written down who has which address', () => {
  const objects = bootstrapObjects({ ...topologyOf(1), addOns: ['dns'] }, 1).map(([, object]) => object);
  const held = objects.flatMap((object) =>
    object.kind === 'IPAddress'
      ? [`${object.metadata.name} ${(object as IpAddress).spec?.parentRef?.name}`]
      : [],
  );
  const had = objects.flatMap((object) =>
    object.kind === 'Service' ? [`${(object as Service).spec.clusterIP} ${object.metadata.name}`] : [],
  );
  expect(had).toHaveLength(2);
  expect(new Set(held)).toEqual(new Set(had));
});

test.each([
  ['standard', ['192.0.2.1']],
  ['ha+dns', ['192.0.2.1', '192.0.2.2', '192.0.2.3']],
])('the Service kubernetes of "%s" has every kube-apiserver behind it', (preset, addresses) => {
  const objects = new Map(bootstrapObjects(presetOf(preset), 1));
  const slice = objects.get('/registry/endpointslices/default/kubernetes') as EndpointSlice;
  expect(slice.endpoints?.flatMap((endpoint) => endpoint.addresses)).toEqual(addresses);
  expect(objects.get('/registry/services/endpoints/default/kubernetes')).toMatchObject({
    subsets: [{ addresses: addresses.map((ip) => ({ ip })) }],
  });
});

test.each(['prometheus', 'prometheus-operator'])(
  'no two Services share a ClusterIP with %s and all other add-ons',
  (monitoring) => {
    const topology = presetOf(`standard+dns+ingress+metrics+${monitoring}+logs+dashboard`);
    const ips = bootstrapObjects(topology, 1)
      .flatMap(([, object]) => (object.kind === 'Service' ? ((object as Service).spec.clusterIPs ?? []) : []))
      .filter((ip) => ip !== 'None');
    expect(ips.length).toBeGreaterThan(6);
    expect(ips).toEqual([...new Set(ips)]);
  },
);

test.each(['standard+dns+ingress+metrics+prometheus+logs+dashboard', 'kubeadm+prometheus-operator'])(
  'every initial object of %s is valid, so that it can be updated',
  (preset) => {
    const errors = bootstrapObjects(presetOf(preset), 1).flatMap(([key, object]) => {
      // Custom resources are validated against their definitions.
      if (kindOf(object.apiVersion, object.kind) === undefined) return [];
      const stored = { ...object, metadata: { ...object.metadata, resourceVersion: '1' } };
      return validateUpdate(stored, stored)
        .filter((error) => !isPrivilegedDisallowedError(error))
        .map((error) => `${key} ${JSON.stringify(error)}`);
    });
    expect(errors).toEqual([]);
  },
);
