/** Checks a Service's target ports against the Pods that it selects. */
import { memoizeByIdentity } from '../../base/collections/memo.ts';
import type { ContainerPort } from '../types/pod.ts';
import type { ServicePort } from '../types/service.ts';
import { fieldsAt } from './fields.ts';
import type { KeyedObject, ObjectIndex } from './object-index.ts';
import type { ListeningPorts, Relation } from './relation.ts';
import { podTemplateOf } from './workloads.ts';

const cacheOf = memoizeByIdentity<object, { ports?: readonly ContainerPort[] }>(() => ({}));

/** The ports that the containers of a Pod or of a workload's template declare. */
export function declaredPortsOf(entry: KeyedObject): readonly ContainerPort[] {
  return (cacheOf(entry.object).ports ??= readDeclaredPorts(entry));
}

function readDeclaredPorts(entry: KeyedObject): readonly ContainerPort[] {
  const template = podTemplateOf(entry);
  if (template === undefined) return [];
  return ['spec.containers[].ports[]', 'spec.initContainers[].ports[]']
    .flatMap((path) => fieldsAt(template, path))
    .map(({ value }) => value as unknown as ContainerPort);
}

export const servicePortsOf = ({ object }: KeyedObject): readonly ServicePort[] =>
  fieldsAt({ path: '', value: object }, 'spec.ports[]').map(({ value }) => value as unknown as ServicePort);

/** The port number that a Service port leads to in a Pod; undefined for a name that the Pod does not declare. */
export function targetPortIn(port: ServicePort, declared: readonly ContainerPort[]): number | undefined {
  const target = port.targetPort ?? port.port;
  if (typeof target === 'number') return target;
  return declared.find(
    ({ name, protocol }) => name === target && (protocol ?? 'TCP') === (port.protocol ?? 'TCP'),
  )?.containerPort;
}

/** Marks the edges from a Service to the Pods in which one of its target ports leads nowhere. */
export function withPortChecks(
  index: ObjectIndex,
  service: KeyedObject,
  edges: readonly Relation[],
  listeningPorts: ListeningPorts | undefined,
): readonly Relation[] {
  const ports = servicePortsOf(service);
  const declared = edges.map(({ to }) => {
    const object = index.get(to);
    return object === undefined ? [] : declaredPortsOf({ key: to, object });
  });
  // Pods of different kinds may share a Service, each serving some of its named ports.
  const unnamed = ports.findIndex((port) => declared.every((own) => targetPortIn(port, own) === undefined));
  return edges.map((edge, i) => {
    if (edge.broken !== undefined) return edge;
    const own = declared[i] ?? [];
    if (unnamed >= 0)
      return withoutPort(
        edge,
        ports,
        unnamed,
        own.flatMap(({ name }) => name ?? []),
      );
    const listening = edge.to.startsWith('pods/') ? listeningPorts?.(edge.to) : undefined;
    if (listening === undefined) return edge;
    const closed = firstClosedPort(ports, own, listening);
    return closed < 0 ? edge : withoutPort(edge, ports, closed, listening.map(String));
  });
}

/** A declared but unused port beside one that works (443 beside 80) is common and harmless. */
function firstClosedPort(
  ports: readonly ServicePort[],
  declared: readonly ContainerPort[],
  listening: readonly number[],
): number {
  const targets = ports.map((port) =>
    (port.protocol ?? 'TCP') === 'TCP' ? targetPortIn(port, declared) : undefined,
  );
  const isServing = targets.some((target) => target !== undefined && listening.includes(target));
  return targets.findIndex(
    (target) =>
      target !== undefined &&
      !listening.includes(target) &&
      !(isServing && declared.some(({ containerPort }) => containerPort === target)),
  );
}

function withoutPort(
  edge: Relation,
  ports: readonly ServicePort[],
  i: number,
  available: readonly string[],
): Relation {
  const port = String(ports[i]?.targetPort ?? ports[i]?.port);
  return { ...edge, field: `spec.ports[${i}].targetPort`, broken: { reason: 'no-port', port, available } };
}
