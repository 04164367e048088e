/** The standard world with somebody who begins the Ingress controller for each of its Pods that runs, as the runtime does for programs that it knows. */
import { type Claims, signToken } from '../../../kube/api/service-account-token.ts';
import { TOKEN_FILE } from '../../os/service-account.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { Context, DynamicComponent, Part } from '../../sim/part.ts';
import { Timeline } from '../../sim/timeline.ts';
import {
  type Change,
  createInformers,
  handleInformers,
  type InformerSet,
  startInformers,
} from '../../client-go/informer.ts';
import { createIngressInContainer } from '../../addons/ingress/ingress-nginx/in-container.ts';
import type { ContainerInfo } from '../../addons/ingress/ingress-nginx/container-info.ts';
import { createWorld } from '../world.ts';

const SECOND = 1_000_000;
const APISERVER: PartId = 'kube-apiserver/cp-1';
const KEEPER: PartId = 'keeper';
const BEGINNING = 'ingress/';

function begin(pod: Pod, context: Context): void {
  const { name = '', namespace = '' } = pod.metadata;
  const machine = pod.spec.nodeName ?? '';
  const kernel = `kernel/${machine}`;
  const account = pod.spec.serviceAccountName;
  const claims = {
    sub: `system:serviceaccount:${namespace}:${account}`,
    'kubernetes.io': { namespace, serviceaccount: { name: account, uid: '' } },
  } as Claims;
  const config: ContainerInfo = {
    container: `${namespace}/${name}/controller`,
    containerId: name,
    files: { [TOKEN_FILE]: signToken(claims, '') },
    kernel,
    machine,
    runtime: KEEPER,
    address: pod.status?.podIP ?? '',
    argv: pod.spec.containers[0]?.args ?? [],
  };
  const links = [
    { peer: kernel, wire: 'syscall' },
    { peer: APISERVER, wire: 'http' },
  ] as const;
  context.launch({ id: BEGINNING + name, kind: 'process', config, links });
}

/** A Pod that runs gets its program; one that is to go has it asked to end, and one that is gone has none. */
function follow(change: Change, context: Context): void {
  if (change.type === 'synced') return;
  const pod = change.object as Pod;
  const id = `${BEGINNING}${pod.metadata.name ?? ''}`;
  const wasRunning = change.type === 'update' && (change.old as Pod).status?.phase === 'Running';
  if (change.type === 'delete') return context.dismiss(id);
  if (pod.metadata.deletionTimestamp && wasRunning) return context.signalProcess(id, 'SIGTERM');
  if (pod.status?.phase === 'Running' && !wasRunning) begin(pod, context);
}

const keeper: Part<InformerSet> = {
  id: KEEPER,
  kind: 'runtime',
  title: KEEPER,
  machine: '',
  start: (_disk, context) => {
    const client = {
      name: 'pods',
      channel: 0,
      apiserver: APISERVER,
      userAgent: 'test',
      credential: 'system:kube-controller-manager',
      qps: 0,
      burst: 0,
    };
    const path = '/api/v1/namespaces/ingress-nginx/pods';
    return startInformers(createInformers(client, [{ name: 'pods', path }]), context);
  },
  handle: (set, delivery, context) => {
    const step = handleInformers(set, delivery, context);
    for (const change of step.changes) follow(change, context);
    return step.set;
  },
  survive: () => undefined,
  viewState: () => {
    throw new Error('the keeper has no face');
  },
};

export function ingressWorld(seed = 42) {
  const { config } = createWorld('standard', seed);
  const { process } = config.dynamicComponents ?? {};
  const dynamicComponents = {
    ...config.dynamicComponents,
    process: (dynamicComponent: DynamicComponent) =>
      dynamicComponent.id.startsWith(BEGINNING) || process === undefined
        ? (createIngressInContainer(dynamicComponent, APISERVER) as unknown as Part)
        : process(dynamicComponent),
  };
  const timeline = Timeline.start({
    ...config,
    dynamicComponents,
    parts: [...config.parts, keeper as unknown as Part],
    links: [...config.links, { a: KEEPER, b: APISERVER, wire: 'http' }],
  });
  timeline.run(5 * SECOND);
  return timeline;
}
