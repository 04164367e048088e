/** Which components run, and what each has done during a step. */
import type { Pod } from '../../../../kube/types/pod.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { KUBECTL } from '../../../cluster-model/components/topology.ts';
import { transactionOf } from '../../api/exchange.ts';
import { allOf, type Cited, type Evidence, observedAll, stateOf } from '../../../../protocol/evidence.ts';
import type { PartId } from '../../../../protocol/ids.ts';
import { podStateOf } from '../../../story/poses/nodes.ts';
import { cardOfPart, lastHop, SECOND_IN_US } from '../../../trace/hop-search.ts';
import { clientsAt, responsesOfPod } from '../../../trace/traffic/responses.ts';
import { type PartFault, partFaultOn } from '../../../cluster-model/components/part-fault.ts';
import { isApiRequest } from '../../../cluster-model/objects/writes.ts';
import { type Responses, responsesOf } from '../../api/client-responses.ts';
import { keepTop } from '../../parts/fold.ts';
import { podKeyOf } from '../../parts/pods.ts';
import { subjectPodsOf } from '../../parts/subjects.ts';
import type { Reading } from './declaration.ts';

const NODES_MAX = 3;
export const TRAFFIC_SPAN_IN_SECONDS = 5;

export interface Component {
  readonly id: string;
  readonly parts: readonly PartId[];
  /** Set if none of its replicas runs. */
  readonly fault: PartFault | null;
  /** Its request during the step. */
  readonly verb: 'store' | 'load' | 'create' | 'bind' | 'status' | undefined;
  /** Those requests. Without a verb, the latest one on its link to kube-apiserver, if there was one. */
  readonly link: Evidence | undefined;
}

export interface PlaneNode extends Component, Cited {
  readonly isOff: boolean;
  readonly offInSeconds: number;
  readonly pods: readonly Pod[];
  /** Set if its Pods have just served requests. */
  readonly served: Evidence | undefined;
}

export interface Plane {
  readonly etcd: Component;
  readonly apiserver: Component;
  readonly controllers: Component;
  readonly scheduler: Component;
  /** Those that are drawn. */
  readonly nodes: readonly PlaneNode[];
  readonly foldedNodes: readonly PlaneNode[];
  /** kubectl's latest request. */
  readonly client: Evidence | undefined;
  readonly pods: readonly Pod[];
  readonly traffic: Responses | undefined;
}

/** Longer than any running component stays silent. */
const LINK_SPAN_IN_SECONDS = 60;

function servedBy({ trace, us }: Reading, pods: readonly Pod[], sinceUs: number): Evidence | undefined {
  const keys = pods.map(podKeyOf).filter((key) => responsesOfPod(trace, key, sinceUs, us).ok > 0);
  const request = lastHop(trace.traffic, us, TRAFFIC_SPAN_IN_SECONDS, ({ to }) =>
    keys.includes(cardOfPart(to)),
  );
  // Under heavy traffic, the trace has only a sample of the requests.
  const [first, ...others] = keys
    .flatMap((key) => trace.dynamicComponents.inPod(key, us))
    .map((part) => stateOf(part));
  return observedAll([request]) ?? (first && allOf(first, ...others));
}

export function planeOf(reading: Reading): Plane {
  const { trace, topology, subjects, sinceUs, us } = reading;
  const pods = subjectPodsOf(reading);
  const events = trace.eventsBetween(sinceUs, us);
  const requests = events.filter(isApiRequest);
  const latest = (test: (hop: HopEvent) => boolean) =>
    observedAll([lastHop(trace, us, LINK_SPAN_IN_SECONDS, (hop) => hop.role === 'request' && test(hop))]);
  const own = `/namespaces/${pods[0]?.metadata.namespace}/pods`;
  // A fault at the instant of a hold belongs to the next step.
  const faultOf = (parts: readonly PartId[], atUs = us - 1) =>
    parts.map((part) => partFaultOn(trace, atUs, part)).reduce((a, b) => a && b, 'stop');
  const servers = topology.components.find(({ id }) => id === 'kube-apiserver')?.parts ?? [];
  // Every component catches up then, which is beside the point.
  const hasStartedServer = faultOf(servers, sinceUs - 1) !== null && faultOf(servers) === null;
  const componentOf = (
    id: string,
    parts: readonly PartId[],
    verb?: Component['verb'],
    method = 'POST',
  ): Component => {
    const asked = requests.filter(
      (hop) => parts.includes(hop.from) && hop.verb === method && hop.label.includes(own),
    );
    const acted = verb && !hasStartedServer ? observedAll(asked) : undefined;
    const link = acted ?? latest((hop) => parts.includes(hop.from) && isApiRequest(hop));
    return { id, parts, fault: faultOf(parts), verb: acted && verb, link };
  };
  const named = (id: string, verb?: Component['verb']) =>
    componentOf(id, topology.components.find((one) => one.id === id)?.parts ?? [], verb);
  const apiserver = named('kube-apiserver');
  const storage = observedAll(
    hasStartedServer
      ? events.filter(
          (one) =>
            one.kind === 'hop' &&
            one.wire === 'etcd' &&
            one.role === 'answer' &&
            trace.hopById(one.exchange)?.verb === 'Range',
        )
      : events.flatMap((one) =>
          one.kind === 'object' && subjects.includes(one.key) ? transactionOf(trace, one) : [],
        ),
  );
  const trafficUs = us - TRAFFIC_SPAN_IN_SECONDS * SECOND_IN_US;
  const nodes = topology.machines.map(({ name }): PlaneNode => {
    const kubelet = componentOf(name, [`kubelet/${name}`], 'status', 'PATCH');
    const here = pods
      // A stopped kubelet has not heard of a new Pod.
      .filter(({ spec, status }) => spec.nodeName === name && (!kubelet.fault || status?.phase !== 'Pending'))
      .toSorted((a, b) => Number(podStateOf(b) === 'failing') - Number(podStateOf(a) === 'failing'));
    const served = servedBy(reading, here, trafficUs);
    const evidence = reading.cluster.evidenceOf(`nodes/${name}`);
    const off = trace
      .faultsAt(us - 1)
      .find(({ fault }) => fault.kind === 'power-off' && fault.machine === name);
    const offInSeconds = Math.round((us - (off?.sinceUs ?? us)) / SECOND_IN_US);
    return { ...kubelet, evidence, pods: here, served, offInSeconds, isOff: kubelet.fault === 'power-off' };
  });
  const shown = keepTop(nodes, NODES_MAX, (node) => (node.fault ? 2 : Number(node.pods.length > 0)));
  return {
    apiserver,
    pods,
    etcd: {
      ...named('etcd'),
      verb: storage && (hasStartedServer ? 'load' : 'store'),
      link: storage ?? latest(({ wire }) => wire === 'etcd'),
    },
    controllers: named('kube-controller-manager', 'create'),
    scheduler: named('kube-scheduler', 'bind'),
    traffic: clientsAt(trace, us)?.perSecond ? responsesOf(reading, trafficUs) : undefined,
    nodes: shown,
    foldedNodes: nodes.filter((node) => !shown.includes(node)),
    client: latest((hop) => hop.from === KUBECTL && isApiRequest(hop)),
  };
}
