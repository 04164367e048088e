/** Paths on the node's disk that Pods mount. */
import { absolute, isWithin, parentOf } from '../../os/files/paths.ts';
import { lookUp } from '../../os/files/store.ts';
import { directory, entriesBelow, file, type FileTree, inodeOf } from '../../os/files/tree.ts';
import { NODE_OS_RELEASE, standardHostPaths, standardHostPathType } from '../../os/host-paths.ts';
import type { Context } from '../../sim/part.ts';
import type { CriFile, CriMount, CriSecurityContext, HostPathType } from '../../wires/cri.ts';
import { answer } from './answers.ts';
import { filesOf } from './container-env.ts';
import type { Call, ContainerRecord, Reply, RuntimeState } from './types.ts';
import { withDisk } from './volumes.ts';

/** Each volume of the default StorageClass is a directory in this one. */
export const PROVISIONED_ROOT = '/opt/local-path-provisioner';

const POD_DIRECTORIES = '/var/lib/kubelet/pods';

function typeOnDisk(disk: FileTree, path: string): HostPathType | null {
  const entry = disk.get(path);
  if (entry !== undefined && entry !== null)
    return inodeOf(entry).type === 'directory' ? 'Directory' : 'File';
  return entriesBelow(disk, path, 1).length > 0 ? 'Directory' : null;
}

/** The local-path provisioner makes its volumes writable for every user. */
function newDirectory(path: string): CriFile {
  if (path === '/tmp' || path === '/var/tmp') return [path, directory(0o1777)];
  return [path, directory(parentOf(path) === PROVISIONED_ROOT ? 0o777 : 0o755)];
}

export function checkHostPath(
  state: RuntimeState,
  { path, create }: Call<'CheckHostPath'>,
  reply: Reply,
  context: Context,
): RuntimeState {
  const found = typeOnDisk(state.disk, path);
  const parent = standardHostPathType(parentOf(path)) ?? typeOnDisk(state.disk, parentOf(path));
  // FileOrCreate does not create parent directories.
  const created = found === null && (create !== 'File' || parent === 'Directory') ? create : undefined;
  answer(context, reply, { method: 'CheckHostPath', id: reply.id, type: found ?? created ?? null }, 200);
  if (created === undefined) return state;
  return withDisk(state, [created === 'File' ? [path, file('')] : newDirectory(path)]);
}

function standardFile(path: string, { machine }: RuntimeState): CriFile {
  if (path === '/etc/hostname') return [path, `${machine}\n`];
  return [path, path === '/etc/os-release' ? NODE_OS_RELEASE : ''];
}

/** Puts the node's standard paths on its disk when a mount first leads to them, and creates a missing source. */
export function withMountSources(state: RuntimeState, mounts: readonly CriMount[]): RuntimeState {
  const runtime = state.below?.runtime === 'dockerd' ? 'docker' : state.below?.runtime;
  const files: CriFile[] = [];
  for (const { hostPath } of mounts) {
    if (hostPath.startsWith(`${POD_DIRECTORIES}/`)) continue;
    const root = absolute(hostPath, '/');
    const paths = new Map([...standardHostPaths(runtime)].filter(([path]) => isWithin(path, root)));
    paths.set(root, standardHostPathType(root, runtime) ?? 'Directory');
    for (const [path, type] of paths)
      if (path !== '/' && typeOnDisk(state.disk, path) === null)
        files.push(type === 'Directory' ? newDirectory(path) : standardFile(path, state));
  }
  return withDisk(state, files);
}

/** runc's error if a directory is mounted over a file of the image, or a file over a directory. */
export function mountError(state: RuntimeState, record: ContainerRecord): string | undefined {
  const { mounts = [] } = record.spec;
  if (mounts.length === 0) return undefined;
  const image = { ...filesOf(state, record), mounts: [] };
  const wrong = mounts.find(({ hostPath, containerPath }) => {
    const target = lookUp(image, containerPath)?.type;
    const isFile = typeOnDisk(state.disk, hostPath) === 'File';
    return target === (isFile ? 'directory' : 'file');
  });
  if (wrong === undefined) return undefined;
  const { hostPath, containerPath } = wrong;
  return `error during container init: error mounting "${hostPath}" to rootfs at "${containerPath}": mount src=${hostPath}, dst=${containerPath}, flags=MS_BIND|MS_REC: not a directory: Are you trying to mount a directory onto a file (or vice-versa)? Check if the specified host path exists and is the expected type`;
}

/** Why a container with a Localhost profile cannot be created. A profile that exists is not enforced. */
export function profileError({ disk }: RuntimeState, security: CriSecurityContext = {}): string | undefined {
  const { seccompProfile: path, appArmorProfile: name } = security;
  if (name !== undefined)
    return `failed to get container spec opts: failed to generate apparmor spec opts: apparmor profile not found ${name} (Kube Orrery: loading AppArmor profiles is not simulated)`;
  return path === undefined || typeOnDisk(disk, path) === 'File'
    ? undefined
    : `failed to create containerd container: cannot load seccomp profile "${path}": open ${path}: no such file or directory`;
}
