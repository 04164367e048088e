/**
 * Finds a Service's backend Pods in the trace, and the timing of each termination that happened under
 * traffic.
 */
import type { Pod } from '../../../kube/types/pod.ts';
import type { HopEvent, PhaseEvent } from '../../../protocol/trace.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import { clientsAt, isSending } from '../../trace/traffic/responses.ts';
import { serviceForAddress, servicesAt, type ServiceView } from '../../trace/traffic/services.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';

/** Times are virtual microseconds; what has not happened yet is at infinity. */
const LATER = Number.POSITIVE_INFINITY;

/** One who answered behind the Service that people ask: from when on, and where. */
export interface BackendPod {
  readonly pod: string;
  readonly address: string;
  readonly node: string;
  readonly fromUs: number;
  /** From when on an EndpointSlice says that it is not ready, or does not name it any more. */
  readonly awayAtUs: number;
  /** The slice that says so. */
  readonly slice: string;
}

/** A Pod that was ended while people asked, and what that set off: nobody is to be sent there any more, and its container ends. Neither waits for the other. */
export interface PodTermination {
  readonly pod: string;
  readonly name: string;
  readonly node: string;
  /** The request that began it: DELETE, or POST for an eviction. */
  readonly verb: string;
  readonly askedAtUs: number;
  readonly awayAtUs: number;
  /** When each node's kube-proxy had written rules without it, by node. */
  readonly proxies: readonly { readonly node: string; readonly writtenAtUs: number }[];
  /** The hook that runs before SIGTERM, in a few words of the manifest (`sleep 5 s`); empty without one. */
  readonly preStop: string;
  /** When the kubelet turned to it. */
  readonly turnedAtUs: number;
  /** SIGTERM; at infinity for a container that ended by itself. */
  readonly termAtUs: number;
  readonly exitAtUs: number;
}

interface SliceLike {
  readonly metadata?: { readonly labels?: Readonly<Record<string, string>> };
  readonly endpoints?:
    | readonly {
        readonly addresses?: readonly string[];
        readonly conditions?: { readonly ready?: boolean };
        readonly targetRef?: { readonly kind?: string; readonly namespace?: string; readonly name?: string };
        readonly nodeName?: string;
      }[]
    | null;
}

/** The Service that people outside ask, up to the end of what is known. */
export function requestedService(trace: TraceWindow): ServiceView | undefined {
  const us = trace.frontierUs;
  const url = clientsAt(trace, us)?.url ?? '';
  return url === '' ? undefined : serviceForAddress(servicesAt(trace, us), url);
}

/** All Pods that were ever ready behind a Service, in the order in which they came. */
export function backendPodsOf(trace: TraceWindow, { namespace, name }: ServiceView): readonly BackendPod[] {
  const seats = new Map<string, BackendPod>();
  const prefix = `endpointslices.discovery.k8s.io/${namespace}/`;
  for (const { key, object } of trace.objectsAt(trace.frontierUs, prefix)) {
    if ((object as SliceLike).metadata?.labels?.['kubernetes.io/service-name'] !== name) continue;
    let ready: ReadonlySet<string> = new Set();
    for (const version of trace.objectHistory(key)) {
      const now = readyIn(version.object as SliceLike | null);
      for (const [pod, place] of now)
        seats.set(pod, {
          ...(seats.get(pod) ?? { pod, ...place, fromUs: version.atUs, slice: key }),
          awayAtUs: LATER,
        });
      for (const pod of ready) {
        const seat = seats.get(pod);
        if (seat !== undefined && !now.has(pod)) seats.set(pod, { ...seat, awayAtUs: version.atUs });
      }
      ready = new Set(now.keys());
    }
  }
  return [...seats.values()].sort((a, b) => a.fromUs - b.fromUs);
}

function readyIn(slice: SliceLike | null): ReadonlyMap<string, Pick<BackendPod, 'address' | 'node'>> {
  const found = new Map<string, Pick<BackendPod, 'address' | 'node'>>();
  for (const { addresses, conditions, targetRef, nodeName = '' } of slice?.endpoints ?? [])
    if (targetRef?.kind === 'Pod' && conditions?.ready !== false)
      found.set(`pods/${targetRef.namespace ?? ''}/${targetRef.name ?? ''}`, {
        address: addresses?.[0] ?? '',
        node: nodeName,
      });
  return found;
}

/** Those of the Pods that were deleted while people asked, the first one first. */
export function terminatedBackends(trace: TraceWindow, seats: readonly BackendPod[]): readonly BackendPod[] {
  return seats
    .filter(
      ({ pod, awayAtUs }) =>
        awayAtUs !== LATER && isSending(clientsAt(trace, awayAtUs)) && deletionOf(trace, pod) !== undefined,
    )
    .sort((a, b) => a.awayAtUs - b.awayAtUs);
}

/** The first version of a Pod that is to go. */
function deletionOf(trace: TraceWindow, pod: string) {
  return trace
    .objectHistory(pod)
    .find(({ object }) => (object as Pod | null)?.metadata.deletionTimestamp !== undefined);
}

export function podTerminationOf(trace: TraceWindow, seat: BackendPod): PodTermination {
  const { pod, node, awayAtUs } = seat;
  const name = pod.slice(pod.lastIndexOf('/') + 1);
  const stored = deletionOf(trace, pod);
  const storedAtUs = stored?.atUs ?? awayAtUs;
  const asked = requestFor(trace, pod, storedAtUs);
  const container = containerOf(trace, seat, storedAtUs);
  return {
    pod,
    name,
    node,
    verb: asked?.verb ?? 'DELETE',
    askedAtUs: asked?.atUs ?? storedAtUs,
    awayAtUs,
    proxies: proxiesWithout(trace, seat),
    preStop: preStopOf(stored?.object as Pod | undefined),
    ...container,
  };
}

