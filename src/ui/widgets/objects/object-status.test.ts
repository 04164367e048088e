import { describe, expect, it } from 'vitest';
import { objectStatus } from './object-status.ts';

const TIME = '2026-01-05T09:00:00Z';
const statusOf = (apiVersion: string, kind: string, spec: object, status: object, metadata = {}) =>
  objectStatus({ apiVersion, kind, metadata: { name: 'web', ...metadata }, spec, status });
const deployment = (status: object) => statusOf('apps/v1', 'Deployment', { replicas: 2 }, status);
const conditions = (type: string, status: string, reason = '') => ({
  conditions: [{ type, status, reason, lastTransitionTime: TIME }],
});

describe('objectStatus', () => {
  it('counts desired and ready replicas', () => {
    const settled = { replicas: 2, updatedReplicas: 2 };
    expect(deployment({ ...settled, readyReplicas: 2 })).toEqual({
      glyph: 'ready',
      word: 'Ready',
      desired: 2,
      ready: 2,
    });
    expect(deployment({ ...settled, readyReplicas: 1 })).toMatchObject({ word: 'NotReady', ready: 1 });
  });

  it('does not call a rollout ready while old Pods serve', () => {
    const rolling = { replicas: 3, updatedReplicas: 1, readyReplicas: 2 };
    expect(deployment(rolling)).toMatchObject({ glyph: 'pending', word: 'Progressing' });
    expect(
      deployment({ ...rolling, ...conditions('Progressing', 'False', 'ProgressDeadlineExceeded') }),
    ).toMatchObject({ glyph: 'failed', word: 'ProgressDeadlineExceeded', since: TIME });
  });

  it('accepts old Pods that a StatefulSet partition keeps', () => {
    const updateStrategy = { type: 'RollingUpdate', rollingUpdate: { partition: 1 } };
    const status = { replicas: 2, updatedReplicas: 1, readyReplicas: 2 };
    expect(statusOf('apps/v1', 'StatefulSet', { replicas: 2, updateStrategy }, status)?.word).toBe('Ready');
  });

  it('uses the words that kubectl prints', () => {
    const containerStatuses = [
      { name: 'web', restartCount: 3, state: { waiting: { reason: 'CrashLoopBackOff' } } },
    ];
    expect([
      statusOf('v1', 'Pod', { containers: [{ name: 'web' }] }, { phase: 'Running', containerStatuses }),
      statusOf('v1', 'Node', { unschedulable: true }, conditions('Ready', 'True')),
      statusOf('batch/v1', 'Job', {}, conditions('Failed', 'True')),
      statusOf('v1', 'PersistentVolumeClaim', {}, { phase: 'Bound' }),
      statusOf('v1', 'Service', { type: 'LoadBalancer' }, {}),
    ]).toMatchObject([
      { glyph: 'warning', word: 'CrashLoopBackOff' },
      { glyph: 'warning', word: 'Ready,SchedulingDisabled' },
      { glyph: 'failed', word: 'Failed' },
      { glyph: 'ready', word: 'Bound' },
      { glyph: 'pending', word: 'Pending' },
    ]);
  });

  it('reads the conditions of custom resources, whatever else they hold', () => {
    const parents = [conditions('Accepted', 'True'), conditions('ResolvedRefs', 'False', 'BackendNotFound')];
    expect(statusOf('gateway.networking.k8s.io/v1', 'HTTPRoute', {}, { parents })?.word).toBe(
      'BackendNotFound',
    );
    expect(statusOf('example.com/v1', 'Widget', {}, { conditions: [null, 'x'], phase: 7 })).toBeUndefined();
  });

  it('has no status for a ConfigMap until it is being deleted', () => {
    expect(statusOf('v1', 'ConfigMap', {}, {})).toBeUndefined();
    expect(statusOf('v1', 'ConfigMap', {}, {}, { deletionTimestamp: TIME })).toEqual({
      glyph: 'terminating',
      word: 'Terminating',
      since: TIME,
    });
  });
});
