/** What a part does for the cluster. A fault's story depends on the role of what it hits. */
import { isProgramPart } from '../../../protocol/external-program.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { nodeId } from '../../shapes/things/node.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

/** A fault that hits several roles, such as one on a link, is about the first of them. */
const PATTERNS = {
  etcd: /^etcd-/,
  controllers: /^[\w-]+-controller-manager/,
  scheduler: /^[\w-]+-scheduler/,
  runtime: /^(?:containerd|dockerd|cri-o|dockershim|cri-dockerd)\//,
  kubelet: /^kubelet\//,
  proxy: /^kube-proxy\//,
  policy: /^network-agent\//,
  program: /^process\//,
  client: /^kubectl$/,
  balancer: /^load-balancer/,
  apiserver: /^[\w-]+-apiserver/,
  network: /^kernel\//,
  users: /^(?:clients|browser|\*)$/,
} as const;

export type Role = keyof typeof PATTERNS;

export const ROLES = Object.keys(PATTERNS) as readonly Role[];

export const roleOf = (part: PartId): Role =>
  isProgramPart(part) ? 'client' : (ROLES.find((role) => PATTERNS[role].test(part)) ?? 'program');

export const partsWith = (trace: TraceWindow, role: Role): readonly PartId[] =>
  trace.parts().filter((part) => PATTERNS[role].test(part));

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
