import { expect, test } from 'vitest';
import { schemaOfKind } from '../../kinds/schema.ts';
import { decodedObject } from './decoded.ts';

test.each([
  [
    'a field',
    { spec: { selector: null, ports: [{ port: 80, name: null }] } },
    { spec: { ports: [{ port: 80 }] } },
  ],
  [
    'an item of a list',
    { spec: { ports: [null], externalIPs: [null] } },
    { spec: { ports: [{}], externalIPs: [''] } },
  ],
  [
    'a value of a map',
    { metadata: { labels: { a: null, b: 'c' } } },
    { metadata: { labels: { a: '', b: 'c' } } },
  ],
  [
    'a field that the kind does not have',
    { spec: { odd: null, type: 'NodePort' } },
    { spec: { type: 'NodePort' } },
  ],
])('null as %s is what Go makes of it', (_where, body, decoded) => {
  expect(decodedObject(body, schemaOfKind('v1', 'Service'))).toEqual(decoded);
});

test('a value of any form may be null', () => {
  const body = { data: { parameters: null } };
  expect(decodedObject(body, schemaOfKind('apps/v1', 'ControllerRevision'))).toEqual(body);
});
