/** CRI calls as Docker's API has them. Models core/docker_container.go, docker_sandbox.go, docker_image.go and naming.go of cri-dockerd, which were pkg/kubelet/dockershim. */
import type { CriRequest, CriResources } from '../../wires/cri.ts';
import type { DockerRequest } from '../../wires/docker.ts';

/** Whose sandbox it is, as its checkpoint on the node's disk says. */
export interface Checkpoint {
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  readonly attempt: number;
}

export type DockerCall = Pick<DockerRequest, 'method' | 'path' | 'body'>;
type Call<M extends CriRequest['method']> = Extract<CriRequest, { readonly method: M }>;

const PAUSE_IMAGE = 'registry.k8s.io/pause:3.10';
const POD_LABELS = { 'io.kubernetes.docker.type': 'podsandbox' };

const get = (path: string): DockerCall => ({ method: 'GET', path, body: null });
const post = (path: string, body: unknown = null): DockerCall => ({ method: 'POST', path, body });
const filtered = (type: string) =>
  get(`/containers/json?all=1&filters={"label":["io.kubernetes.docker.type=${type}"]}`);

/** `k8s_nginx_web_default_UID_0`: how Docker calls what a kubelet makes. */
const nameOf = (container: string, { namespace, name, uid }: Checkpoint, attempt: number): string =>
  `k8s_${container}_${name}_${namespace}_${uid}_${attempt}`;

const labelsOf = ({ namespace, name, uid }: Checkpoint, container: string) => ({
  'io.kubernetes.container.name': container,
  'io.kubernetes.pod.name': name,
  'io.kubernetes.pod.namespace': namespace,
  'io.kubernetes.pod.uid': uid,
});

/** The first of two calls for a sandbox: its pause container, which holds the namespaces. */
export function createPause(call: Call<'RunPodSandbox'>): DockerCall {
  const { hostNetwork, names } = call;
  return post(`/containers/create?name=${nameOf('POD', call, call.attempt)}`, {
    Hostname: names?.hostname ?? call.name,
    Image: PAUSE_IMAGE,
    Labels: { ...labelsOf(call, 'POD'), ...POD_LABELS },
    // The network plugin of Kubernetes is to set it up, and not Docker.
    HostConfig: { NetworkMode: hostNetwork ? 'host' : 'none', OomScoreAdj: -998 },
  });
}

export const startContainerCall = (container: string): DockerCall => post(`/containers/${container}/start`);

const dockerResources = ({ memoryLimitInBytes = 0, cpuLimitInCores = 0 }: CriResources) => ({
  ...(memoryLimitInBytes > 0 ? { Memory: memoryLimitInBytes } : {}),
  ...(cpuLimitInCores > 0 ? { CpuPeriod: 100_000, CpuQuota: Math.round(cpuLimitInCores * 100_000) } : {}),
});

function createContainer({ sandbox, spec }: Call<'CreateContainer'>, pod: Checkpoint): DockerCall {
  const { name, image, command, args, env, attempt, mounts = [], workingDir } = spec;
  return post(`/containers/create?name=${nameOf(name, pod, attempt)}`, {
    Image: image,
    ...(command.length > 0 ? { Entrypoint: command } : {}),
    ...(args.length > 0 ? { Cmd: args } : {}),
    Env: env.map(([variable, value]) => `${variable}=${value}`),
    ...(workingDir === undefined ? {} : { WorkingDir: workingDir }),
    Labels: { ...labelsOf(pod, name), 'io.kubernetes.docker.type': 'container' },
    HostConfig: {
      Binds: mounts.map(
        ({ hostPath, containerPath, readOnly }) => `${hostPath}:${containerPath}${readOnly ? ':ro' : ''}`,
      ),
      NetworkMode: `container:${sandbox}`,
      IpcMode: `container:${sandbox}`,
      ...dockerResources(spec),
    },
  });
}

const NOBODY: Checkpoint = { namespace: '', name: '', uid: '', attempt: 0 };

// One branch a method of the interface.
// oxlint-disable-next-line complexity
export function dockerRequestOf(call: CriRequest, pod: Checkpoint = NOBODY): DockerCall {
  switch (call.method) {
    case 'RunPodSandbox':
      return createPause(call);
    case 'StopPodSandbox':
      return post(`/containers/${call.sandbox}/stop?t=10`);
    case 'RemovePodSandbox':
      return { method: 'DELETE', path: `/containers/${call.sandbox}?v=1&force=1`, body: null };
    // The real adapter inspects the sandbox, and enters its network namespace itself.
    case 'PortForward':
    case 'PortForwardData':
    case 'PodSandboxStatus':
      return get(`/containers/${call.sandbox}/json`);
    case 'ListPodSandbox':
      return filtered('podsandbox');
    case 'ListContainers':
    case 'ListContainerStats':
      return filtered('container');
    case 'ListImages':
      return get('/images/json');
    case 'ImageStatus':
      return get(`/images/${call.image}/json`);
    case 'PullImage':
      return post(`/images/create?fromImage=${call.image}`);
    case 'RemoveImage':
      return { method: 'DELETE', path: `/images/${call.image}`, body: null };
    case 'CreateContainer':
      return createContainer(call, pod);
    case 'StartContainer':
      return startContainerCall(call.container);
    case 'StopContainer':
      return post(`/containers/${call.container}/stop?t=${call.timeoutInSeconds}`);
    case 'RemoveContainer':
      return { method: 'DELETE', path: `/containers/${call.container}?v=1&force=1`, body: null };
    case 'ContainerStatus':
      return get(`/containers/${call.container}/json`);
    case 'ReadLog':
      return get(`/containers/${call.container}/logs?stdout=1&stderr=1${call.follow ? '&follow=1' : ''}`);
    case 'ExecSync':
      return post(`/containers/${call.container}/exec`, { Cmd: call.command, AttachStdout: true });
    case 'Attach':
      return post(`/containers/${call.container}/attach?stream=1&stdin=1`, call.stdin);
    case 'Probe':
      return call.target.by === 'exec'
        ? post(`/containers/${call.container}/exec`, { Cmd: call.target.command, AttachStdout: true })
        : get(`/containers/${call.container}/json`);
    case 'UpdateRuntimeConfig':
    case 'Status':
      return get('/info');
    case 'Version':
      return get('/version');
    // Docker turns its logs itself; the adapter only looks whether the container runs.
    case 'ReopenContainerLog':
      return get(`/containers/${call.container}/json`);
    case 'Interrupt':
      return get(`/exec/${call.call}/json`);
    case 'UpdateContainerResources':
      return post(`/containers/${call.container}/update`, dockerResources(call.resources));
    // The real kubelet does these itself. They have no Docker request, and the wire says so.
    case 'CheckHostPath':
    case 'WriteFiles':
      return post(`(model only: ${call.method})`);
  }
}
