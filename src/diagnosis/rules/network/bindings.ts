/** Ports that are open, but not at the address that a request went to. */
import { isPodActive } from '../../../kube/pods/pod-status.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { linkAt } from '../../findings.ts';
import { isBoundToLoopback } from '../../listening-ports.ts';
import { codeList, kubectl, titleOf } from '../../objects.ts';
import { podSourceOf } from '../../pod-source.ts';
import type { Finding } from '../../rule.ts';
import type { Snapshot } from '../../snapshot.ts';
import { text } from '../../texts.ts';

export function loopbackFindings(
  pod: KeyedObject<Pod>,
  port: number,
  snapshot: Snapshot,
): readonly Finding[] {
  if (!isBoundToLoopback(pod.object, port, (part) => snapshot.trace?.viewStateOf(part))) return [];
  const source = podSourceOf(pod, snapshot);
  const params = { pod: titleOf(pod.object), workload: source.title, port };
  return [
    {
      links: [linkAt(pod.key, text('request.loopback', params), kubectl('logs', pod.object))],
      rootCause: { subject: source.key, value: '127.0.0.1', text: text('request.loopback.cause', params) },
    },
  ];
}

export interface HostPort {
  readonly pod: KeyedObject<Pod>;
  readonly containerPort: number;
}

/** The Pods that have this `hostPort`, on any node. */
export function hostPortsAt(port: number, { objects }: Snapshot): readonly HostPort[] {
  return objects.list<Pod>('pods').flatMap((pod) => {
    const found = pod.object.spec.containers
      .flatMap(({ ports = [] }) => ports)
      .find(({ hostPort }) => hostPort === port);
    const isPlaced = isPodActive(pod.object) && pod.object.spec.nodeName !== undefined;
    return found && isPlaced ? [{ pod, containerPort: found.containerPort }] : [];
  });
}

/** The request went to a node that none of these Pods is on. */
export function wrongNodeFindings(
  hostPorts: readonly HostPort[],
  port: number,
  node: string,
  snapshot: Snapshot,
): readonly Finding[] {
  const nodes = codeList(hostPorts.map(({ pod }) => pod.object.spec.nodeName ?? ''));
  return hostPorts.slice(0, 1).map(({ pod }) => {
    const source = podSourceOf(pod, snapshot);
    const params = { workload: source.title, port, node, nodes };
    return {
      links: [linkAt(pod.key, text('request.host-port', params), kubectl('get', pod.object, '-o wide'))],
      rootCause: {
        subject: source.key,
        field: 'hostPort',
        value: String(port),
        text: text('request.host-port.cause', params),
      },
    };
  });
}
