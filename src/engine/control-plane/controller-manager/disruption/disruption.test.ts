import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../../kube/types/pod.ts';
import { statusFor } from './testing/adapter.ts';

describe('the disruption controller', () => {
  it('allows nothing for Pods whose controller has no scale', () => {
    const budget = {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: 'pdb', namespace: 'default', generation: 1 },
      spec: { maxUnavailable: 1, selector: {} },
    };
    const owner = { apiVersion: 'apps/v1', kind: 'DaemonSet', name: 'agent', uid: 'u', controller: true };
    const metadata = { name: 'a', namespace: 'default', ownerReferences: [owner] };
    const pod: Pod = { apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers: [] } };
    expect(statusFor({ budget, owners: [], pods: [pod] })).toMatchObject({
      disruptionsAllowed: 0,
      conditions: [
        { reason: 'SyncFailed', message: 'daemonsets.apps does not implement the scale subresource' },
      ],
    });
  });
});
