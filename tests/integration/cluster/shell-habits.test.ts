import { expect, test } from 'vitest';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';
import { SETUP_SESSION } from '../../../src/protocol/terminal.ts';

test("history lists the lines of its own shell, and never a lab's setup", () => {
  const { type, act } = terminal();
  act({ kind: 'kubectl', session: SETUP_SESSION, line: 'echo secret' });
  type('echo a');
  type('ssh node-1');
  expect(type('history')).toBe('    1  history');
  type('exit');
  expect(type('history | head -2')).toBe('    1  echo a\n    2  ssh node-1');
  expect(type('history -d 1; history 1')).toBe('    3  history -d 1; history 1');
  expect(type('history x')).toContain('history: x: numeric argument required');
  expect(type('history -d 99')).toContain('history: 99: history position out of range');
  type('history -c');
  expect(type('history')).toBe('    1  history');
  expect(type('echo "a!b" !!'), 'a saved line is never expanded').toBe('a!b !!');
});

test('setting up completion succeeds quietly', () => {
  const { type } = terminal();
  for (const name of ['kubectl', 'helm'])
    expect(
      type(`source <(${name} completion bash) && complete -o default -F __start_${name} k; echo $?`),
    ).toBe('0');
  expect(type('kubectl completion')).toContain('error: Shell not specified.');
  expect(type('kubectl completion csh')).toContain('error: Unsupported shell type "csh".');
});

test('ps shows the flags that a static Pod was started with', () => {
  const { type, wait } = terminal('kubeadm+single-cp');
  wait(11);
  type('ssh cp-1');
  expect(type('ps aux | grep etcd')).toMatch(/ etcd --.*--data-dir=\/var\/lib\/etcd/);
  type('systemctl stop kubelet');
  type('sed -i s/leader-elect=true/leader-elect=false/ /etc/kubernetes/manifests/kube-scheduler.yaml');
  expect(type('ps -ef | grep kube-scheduler')).toContain('--leader-elect=true');
  type('systemctl start kubelet', 30);
  expect(type('ps ax | grep kube-scheduler')).toContain('--leader-elect=false');
});
