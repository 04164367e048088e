import { expect, test } from 'vitest';
import { fromUnstructuredError } from './from-unstructured.ts';

test.each<[object, string | undefined]>([
  [{ spec: { replicas: 2, template: { spec: { containers: [] } } } }, undefined],
  [{ spec: { replicas: 'two' } }, 'unrecognized type: int32'],
  [{ spec: { replicas: 1.5 } }, 'cannot convert float64 to int32'],
  [{ spec: { paused: 1 } }, 'unrecognized type: bool'],
  [{ metadata: { labels: { a: 1 } } }, 'cannot convert int64 to string'],
  [{ metadata: { labels: [] } }, 'cannot restore map from slice'],
  [{ spec: { template: { spec: { containers: { name: 'a' } } } } }, 'cannot restore slice from map'],
  [{ spec: 'x' }, 'cannot restore struct from: string'],
])('%j', (fields, problem) => {
  expect(fromUnstructuredError({ ...fields }, 'apps/v1', 'Deployment')).toBe(problem);
});
