import { expect, test } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

function afterEdit(component: string, edit: string) {
  const at = terminal('kubeadm-1+single-cp');
  const file = `/etc/kubernetes/manifests/${component}.yaml`;
  at.wait(11);
  at.type('ssh cp-1');
  at.type(`cp ${file} /tmp/good.yaml; sed -i '${edit}' ${file}`, 35);
  const isRunning = () => {
    const { simulator } = at.timeline;
    return simulator.runningOf(simulator.indexOf(`${component}/cp-1`)).status === 'running';
  };
  return { ...at, isRunning, restore: () => at.type(`cp /tmp/good.yaml ${file}`, 20) };
}

const JOURNAL = 'journalctl -u kubelet';
const LOGS = 'cat /var/log/pods/kube-system_kube-*/*/*.log';

test.each([
  ['kube-apiserver', 's/^kind/ kind/', JOURNAL, "couldn't parse as pod(yaml: line 2"],
  ['kube-apiserver', 's/:v1.36/:v1.63/', JOURNAL, 'kube-apiserver:v1.63.3: not found'],
  [
    'kube-apiserver',
    's/- kube-apiserver/- kube-api/',
    'crictl inspect $(crictl ps -aq)',
    'executable file not found',
  ],
  ['kube-apiserver', 's/:2379/:2380/', LOGS, 'dial tcp 127.0.0.1:2380: connect: connection refused'],
  ['kube-apiserver', 's,etcd/ca.crt,ca.crt,', LOGS, 'certificate signed by unknown authority'],
  [
    'kube-apiserver',
    's/apiserver.crt/server.crt/',
    LOGS,
    'open /etc/kubernetes/pki/server.crt: no such file',
  ],
  [
    'kube-scheduler',
    's,--kubeconfig=/etc,--kubeconfig=/opt,',
    'kubectl -n kube-system logs kube-scheduler-cp-1',
    'stat /opt/',
  ],
  ['kube-controller-manager', 's,path: /etc/kubernetes/pki,path: /pki,', LOGS, 'pki/ca.crt: no such file'],
])(
  '%s does not run after %s, and runs again once the manifest is restored',
  (component, edit, command, error) => {
    const { type, isRunning, restore } = afterEdit(component, edit);
    expect(isRunning()).toBe(false);
    expect(type(command, 2)).toContain(error);
    restore();
    expect(isRunning()).toBe(true);
  },
);

test('a changed flag that has no effect in the model says so in the log', () => {
  const { type, isRunning } = afterEdit(
    'kube-controller-manager',
    's/tokencleaner/tokencleaner,-deployment/',
  );
  expect(isRunning()).toBe(true);
  expect(type(LOGS)).toContain('changing --controllers is not simulated');
});
