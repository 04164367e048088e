import { expect, test } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

const READER = `apiVersion: v1
kind: Pod
metadata: { name: reader }
spec:
  nodeName: node-1
  containers:
  - name: sh
    image: busybox
    command: [sleep, "3600"]
    volumeMounts: [{ name: log, mountPath: /logs }]
  volumes: [{ name: log, hostPath: { path: /var/log } }]
---
apiVersion: v1
kind: Pod
metadata: { name: talker }
spec:
  nodeName: node-1
  containers: [{ name: sh, image: busybox, command: [sh, -c, "echo hello; echo oh >&2; sleep 3600"] }]
`;

test('what containers print stands in files on their node, as long as there is the Pod', () => {
  const { apply, type, wait } = terminal('standard');
  apply(READER);
  wait(10);
  const run = (line: string) => type(`kubectl exec reader -- ${line}`);
  const [folder = ''] = run('ls /logs/pods')
    .split('\n')
    .filter((name) => name.includes('talker'));
  expect(folder).toMatch(/^default_talker_[-0-9a-f]{36}$/);
  expect(run(`cat /logs/pods/${folder}/sh/0.log`)).toMatch(
    /^2026-01-05T09:00:\d\d\.\d{6}Z stdout F hello\n2026-01-05T09:00:\d\d\.\d{6}Z stderr F oh$/,
  );
  expect(run('ls /logs/containers')).toMatch(/^talker_default_sh-[0-9a-f]{64}\.log$/m);
  type('kubectl delete pod talker --grace-period=1');
  wait(70);
  expect(run('ls /logs/pods')).not.toContain('talker');
});
