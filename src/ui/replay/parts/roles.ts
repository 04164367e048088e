/** What a part does for the cluster. A fault's story depends on the role of what it hits. */
import { isProgramPart } from '../../../protocol/external-program.ts';
import { ANYONE } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { componentOf } from '../../cluster-model/components/map-element.ts';
import { nodeId } from '../../shapes/things/node.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

/** The components of each role. A fault that hits several roles, such as one on a link, is about the first of them. */
const COMPONENTS = {
  etcd: ['etcd'],
  controllers: ['kube-controller-manager', 'karmada-controller-manager'],
  scheduler: ['kube-scheduler', 'karmada-scheduler'],
  runtime: ['containerd', 'dockerd', 'cri-o', 'dockershim', 'cri-dockerd'],
  kubelet: ['kubelet'],
  proxy: ['kube-proxy'],
  policy: ['network-agent'],
  program: ['process'],
  client: ['kubectl'],
  balancer: ['load-balancer'],
  apiserver: ['kube-apiserver'],
  network: ['kernel'],
  users: ['clients', 'browser', ANYONE],
} as const;

export type Role = keyof typeof COMPONENTS;

export const ROLES = Object.keys(COMPONENTS) as readonly Role[];

const ROLE_OF_COMPONENT: ReadonlyMap<string, Role> = new Map(
  ROLES.flatMap((role) => COMPONENTS[role].map((component) => [component, role] as const)),
);

/** It goes by the ID, because a fault may name a part that has left, or a link's end that is no part. */
export const roleOf = (part: PartId): Role =>
  isProgramPart(part) ? 'client' : (ROLE_OF_COMPONENT.get(componentOf(part)) ?? 'program');

export const partsWith = (trace: TraceWindow, role: Role): readonly PartId[] =>
  trace.parts().filter((part) => ROLE_OF_COMPONENT.get(componentOf(part)) === role);

export const machineOf = (trace: TraceWindow, us: number, part: PartId): string =>
  part.split('/')[1] ?? trace.viewStateAt(part, us)?.place ?? '';

/** The Pod of a container's process. */
export const podKeyOf = (part: PartId): string | undefined =>
  part.startsWith('process/') ? `pods/${part.split('/').slice(2, 4).join('/')}` : undefined;

const CARDS: Readonly<Partial<Record<Role, string>>> = {
  etcd: 'etcd',
  controllers: 'controllers',
  scheduler: 'scheduler',
  client: 'client',
  balancer: 'apiserver',
  apiserver: 'apiserver',
  users: 'users',
};

/** Empty for a client or a part of the control plane. */
export const nodeOf = (part: PartId): string => (CARDS[roleOf(part)] ? '' : (part.split('/')[1] ?? ''));

/** The ID of the box that stands for a part. */
export const cardOf = (part: PartId): string => CARDS[roleOf(part)] ?? nodeId(nodeOf(part));

/** Without its machine. A container's process has the name of its container. */
export const shortNameOf = (part: PartId): string => part.split('/').at(podKeyOf(part) ? -1 : 0) ?? part;
