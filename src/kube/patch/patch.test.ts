import { createThreeWayPatch } from './three-way.ts';
import { describe, expect, it } from 'vitest';
import { schemaOfKind } from '../kinds/schema.ts';
import { strategicMergePatch } from './strategic-merge-patch.ts';

describe('patches', () => {
  it('share what they do not change', () => {
    const pod = {
      metadata: { name: 'a' },
      spec: { containers: [{ name: 'c', image: 'x' }] },
      status: { phase: 'Pending' },
    };
    const patched = strategicMergePatch(pod, { status: { phase: 'Running' } }, schemaOfKind('v1', 'Pod'));
    expect(patched.spec).toBe(pod.spec);
    expect(patched.status.phase).toBe('Running');
    expect(strategicMergePatch(pod, { status: { phase: 'Pending' } }, schemaOfKind('v1', 'Pod'))).toBe(pod);
  });
});

it('a list with a dash that nothing follows makes no patch, and says why', () => {
  const podOf = (containers: readonly unknown[]) => ({ spec: { containers } });
  const live = podOf([{ name: 'web' }]);
  expect(() =>
    createThreeWayPatch(live, podOf([{ name: 'web' }, null]), live, schemaOfKind('v1', 'Pod')),
  ).toThrow('list element types are not identical');
});
