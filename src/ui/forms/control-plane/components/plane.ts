/** Which components run, and what each has done during a step. */
import type { Pod } from '../../../../kube/types/pod.ts';
import type { PartId } from '../../../../protocol/ids.ts';
import { podStateOf } from '../../../story/poses/nodes.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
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
}

export interface PlaneNode extends Component {
  readonly isOff: boolean;
  readonly offInSeconds: number;
  readonly pods: readonly Pod[];
  /** The responses that its Pods have given. */
  readonly served: number;
}

export interface Plane {
  readonly etcd: Component;
  readonly apiserver: Component;
  readonly controllers: Component;
  readonly scheduler: Component;
  /** Those that are drawn. */
  readonly nodes: readonly PlaneNode[];
  readonly nodeCount: number;
  readonly pods: readonly Pod[];
  readonly traffic: Responses | undefined;
}

export function planeOf(reading: Reading): Plane {
  const { trace, topology, subjects, sinceUs, us } = reading;
  const pods = subjectPodsOf(reading);
  const requests = trace.eventsBetween(sinceUs, us).filter(isApiRequest);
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
    const hasAsked = requests.some(
      (hop) => parts.includes(hop.from) && hop.verb === method && hop.label.includes(own),
    );
    return { id, parts, fault: faultOf(parts), verb: hasAsked && !hasStartedServer ? verb : undefined };
  };
  const named = (id: string, verb?: Component['verb']) =>
    componentOf(id, topology.components.find((one) => one.id === id)?.parts ?? [], verb);
  const apiserver = named('kube-apiserver');
  const hasStored = subjects.some((key) =>
    trace.objectHistory(key).some(({ atUs }) => atUs > sinceUs && atUs <= us),
  );
  const trafficUs = us - TRAFFIC_SPAN_IN_SECONDS * SECOND_IN_US;
  const nodes = topology.machines.map(({ name }): PlaneNode => {
    const kubelet = componentOf(name, [`kubelet/${name}`], 'status', 'PATCH');
    const here = pods
      // A stopped kubelet has not heard of a new Pod.
      .filter(({ spec, status }) => spec.nodeName === name && (!kubelet.fault || status?.phase !== 'Pending'))
      .toSorted((a, b) => Number(podStateOf(b) === 'failing') - Number(podStateOf(a) === 'failing'));
    const served = here.reduce((sum, pod) => sum + responsesOfPod(trace, podKeyOf(pod), trafficUs, us).ok, 0);
    const off = trace
      .faultsAt(us - 1)
      .find(({ fault }) => fault.kind === 'power-off' && fault.machine === name);
    const offInSeconds = Math.round((us - (off?.sinceUs ?? us)) / SECOND_IN_US);
    return { ...kubelet, pods: here, served, offInSeconds, isOff: kubelet.fault === 'power-off' };
  });
  return {
    apiserver,
    pods,
    etcd: { ...named('etcd'), verb: hasStartedServer ? 'load' : hasStored ? 'store' : undefined },
    controllers: named('kube-controller-manager', 'create'),
    scheduler: named('kube-scheduler', 'bind'),
    traffic: clientsAt(trace, us)?.perSecond ? responsesOf(reading, trafficUs) : undefined,
    nodes: keepTop(nodes, NODES_MAX, (node) => (node.fault ? 2 : Number(node.pods.length > 0))),
    nodeCount: nodes.length,
  };
}
