/** Chooses the nodes and Pods to draw. The least relevant ones share a row or a slot. */
import { isPodActive } from '../../../../kube/pods/pod-status.ts';
import { isSystemObject } from '../../../../kube/relations/app.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { lastWriteOf } from '../rule-sync.ts';
import { type Evidence, observedAll } from '../../../../protocol/evidence.ts';
import { nodeStateAt } from '../../../cluster-model/nodes/node-state.ts';
import { partFaultOn } from '../../../cluster-model/components/part-fault.ts';
import { podId } from '../../../shapes/things/pod.ts';
import { type FormPod, formPodOf } from '../../parts/pods.ts';
import type { Reading } from './declaration.ts';
import { isServed, type TracedRequest } from '../outcomes.ts';
import type { Plan } from './plan.ts';
import type { Replacement } from './replacement.ts';

export interface Slot {
  readonly id: string;
  readonly pods: readonly FormPod[];
  /** Undefined if it only counts its Pods. */
  readonly pod: FormPod | undefined;
  readonly address: string;
  readonly served: readonly TracedRequest[];
  /** Its Pod has been deleted and replaced. */
  readonly isGone?: boolean;
}

export interface NodeRow {
  /** Empty if it stands for several. */
  readonly name: string;
  readonly nodes: readonly string[];
  readonly fault: string;
  readonly isOff: boolean;
  /** Set if kube-proxy is a subject. It is empty while kube-proxy runs. */
  readonly proxyFault: string | undefined;
  /** kube-proxy's latest write, if it is a subject. */
  readonly write?: Evidence | undefined;
  readonly slots: readonly Slot[];
}

const NODES_MAX = 3;
const PODS_MAX = 2;

/** The most relevant ones in their given order, and the rest. */
function split<T>(all: readonly T[], count: number, rankOf: (one: T) => number): readonly [T[], T[]] {
  const kept = new Set(all.toSorted((a, b) => rankOf(b) - rankOf(a)).slice(0, count));
  return [all.filter((one) => kept.has(one)), all.filter((one) => !kept.has(one))];
}

export const GONE_ID = 'replaced-pod';

/** The deleted Pod keeps a place on its node, above its replacement if that is there too. */
export function withReplaced(
  reading: Reading,
  rows: readonly NodeRow[],
  { old, evidence, by }: Replacement,
): readonly NodeRow[] {
  const pod: FormPod = { ...formPodOf(old, reading), evidence, state: 'off' };
  const gone: Slot = {
    id: GONE_ID,
    pods: [],
    pod,
    address: old.status?.podIP ?? '',
    served: [],
    isGone: true,
  };
  return rows.map((one) => {
    if (one.name !== old.spec.nodeName) return one;
    const slots = one.slots.filter((slot) => slot.pod?.key !== pod.key);
    const at = slots.findIndex((slot) => slot.pod?.key === by);
    return { ...one, slots: slots.toSpliced(Math.max(0, at), 0, gone) };
  });
}

export function rowsOf(reading: Reading, plan: Plan): readonly NodeRow[] {
  const { trace, us, t, topology, cluster, subjects } = reading;
  const { service, endpoints, hasTypes, stream, flows, followed } = plan;
  const stops = (followed ? [followed] : flows).flatMap(({ entry, end }) => [entry, end]);
  const podRankOf = ({ key }: { readonly key: string }) =>
    4 * Number(stops.some(({ pod }) => pod === key)) +
    2 * Number(subjects.includes(key)) +
    Number(endpoints.some(({ pod }) => pod === key));
  // The namespace's other Pods could call the Service, or are those that its selector misses.
  const isNeighbour = (pod: Pod) =>
    (hasTypes || endpoints.length === 0) &&
    isPodActive(pod) &&
    (service ? pod.metadata.namespace === service.namespace : !isSystemObject(pod));
  const pods = cluster.index
    .list<Pod>('pods')
    .filter((one) => podRankOf(one) > 0 || isNeighbour(one.object))
    .toSorted((a, b) => (a.key < b.key ? -1 : 1));
  const podsOn = (nodes: readonly string[]) =>
    pods.filter(({ object }) => nodes.includes(object.spec.nodeName ?? ''));
  const slotOf = (id: string, own: readonly FormPod[], pod?: FormPod): Slot => ({
    id,
    pods: own,
    pod,
    address: cluster.index.get<Pod>(pod?.key ?? '')?.status?.podIP ?? '',
    served: stream.filter((one) => isServed(one) && own.some(({ key }) => key === one.end.pod)),
  });
  const rowOf = (
    name: string,
    nodes: readonly string[],
    fault: string,
    isOff = false,
    faultyPart?: string,
  ): NodeRow => {
    const all = podsOn(nodes).map(({ object }) => formPodOf(object, reading));
    const isCrowded = topology.machines.length > NODES_MAX && all.length > PODS_MAX;
    const [named, rest] = split(
      all,
      name === '' ? 0 : PODS_MAX - Number(isCrowded),
      (pod) => podRankOf(pod) + 4 * Number(pod.state === 'failing'),
    );
    const slots = named.map((pod) => slotOf(podId(pod.key), [pod], isOff ? { ...pod, state: 'off' } : pod));
    if (rest.length > 0) slots.push(slotOf(`more-pods:${name}`, rest));
    const proxy = `kube-proxy/${name}`;
    const stopped = partFaultOn(trace, us, proxy);
    if (!subjects.includes(proxy)) return { name, nodes, fault, isOff, slots, proxyFault: undefined };
    const proxyFault = stopped ? t(`canvas.fault.${stopped}`) : '';
    const write = observedAll([lastWriteOf(trace, proxy, us)]);
    return { name, nodes, isOff, slots, proxyFault, write, fault: faultyPart === proxy ? '' : fault };
  };
  const [named, rest] = split(
    topology.machines.map((machine) => ({ name: machine.name, ...nodeStateAt(t, trace, us, machine) })),
    NODES_MAX,
    ({ name, fault }) =>
      8 * Number(subjects.includes(`nodes/${name}`) || fault !== '') +
      4 * Number(stops.some(({ node }) => node === name)) +
      2 * Number(flows.some(({ entry }) => entry.node === name)) +
      Number(podsOn([name]).length > 0),
  );
  const rows = named.map(({ name, fault, isOff, faultyPart }) =>
    rowOf(name, [name], fault, isOff, faultyPart),
  );
  const [others, n] = [rest.map(({ name }) => name), rest.filter(({ fault }) => fault !== '').length];
  return others.length === 0 ? rows : [...rows, rowOf('', others, n > 0 ? t('entrance.faulty', { n }) : '')];
}
