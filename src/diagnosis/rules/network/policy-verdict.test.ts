import { expect, test } from 'vitest';
import type { KubeObject } from '../../../kube/json/value.ts';
import { type KeyedObject, ObjectIndex } from '../../../kube/relations/object-index.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { type Direction, sidesThatBlock } from './policy-verdict.ts';

const metadata = { name: 'db', namespace: 'default' };
const pod: KeyedObject<Pod> = {
  key: 'pods/default/db',
  object: { apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers: [] } },
};
const db = { address: '10.244.1.5', pod };
const ipBlock = { cidr: '172.16.0.0/16', except: ['172.16.1.0/24', '172.16.9.9/32'] };
const policy: KubeObject = {
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata,
  spec: {
    podSelector: {},
    policyTypes: ['Ingress', 'Egress'],
    ingress: [{ from: [{ ipBlock }] }],
    egress: [{ to: [{ ipBlock }] }],
  },
};
const objects = new ObjectIndex([{ key: 'networkpolicies.networking.k8s.io/default/db', object: policy }]);

test.each<[string, readonly Direction[]]>([
  ['172.16.2.1', []],
  ['172.16.1.1', ['ingress', 'egress']],
  ['172.16.9.9', ['ingress', 'egress']],
  ['172.17.2.1', ['ingress', 'egress']],
])('an ipBlock allows its range without the exceptions: %s is blocked in %j', (address, expected) => {
  const blocked = [
    { from: { address }, to: db },
    { from: db, to: { address } },
  ].flatMap((ends) => sidesThatBlock({ ...ends, protocol: 'TCP', port: 5432 }, objects));
  expect(blocked.map(({ direction }) => direction)).toEqual(expected);
});
