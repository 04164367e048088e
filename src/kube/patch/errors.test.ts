import { expect, test } from 'vitest';
import { schemaOfKind } from '../kinds/schema.ts';
import { jsonPatch, type JsonPatchOperation } from './json-patch.ts';
import { strategicMergePatch } from './strategic-merge-patch.ts';

test.each([
  [{ op: 'add' }, 'add operation failed to decode path: missing value'],
  [{ op: 'test' }, 'test operation failed to decode path: operation missing path field: missing value'],
  [{ op: 'replace', path: '', value: 1 }, 'replace operation value must be object or array: %!w(<nil>)'],
])('the JSON patch %j fails', (operation, message) => {
  expect(() => jsonPatch({}, [operation as JsonPatchOperation])).toThrow(message);
});

test('a strategic merge patch cannot merge a list of lists', () => {
  const finalizers = (list: readonly unknown[]) => ({ metadata: { finalizers: list } });
  expect(() => strategicMergePatch(finalizers([]), finalizers([[]]), schemaOfKind('v1', 'Pod'))).toThrow(
    expect.objectContaining({ message: 'lists of lists are not supported', code: 422 }),
  );
});