/** An apiserver answers sooner than this. */
const ASKED_MAX_IN_US = 1_000_000;

/** The request to delete or evict the Pod that came last before it was marked. */
function requestFor(trace: TraceWindow, pod: string, storedAtUs: number): HopEvent | undefined {
  const [, namespace = '', name = ''] = pod.split('/');
  const path = `/namespaces/${namespace}/pods/${name}`;
  const { hops } = trace;
  for (let i = countUpTo(hops, storedAtUs, (hop) => hop.atUs) - 1; i >= 0; i -= 1) {
    const hop = hops[i] as HopEvent;
    if (hop.atUs < storedAtUs - ASKED_MAX_IN_US) return undefined;
    if (hop.wire !== 'http' || hop.role !== 'request') continue;
    const [asked = ''] = hop.label.split('?');
    if (asked.endsWith(path) ? hop.verb === 'DELETE' : asked.endsWith(`${path}/eviction`)) return hop;
  }
  return undefined;
}

/**
 * When each kube-proxy had written rules without the Pod. It hears of the slice by its watch; what it writes from then on has the change in it, at the end of a pause
 * that may be running.
 */
function proxiesWithout(trace: TraceWindow, { slice, awayAtUs }: BackendPod): PodTermination['proxies'] {
  const heard = new Map<string, number>();
  const { hops } = trace;
  const proxies = trace.parts().filter((part) => part.startsWith('kube-proxy/'));
  for (let i = countUpTo(hops, awayAtUs - 1, (hop) => hop.atUs); i < hops.length; i += 1) {
    const hop = hops[i] as HopEvent;
    if (heard.size === proxies.length) break;
    if (hop.subject === slice && hop.to.startsWith('kube-proxy/') && !heard.has(hop.to))
      heard.set(hop.to, hop.dueAtUs);
  }
  return proxies
    .map((part) => ({
      node: part.slice(part.indexOf('/') + 1),
      writtenAtUs: writtenAfter(trace.phasesOf(part), heard.get(part) ?? LATER),
    }))
    .sort((a, b) => (a.node < b.node ? -1 : 1));
}

/** The end of the first writing that began at or behind an instant. */
function writtenAfter(phases: readonly PhaseEvent[], heardAtUs: number): number {
  let isWriting = false;
  for (let i = countUpTo(phases, heardAtUs - 1, (phase) => phase.atUs); i < phases.length; i += 1) {
    const { chart, from, to, atUs } = phases[i] as PhaseEvent;
    if (chart !== 'rule-sync') continue;
    if (isWriting && from === 'writing') return atUs;
    if (to === 'writing') isWriting = true;
  }
  return LATER;
}

type ContainerEnd = Pick<PodTermination, 'turnedAtUs' | 'termAtUs' | 'exitAtUs'>;

/** What the kubelet and the runtime did with the Pod's containers behind an instant: the first SIGTERM, the last exit. */
function containerOf(trace: TraceWindow, { pod, node }: BackendPod, fromUs: number): ContainerEnd {
  const subject = pod.slice(pod.indexOf('/') + 1);
  const turned = phasesFrom(trace, `kubelet/${node}`, fromUs).find(
    (phase) => phase.subject === subject && phase.to.startsWith('TerminatingPod'),
  );
  const phases = phasesFrom(trace, `containerd/${node}`, fromUs).filter(
    (phase) => phase.chart === 'container' && phase.subject.startsWith(`${subject}/`),
  );
  return {
    turnedAtUs: turned?.atUs ?? LATER,
    termAtUs: phases.find(({ to }) => to === 'Stopping')?.atUs ?? LATER,
    exitAtUs: phases.findLast(({ to }) => to === 'Exited')?.atUs ?? LATER,
  };
}

function phasesFrom(trace: TraceWindow, part: string, fromUs: number): readonly PhaseEvent[] {
  const phases = trace.phasesOf(part);
  return phases.slice(countUpTo(phases, fromUs - 1, (phase) => phase.atUs));
}

/** When a Pod's first container ran; infinity if it never did. */
export function containerStartUs(
  trace: TraceWindow,
  { pod, node }: Pick<BackendPod, 'pod' | 'node'>,
): number {
  const subject = pod.slice(pod.indexOf('/') + 1);
  const running = trace
    .phasesOf(`containerd/${node}`)
    .find(
      ({ chart, subject: about, to }) =>
        chart === 'container' && to === 'Running' && about.startsWith(`${subject}/`),
    );
  return running?.atUs ?? LATER;
}

/** When the container of a Pod that is to go was over. */
export function containerExitUs(trace: TraceWindow, seat: BackendPod): number {
  const stored = deletionOf(trace, seat.pod);
  return stored === undefined ? LATER : containerOf(trace, seat, stored.atUs).exitAtUs;
}

/** The first hook there is; they run one beside the other. */
function preStopOf(pod: Pod | undefined): string {
  const hook = pod?.spec.containers.find(({ lifecycle }) => lifecycle?.preStop !== undefined)?.lifecycle
    ?.preStop;
  if (hook === undefined) return '';
  if (hook.sleep !== undefined) return `sleep ${hook.sleep.seconds} s`;
  if (hook.exec !== undefined) return (hook.exec.command ?? []).join(' ');
  return `GET ${hook.httpGet?.path ?? '/'}`;
}
