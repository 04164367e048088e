import { expect, test } from 'vitest';
import { SortedMap } from '../../base/collections/sorted-map.ts';
import { sizeOnWire } from './wire-size.ts';

test('the size of a body is that of its JSON, also the second time', () => {
  const pod = { metadata: { name: 'a "b"' }, spec: { gone: undefined, list: [1.5, null, true] } };
  const body = { none: undefined, empty: [{}, []], entries: [pod, pod], keys: SortedMap.from([['k', pod]]) };
  expect(sizeOnWire(body)).toBe(JSON.stringify(body).length);
  expect(sizeOnWire(new Map([[1, 'a']]))).toBe('[[1,"a"]]'.length);
});
