import { expect, test } from 'vitest';
import type { Pod } from '../../../kube/types/pod.ts';
import { terminal } from '../../world/testing/terminal.ts';

test('kubectl debug adds an ephemeral container that runs once and leaves the Pod ready', () => {
  const { type, get } = terminal();
  type('kubectl run web --image=nginx:1.27', 10);
  expect(type('kubectl debug web --image=busybox:1.36 -c once --attach -- echo hello', 5)).toMatch(
    /^hello$/m,
  );
  expect(type('kubectl debug web -it --image=busybox:1.36', 5)).toMatch(
    /^Defaulting debug container name to debugger-\w{5}\./,
  );
  expect(type('wget -qO- localhost', 2)).toContain('Welcome to nginx!');
  type('exit', 20);
  expect(type('kubectl logs web -c once')).toBe('hello');
  expect(type('kubectl get pod web')).toMatch(/web +1\/1 +Running +0/);
  expect(get<Pod>('pod web').status?.ephemeralContainerStatuses).toMatchObject([
    { name: 'once', restartCount: 0, state: { terminated: { exitCode: 0 } } },
    { restartCount: 0, state: { terminated: {} } },
  ]);
  expect(type('kubectl describe pod web')).toMatch(/Ephemeral Containers:\n +once:/);
  expect(type('kubectl debug web')).toBe('error: you must specify --image when not using --copy-to.');
  expect(type('kubectl debug web -it --image=busybux', 20)).toMatch(
    /Warning: container debugger-\w+: .*busybux/,
  );
});

test('kubectl debug copies a Pod that crashes, and opens a shell on a node', () => {
  const { type, get } = terminal();
  type('kubectl run app --image=busybox:1.36 -- false', 5);
  type('kubectl debug app --copy-to=app-debug -c app -- sleep 600', 6);
  const copy = get<Pod>('pod app-debug');
  expect(copy.metadata.labels).toBeUndefined();
  expect(copy.status?.containerStatuses).toMatchObject([{ name: 'app', ready: true }]);
  expect(type('kubectl debug node/node-2 -it --image=busybox:1.36', 8)).toContain(
    'Creating debugging pod node-debugger-node-2-',
  );
  expect(type('cat /host/etc/hostname')).toBe('node-2');
});
