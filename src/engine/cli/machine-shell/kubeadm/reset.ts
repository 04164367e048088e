/** `kubeadm reset` on a worker. Models kubeadm cmd/reset.go and cmd/phases/reset. */
import type { Flags } from '../../../../base/getopt.ts';
import { KUBERNETES_DIRECTORY, PKI_DIRECTORY } from '../../../../kube/kubeadm/pki.ts';
import { call } from '../crictl/calls.ts';
import { print, type ProgramContext, ProgramError, type Subroutine } from '../program.ts';
import { attempt } from './api.ts';
import { type Command, confirm, isSet, NotSimulated, phase } from './command.ts';
import { runShell, say } from './host.ts';

const DIRECTORIES = [`${KUBERNETES_DIRECTORY}/manifests`, '/var/lib/kubelet', PKI_DIRECTORY];
const FILES = ['admin', 'super-admin', 'kubelet', 'bootstrap-kubelet', 'controller-manager', 'scheduler'].map(
  (name) => `${KUBERNETES_DIRECTORY}/${name}.conf`,
);

function* removePods(context: ProgramContext): Subroutine<void> {
  const { sandboxes } = yield* call(context, { method: 'ListPodSandbox' }, 'ListPodSandbox');
  for (const { id: sandbox } of sandboxes) {
    yield* call(context, { method: 'StopPodSandbox', sandbox }, 'done');
    yield* call(context, { method: 'RemovePodSandbox', sandbox }, 'done');
  }
}

function* reset(context: ProgramContext, flags: Flags): Subroutine<void> {
  const { machine } = context;
  if (machine.etcd.some((member) => member.machine === machine.name))
    throw new NotSimulated('kubeadm reset on a control plane node');
  if (!isSet(flags, 'force')) {
    yield* print(
      "[reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.",
      'stderr',
    );
    yield* phase('preflight', confirm(context, 'reset'));
  }
  yield* say('[preflight] Running pre-flight checks', '[reset] Stopping the kubelet service');
  yield* runShell('systemctl stop kubelet');
  yield* say('[reset] Unmounting mounted directories in "/var/lib/kubelet"');
  const failure = yield* attempt(removePods(context));
  if (failure instanceof ProgramError)
    yield* print(`[reset] Failed to remove containers: ${failure.message}`, 'stderr');
  yield* runShell(`rm -rf ${[...DIRECTORIES.map((path) => `${path}/*`), ...FILES].join(' ')}`);
  yield* say(
    `[reset] Deleting contents of directories: [${DIRECTORIES.join(' ')}]`,
    `[reset] Deleting files: [${FILES.join(' ')}]`,
    '',
    'The reset process does not perform cleanup of CNI plugin configuration,',
    'network filtering rules and kubeconfig files.',
  );
}

export const RESET_COMMAND: Command = {
  usage: '[--force]',
  flags: { values: { 'ignore-preflight-errors': [] }, switches: { force: ['f'] } },
  unsupported: 'cert-dir cleanup-tmp-dir config cri-socket',
  run: reset,
};
