import { expect, test } from 'vitest';
import { mapElementOf } from './map-element.ts';

test('a program is its Pod on the map, a kernel its node, and all else itself', () => {
  expect(mapElementOf('process/node-1/default/web/nginx')).toBe('pods/default/web');
  expect(mapElementOf('kernel/node-2')).toBe('nodes/node-2');
  for (const id of ['kubelet/node-1', 'pods/default/web', 'etcd-1', '', 'a~b'])
    expect(mapElementOf(id)).toBe(id);
});
