/** The OCI bundle of a container: what runc is told. Models pkg/oci of containerd and of moby, and the spec generator of CRI-O. */
import type { OciConfig } from '../../wires/oci.ts';
import { imageOfContainer } from './container-env.ts';
import { argvOf } from './programs.ts';
import { credentialsOf } from './security.ts';
import type { ContainerRecord, RuntimeConfig, RuntimeState, Sandbox } from './types.ts';

type Runtime = RuntimeConfig['name'];

const FOLDERS: Readonly<Record<Runtime, string>> = {
  containerd: '/run/containerd/io.containerd.runtime.v2.task/k8s.io',
  dockerd: '/run/containerd/io.containerd.runtime.v2.task/moby',
  'cri-o': '/run/containers/storage/overlay-containers',
};
const SCOPES: Readonly<Record<Runtime, string>> = {
  containerd: 'cri-containerd',
  dockerd: 'docker',
  'cri-o': 'crio',
};
const PATH = 'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
const CPU_PERIOD_IN_US = 100_000;

export const bundleOf = (runtime: Runtime, id: string): string => `${FOLDERS[runtime]}/${id}`;

const cgroupOf = (runtime: Runtime, podUid: string, id: string): string =>
  `kubepods-pod${podUid.replaceAll('-', '_')}.slice:${SCOPES[runtime]}:${id}`;

/** Of the pause container: new namespaces of every kind but the network's, which is there before it. */
export const pauseConfig = (runtime: Runtime, sandbox: Sandbox): OciConfig => ({
  ociVersion: '1.2.0',
  process: { args: ['/pause'], env: [PATH], cwd: '/' },
  root: { path: 'rootfs' },
  hostname: sandbox.names.hostname,
  mounts: [],
  linux: {
    namespaces: [
      { type: 'pid' },
      { type: 'ipc' },
      { type: 'uts' },
      { type: 'mount' },
      ...(sandbox.hostNetwork ? [] : [{ type: 'network' }]),
    ],
    cgroupsPath: cgroupOf(runtime, sandbox.podUid, sandbox.id),
    resources: {},
  },
});

/** Where a container finds the namespaces of its Pod: at the pause container's process, or where CRI-O's pinns has pinned them. */
function sharedNamespaces(runtime: Runtime, { id, pid = 0 }: Sandbox) {
  const pinned = (folder: string) => `/var/run/${folder}/${id.slice(0, 12)}`;
  const isPinned = runtime === 'cri-o';
  return [
    { type: 'ipc', path: isPinned ? pinned('ipcns') : `/proc/${pid}/ns/ipc` },
    { type: 'uts', path: isPinned ? pinned('utsns') : `/proc/${pid}/ns/uts` },
    { type: 'network', path: isPinned ? pinned('netns') : `/proc/${pid}/ns/net` },
  ];
}

export function containerConfig(
  state: RuntimeState,
  runtime: Runtime,
  record: ContainerRecord,
  sandbox: Sandbox,
): OciConfig {
  const { spec, info } = record;
  const { memoryLimitInBytes = 0, cpuLimitInCores = 0, mounts = [], env, workingDir = '/' } = spec;
  const image = imageOfContainer(state, record);
  const { uid, gid, groups } = credentialsOf(spec, image, runtime);
  const quota = Math.round(cpuLimitInCores * CPU_PERIOD_IN_US);
  return {
    ociVersion: '1.2.0',
    process: {
      args: argvOf(spec, image),
      env: [PATH, ...env.map(([name, value]) => `${name}=${value}`)],
      cwd: workingDir,
      ...(uid + gid > 0 && { user: { uid, gid, additionalGids: groups } }),
    },
    root: { path: 'rootfs', ...(spec.security?.isRootReadOnly && { readonly: true }) },
    hostname: sandbox.names.hostname,
    mounts: mounts.map(({ containerPath, hostPath }) => ({ destination: containerPath, source: hostPath })),
    linux: {
      namespaces: [{ type: 'pid' }, { type: 'mount' }, ...sharedNamespaces(runtime, sandbox)],
      cgroupsPath: cgroupOf(runtime, info.podUid, info.id),
      resources: {
        ...(memoryLimitInBytes > 0 ? { memory: { limit: memoryLimitInBytes } } : {}),
        ...(quota > 0 ? { cpu: { quota, period: CPU_PERIOD_IN_US } } : {}),
      },
    },
  };
}
