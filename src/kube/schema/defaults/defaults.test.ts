import { describe, expect, it } from 'vitest';
import { applyDefaults } from './defaults.ts';

describe('defaults', () => {
  it('leave a complete object alone', () => {
    const pod = applyDefaults({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'a' },
      spec: { containers: [{ name: 'c', image: 'nginx:1' }] },
    });
    expect((pod.spec.containers[0] as { imagePullPolicy?: string }).imagePullPolicy).toBe('IfNotPresent');
    expect(applyDefaults(pod)).toBe(pod);
  });
});
