/** The unit files and the programs of a machine's services, as their packages install them. */
import { lookupTable } from '../../../base/lookup.ts';
import { file, symlink } from '../../os/files/tree.ts';
import { enablementPath, packagedUnitPath } from '../../os/systemd-unit.ts';
import type { Inode } from '../../wires/files.ts';

const ELF = '\u007FELF';

export const isBinaryOf = (program: string, text: string): boolean =>
  text.startsWith(ELF) && text.includes(program);

const DESCRIPTIONS: Readonly<Record<string, readonly [description: string, documentation: string]>> =
  lookupTable({
    containerd: ['containerd container runtime', 'https://containerd.io'],
    kubelet: ['kubelet: The Kubernetes Node Agent', 'https://kubernetes.io/docs/'],
  });

function unitText(name: string): string {
  const [description = name, documentation] = DESCRIPTIONS[name] ?? [];
  return `[Unit]
Description=${description}
${documentation === undefined ? '' : `Documentation=${documentation}\n`}After=network-online.target

[Service]
ExecStart=/usr/bin/${name}
Restart=always
StartLimitInterval=0
RestartSec=${name === 'kubelet' ? 10 : 5}

[Install]
WantedBy=multi-user.target
`;
}

const KUBELET_DROP_IN = `[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
# Written by "kubeadm init" and "kubeadm join". It sets KUBELET_KUBEADM_ARGS.
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
# For the administrator's own flags, in KUBELET_EXTRA_ARGS.
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
`;

export function unitFiles(names: readonly string[]): Readonly<Record<string, string | Inode>> {
  const files: Record<string, string | Inode> = { '/lib/systemd': symlink('/usr/lib/systemd') };
  for (const name of names) {
    files[`/usr/bin/${name}`] = file(`${ELF} ${name}\n`, 0o755);
    files[packagedUnitPath(name)] = unitText(name);
    files[enablementPath(name)] = symlink(packagedUnitPath(name));
  }
  if (!names.includes('kubelet')) return files;
  return {
    ...files,
    [`${packagedUnitPath('kubelet')}.d/10-kubeadm.conf`]: KUBELET_DROP_IN,
    '/etc/default/kubelet': 'KUBELET_EXTRA_ARGS=\n',
  };
}
