import { describe, expect, test } from 'vitest';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Action } from '../../../protocol/action.ts';
import { busybox, pod, S, world } from './testing/kubelet-world.ts';
import type { Manifest } from './types.ts';

const KEY = '/api/v1/namespaces/default/pods/app-node-1';

const manifest: Manifest = {
  file: '/etc/kubernetes/manifests/app.yaml',
  pod: {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'app', labels: { app: 'a' } },
    spec: { containers: [{ name: 'c', ...busybox(['sleep', '3600']) }] },
  },
};

function node(script: Parameters<typeof world>[0] = [], manifests: readonly Manifest[] = [manifest]) {
  const w = world(script, undefined, { manifests });
  const act = (action: Action) => {
    w.simulator.inject(action);
    w.run(w.simulator.nowUs);
  };
  const mirror = () => w.objects.get(KEY) as Pod | undefined;
  const started = () => w.cri().filter((verb) => verb === 'StartContainer').length;
  const asked = (method: string) =>
    w.log.filter((line) => line.startsWith(`${method} /api/v1/namespaces/default/pods`));
  return { ...w, act, mirror, started, asked };
}

describe('a Pod in a file on the node', () => {
  test('is shown by a mirror that belongs to the node and says how the Pod is', () => {
    const { run, mirror, asked } = node();
    run(12 * S);
    const shown = mirror();
    const hash = shown?.metadata.annotations?.['kubernetes.io/config.hash'];
    expect(hash).toMatch(/^[\da-f]{32}$/);
    expect(shown?.metadata).toMatchObject({
      name: 'app-node-1',
      labels: { app: 'a' },
      annotations: {
        'kubernetes.io/config.mirror': hash,
        'kubernetes.io/config.source': 'file',
        'kubernetes.io/config.seen': expect.stringMatching(/^2027-/),
      },
      ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: 'node-1', controller: true }],
    });
    expect(shown?.spec).toMatchObject({
      nodeName: 'node-1',
      tolerations: [{ operator: 'Exists', effect: 'NoExecute' }],
    });
    expect(shown?.status).toMatchObject({ phase: 'Running', containerStatuses: [{ ready: true }] });
    expect(asked('POST')).toHaveLength(1);
  });

  test('runs while there is no API server, which learns of it later', () => {
    const { run, act, mirror, started } = node();
    act({ kind: 'fault', fault: { kind: 'crash', part: 'api' } });
    run(20 * S);
    expect([started(), mirror()]).toEqual([1, undefined]);
    act({ kind: 'heal-all' });
    run(50 * S);
    expect(mirror()?.status?.phase).toBe('Running');
  });

  test('goes on when somebody deletes its mirror: the kubelet makes another', () => {
    const { run, mirror, started, asked } = node([{ atUs: 15 * S, delete: 'app-node-1' }]);
    run(14 * S);
    const before = mirror();
    run(40 * S);
    const after = mirror();
    expect(after?.metadata.uid).not.toBe(before?.metadata.uid);
    expect(after?.metadata.deletionTimestamp).toBeUndefined();
    expect(after?.status?.containerStatuses).toEqual(before?.status?.containerStatuses);
    expect([started(), asked('DELETE').length, asked('POST').length]).toEqual([1, 1, 2]);
  });

  test('is not run twice when the kubelet begins anew', () => {
    const { run, act, mirror, started } = node();
    run(12 * S);
    act({ kind: 'fault', fault: { kind: 'crash', part: 'kubelet' } });
    run(15 * S);
    act({ kind: 'heal-all' });
    run(40 * S);
    expect(started()).toBe(1);
    expect(mirror()?.status?.containerStatuses?.[0]).toMatchObject({ ready: true, restartCount: 0 });
  });

  test('when its file is not there any more, the mirror that is left is taken away and never run', () => {
    const stale = pod('old', busybox(['sleep', '3600']));
    const object = {
      ...stale,
      metadata: { ...stale.metadata, annotations: { 'kubernetes.io/config.mirror': 'abc' } },
    };
    const { run, objects, started } = node([{ atUs: 2 * S, object }], []);
    run(10 * S);
    expect([objects.has('/api/v1/namespaces/default/pods/old'), started()]).toEqual([false, 0]);
  });
});
