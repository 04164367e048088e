/** Outside kubeadm, a member of etcd does not keep its data in the machine's files, so removing them has no effect. */
import { absolute } from '../../../os/files/paths.ts';
import type { KubectlConfig } from '../types.ts';

export const ETCD_DATA_NOTICE =
  'kube-orrery: losing etcd\'s data is not simulated on this cluster, so etcd keeps it. Try this on a "kubeadm" preset.';

/** The data, or a directory above it. A glob that matches nothing arrives as it was typed. */
const DATA_PATH = /^\/var(?:\/lib(?:\/etcd(?:\/\*|\/member(?:\/.*)?)?)?)?\/?$/;

export interface ToolCall {
  readonly name: string;
  readonly operands: readonly string[];
  readonly cwd: string;
  readonly machine: string;
}

export function removesUnmodeledData(
  config: KubectlConfig,
  { name, operands, cwd, machine }: ToolCall,
): boolean {
  if (machine === '' || config.isLegacy || (name !== 'rm' && name !== 'mv')) return false;
  const removed = name === 'mv' ? operands.slice(0, -1) : operands;
  return (
    removed.some((path) => DATA_PATH.test(absolute(path, cwd))) &&
    config.kubeadmControlPlanes === undefined &&
    config.machineOf?.(machine).services['etcd'] !== undefined
  );
}
