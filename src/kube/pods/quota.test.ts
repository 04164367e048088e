import { describe, expect, it } from 'vitest';
import { addUsage, matchesQuotaScopes, usageOf } from './quota.ts';
import type { Pod } from '../types/pod.ts';

describe('quotas', () => {
  it('count only what they limit, and only in their scopes', () => {
    const pod: Pod = { apiVersion: 'v1', kind: 'Pod', metadata: {}, spec: { containers: [{ name: 'c' }] } };
    expect(addUsage({ pods: '1' }, usageOf('pods', pod, 0), { pods: '4' })).toEqual({ pods: '2' });
    const quota = (scopes: readonly string[]) => ({
      apiVersion: 'v1',
      kind: 'ResourceQuota',
      metadata: {},
      spec: { scopes },
    });
    expect(matchesQuotaScopes(quota(['BestEffort']), 'pods', pod)).toBe(true);
    expect(matchesQuotaScopes(quota(['Terminating']), 'pods', pod)).toBe(false);
    expect(matchesQuotaScopes(quota(['BestEffort']), 'services', pod)).toBe(false);
  });
});
