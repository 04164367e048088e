import { expect, test } from 'vitest';
import type { Pod } from '../../../src/kube/types/pod.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

const POD = `
apiVersion: v1
kind: Pod
metadata: {name: db}
spec:
  initContainers: [{name: first, image: "busybox:1.36", command: [sleep, "3600"]}]
  containers:
  - name: c
    image: postgres:16
    readinessProbe: {httpGet: {port: 1}}
    envFrom: [{configMapRef: {name: nowhere}}]
`;

test('on nodes that kwok plays everything runs, a Job has done its work, and nobody asks how', () => {
  const played = JSON.stringify({ nodes: [{ name: 'node-0' }], backing: 'kwok' });
  const { apply, wait, type, get } = terminal(played);
  apply(POD);
  type('kubectl create job once --image=busybox -- sh -c "exit 1"');
  wait(8);
  const { status } = get<Pod>('pod db');
  expect(status).toMatchObject({ phase: 'Running', containerStatuses: [{ ready: true, restartCount: 0 }] });
  expect(get('job once')).toMatchObject({ status: { succeeded: 1 } });
  // On a true node the same Pod never gets that far.
  const real = terminal();
  real.apply(POD);
  real.wait(8);
  expect(real.get<Pod>('pod db').status?.phase).toBe('Pending');
});

test('a privileged container is taken, as the recorded cluster and installers do', () => {
  const pod =
    'apiVersion: v1\nkind: Pod\nmetadata: {name: root}\nspec:\n  containers: [{name: c, image: nginx, securityContext: {privileged: true}}]\n';
  expect(terminal().apply(pod)).toBe('pod/root created');
  const bare = terminal(JSON.stringify({ nodes: [{ name: 'node-0' }], backing: 'kwok' }));
  expect(bare.apply(pod)).toBe('pod/root created');
});
