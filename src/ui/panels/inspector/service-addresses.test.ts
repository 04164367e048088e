import { expect, test } from 'vitest';
import { serviceAddressesOf, formatServiceSelector } from './service-addresses.ts';

const service = (spec: object, ip?: string) => ({
  spec: { clusterIP: '10.96.0.9', ports: [{ port: 80, targetPort: 8080, nodePort: 0 }], ...spec },
  status: { loadBalancer: ip === undefined ? {} : { ingress: [{ ip }] } },
});
const said = (of: object) => serviceAddressesOf(of).map(({ address, why }) => why ?? address);

test('every type of Service has the doors of the one before', () => {
  const open = { ports: [{ port: 80, targetPort: 'http', nodePort: 30_080 }] };
  expect(said(service({ type: 'ClusterIP' }))).toEqual([
    'onlyBalancer',
    'onlyNodePort',
    '10.96.0.9:80',
    ':8080',
  ]);
  expect(said(service({ type: 'NodePort', ...open }))).toEqual([
    'onlyBalancer',
    ':30080',
    '10.96.0.9:80',
    ':http',
  ]);
  expect(said(service({ type: 'LoadBalancer', ...open }))[0]).toBe('pending');
  expect(said(service({ type: 'LoadBalancer', ...open }, '203.0.113.1'))[0]).toBe('203.0.113.1:80');
  expect(said(service({ clusterIP: 'None' }))[2]).toBe('headless');
});

test('a selector is read as kubectl writes it', () => {
  expect(formatServiceSelector(service({ selector: { app: 'web', tier: 'front' } }))).toBe(
    'app=web,tier=front',
  );
  expect(formatServiceSelector(service({}))).toBe('');
});

test('an ExternalName Service has only its alias', () => {
  const spec = { type: 'ExternalName', externalName: 'db.example.com', ports: [{ port: 80 }] };
  expect(said({ spec })).toEqual(['db.example.com']);
});
