/** Reads how a Service's first port maps to its Pods' ports, and a client Pod's latest attempts to use it. */
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Service, ServicePort } from '../../../../kube/types/service.ts';
import { type Evidence, stateOf } from '../../../../protocol/evidence.ts';
import {
  addressOf,
  type Connection,
  connectionOf,
  isDnsQuery,
  requestsUpTo,
} from '../../../trace/traffic/connection.ts';
import { viewStateDetailOf } from '../../../cluster-model/components/view-state-detail.ts';
import { type FormPod, formPodOf, podKeyOf } from '../../parts/pods.ts';
import { hasClusterIp } from '../../parts/traffic.ts';
import type { Reading } from './declaration.ts';
import { addressOfPod, fitPods, forwardedBy, rulesEvidenceOf, selectedBy, slicesOf } from '../service.ts';

const SERVERS_MAX = 3;
const LISTENING_MAX = 2;

interface Socket {
  readonly port: number;
  readonly isOpen: boolean;
  readonly evidence: Evidence;
}

export interface Server extends FormPod {
  readonly address: string;
  readonly sockets: readonly Socket[];
  readonly otherSocketCount: number;
  /** The port that the node's rules forward to. */
  readonly target: number | undefined;
  readonly declared: { readonly containerPort: number; readonly name?: string } | undefined;
}

/** `rule` matches the Service's rule, `miss` has only its address, and `direct` goes to a Pod's IP. */
const PATHS = ['rule', 'miss', 'direct'] as const;

export interface Attempt extends Connection {
  readonly path: (typeof PATHS)[number];
  readonly protocol: string;
}

export interface PortMapping {
  readonly service: Service;
  readonly port: ServicePort;
  /** By the latest write, and no request has used it yet. */
  readonly isTargetChanged: boolean;
  readonly client: FormPod | undefined;
  readonly node: string;
  /** The ports that the node's rule forwards to. */
  readonly targets: readonly number[];
  /** What the node's rule rests on. */
  readonly rules: Evidence;
  readonly servers: readonly Server[];
  readonly folded: readonly Server[];
  /** The latest on each path since the Service or its endpoints changed, in the order of the paths. */
  readonly attempts: readonly Attempt[];
}

const portOf = (endpoint: string): number => Number(endpoint.split(':').at(-1));

function serverOf(reading: Reading, pod: Pod, { targetPort }: ServicePort, rules: readonly string[]): Server {
  const { trace, us } = reading;
  const address = addressOfPod(pod);
  const part = `kernel/${pod.spec.nodeName}`;
  const kernel = viewStateDetailOf(trace.viewStateAt(part, us), 'node-kernel');
  const listening = kernel?.listening[address] ?? [];
  const targets = rules.filter((one) => addressOf(one) === address).map(portOf);
  const ports = new Set([...listening.filter(Boolean).slice(0, LISTENING_MAX), ...targets]);
  const declared = pod.spec.containers.flatMap(({ ports: own = [] }) => own);
  return {
    ...formPodOf(pod, reading),
    address: reading.has('hide:addresses') ? 'IP ?' : address,
    // Port 0 stands for every port.
    sockets: [...ports].map((port) => ({
      port,
      isOpen: listening.includes(port) || listening.includes(0),
      evidence: stateOf(part),
    })),
    otherSocketCount: listening.filter((port) => port > 0 && !ports.has(port)).length,
    target: targets[0],
    declared:
      declared.find(
        ({ name, containerPort }) => (name ?? '') === targetPort || containerPort === targetPort,
      ) ?? declared[0],
  };
}

function attemptsOf(
  reading: Reading,
  service: Service,
  port: ServicePort,
  pods: readonly Pod[],
): readonly Attempt[] {
  if (reading.has('hide:addresses') || reading.has('hide:rules') || reading.has('with:ping')) return [];
  const { trace, us, key } = reading;
  const keys = [key, ...slicesOf(reading, service).map((slice) => slice.key)];
  const changedAtUs = Math.max(...keys.map((one) => trace.objectAt(one, us)?.atUs ?? 0));
  const { clusterIP } = service.spec;
  const recent = requestsUpTo(trace, us)
    .filter((hop) => hop.atUs > changedAtUs && hop.from.startsWith('process/') && !isDnsQuery(hop))
    .slice(0, 20)
    .map((hop) => connectionOf(trace, hop, us));
  const pathOf = ({ destination }: Connection) => {
    if (destination === `${clusterIP}:${port.port}`) return 'rule';
    // The Service's other ports have rules that are not drawn.
    if (addressOf(destination) === clusterIP)
      return service.spec.ports?.some((one) => one.port === portOf(destination)) ? undefined : 'miss';
    return pods.map(addressOfPod).includes(addressOf(destination)) ? 'direct' : undefined;
  };
  const client = recent.find(pathOf)?.client;
  return PATHS.flatMap((path) => {
    const own = recent.find((one) => one.client === client && pathOf(one) === path);
    return own ? { ...own, path, protocol: own.first.verb === 'ping' ? 'ICMP' : 'TCP' } : [];
  });
}

function wasRetargeted({ trace, key, us }: Reading, { targetPort }: ServicePort): boolean {
  const before = trace.objectAt(key, (trace.objectAt(key, us)?.atUs ?? us) - 1)?.object as
    | Service
    | undefined;
  return before !== undefined && before.spec.ports?.[0]?.targetPort !== targetPort;
}

export function portMappingOf(reading: Reading): PortMapping | undefined {
  const { key, cluster, subjects } = reading;
  const service = cluster.index.get<Service>(key);
  const port = service?.spec.ports?.[0];
  if (service === undefined || port === undefined || !hasClusterIp(service)) return undefined;
  const pods = selectedBy(reading, service);
  const attempts = attemptsOf(reading, service, port, pods);
  const named = subjects.find((one) => one.startsWith('pods/') && !pods.map(podKeyOf).includes(one));
  const client = cluster.index.get<Pod>(attempts[0]?.client ?? named ?? '');
  const node = client?.spec.nodeName ?? '';
  const rules = reading.has('hide:rules') ? [] : (forwardedBy(reading, node) ?? []);
  const isReached = (pod: Pod) => attempts.some(({ server }) => server === podKeyOf(pod));
  const [shown, folded] = fitPods(
    pods.map((pod) => ({ ...serverOf(reading, pod, port, rules), isSubject: isReached(pod) })),
    SERVERS_MAX,
  );
  // A packet to a Pod's own IP arrives from below.
  const direct = attempts.find(({ path }) => path === 'direct')?.server;
  return {
    service,
    port,
    isTargetChanged: attempts.length === 0 && wasRetargeted(reading, port),
    client: client && { ...formPodOf(client, reading), isSubject: false },
    node,
    targets: [...new Set(rules.map(portOf))],
    rules: rulesEvidenceOf(reading, node),
    folded,
    servers: shown.toReversed().toSorted((a, b) => Number(a.key === direct) - Number(b.key === direct)),
    attempts,
  };
}
