/**
 * One call across all runtime chains at a given time: each component's request, which one is working, the
 * resulting container, and the effect of the last restart on it.
 */
import type { PartId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { callLogOf } from './call-log.ts';
import type { RuntimeChain } from './runtime-chains.ts';

interface Visit {
  /** What it was asked last for this call, in the words of its wire. */
  readonly asked: string;
  readonly hop: number;
  readonly isOpen: boolean;
}

interface Call {
  readonly verb: string;
  readonly hop: number;
  readonly isOver: boolean;
  /** So far, or until its answer came. */
  readonly tookInUs: number;
  /** By station. */
  readonly visits: Readonly<Record<PartId, Visit>>;
  /** The station that works on it now, or empty. */
  readonly at: PartId;
}

interface ContainerNow {
  readonly pod: string;
  readonly name: string;
  readonly command: string;
  readonly digest: string;
}

export type RestartOutcome = 'lives' | 'ended' | 'again';

interface ColumnNow {
  readonly version: string;
  readonly call: Call | null;
  readonly container: ContainerNow | null;
  /** Null while nothing was done to a daemon. */
  readonly outcome: RestartOutcome | null;
  readonly ip: string;
}

/** What a person did last to a daemon or a pause container. */
interface DaemonOperation {
  readonly atUs: number;
  readonly fault: string;
  /** `dockerd`, `containerd`, `pause` … */
  readonly program: string;
}

export interface CallSnapshot {
  readonly method: string;
  readonly deed: DaemonOperation | null;
  readonly columns: readonly ColumnNow[];
}

const RUNTIME_CHAIN_WIRES: ReadonlySet<string> = new Set(['cri', 'docker', 'task', 'exec']);
const HOPS_MAX = 200;
const ID = /[0-9a-f]{64}/g;

/** `POST /containers/…/start`; what goes to a service or a program is called by its verb. */
function wordOf({ wire, verb, label }: HopEvent): string {
  return wire === 'docker' ? `${verb} ${(label.split('?', 1)[0] ?? '').replace(ID, '…')}` : verb;
}

/** Everything that was asked below a call, in the order in which it came about. */
function askedFor(trace: TraceWindow, call: HopEvent, us: number): readonly HopEvent[] {
  const found: HopEvent[] = [];
  const open: HopEvent[] = [call];
  for (let next = open.shift(); next !== undefined && found.length < HOPS_MAX; next = open.shift()) {
    found.push(next);
    for (const effect of trace.effectsOf(next.id))
      if (
        effect.kind === 'hop' &&
        RUNTIME_CHAIN_WIRES.has(effect.wire) &&
        effect.atUs <= us &&
        next.to !== call.from
      )
        open.push(effect);
  }
  return found.filter(({ role }) => role === 'request');
}

function callNow(trace: TraceWindow, call: HopEvent, us: number): Call {
  const isOpen = (hop: HopEvent) => (trace.answerOf(hop.exchange)?.dueAtUs ?? Number.POSITIVE_INFINITY) > us;
  const visits: Record<PartId, Visit> = {};
  let at = '';
  for (const hop of askedFor(trace, call, us)) {
    const open = isOpen(hop);
    visits[hop.to] = { asked: wordOf(hop), hop: hop.id, isOpen: open };
    if (open) at = hop.to;
  }
  const isOver = !isOpen(call);
  const endUs = isOver ? (trace.answerOf(call.exchange)?.dueAtUs ?? us) : us;
  return { verb: call.verb, hop: call.id, isOver, tookInUs: Math.round(endUs - call.atUs), visits, at };
}

interface StoredPod {
  readonly spec?: { readonly nodeName?: string };
  readonly status?: {
    readonly podIP?: string;
    readonly containerStatuses?: readonly { readonly name: string; readonly imageID?: string }[];
  };
}
interface StoredNode {
  readonly status?: { readonly nodeInfo?: { readonly kubeletVersion?: string } };
}

function containerNow(trace: TraceWindow, pod: string, us: number): ContainerNow | null {
  const stored = trace.objectAt(pod, us)?.object as StoredPod | undefined;
  const [status] = stored?.status?.containerStatuses ?? [];
  if (!status?.imageID) return null;
  const process = trace.dynamicComponents.inPod(pod, us).find((part) => programOf(part) === status.name);
  const detail = process === undefined ? undefined : trace.viewStateAt(process, us)?.detail;
  return {
    pod,
    name: status.name,
    command: detail?.kind === 'process' ? detail.command : '',
    digest: status.imageID.slice(status.imageID.indexOf('@') + 1),
  };
}

/** `process/node-1/default/web/pause~2` → `pause`; `dockerd/node-1` → `dockerd`. */
function programOf(part: string): string {
  const words = part.split('/');
  return (words[0] === 'process' ? words.at(-1)?.split('~', 1)[0] : words[0]) ?? '';
}

const DEEDS: ReadonlySet<string> = new Set(['restart', 'crash', 'stop']);

function lastDaemonOperation(
  trace: TraceWindow,
  roads: readonly RuntimeChain[],
  us: number,
): DaemonOperation | null {
  const stations = new Set(roads.flatMap((road) => road.stations.map(({ part }) => part)));
  const isMeant = (part: string) => stations.has(part) || /^process\/.*\/pause(~\d+)?$/.test(part);
  const note = callLogOf(trace).faults.findLast(
    ({ atUs, params }) =>
      atUs <= us && DEEDS.has(String(params['fault'])) && isMeant(String(params['part'] ?? '')),
  );
  if (note === undefined) return null;
  return {
    atUs: note.atUs,
    fault: String(note.params['fault']),
    program: programOf(String(note.params['part'])),
  };
}

/** Read from what happened to the containers of this runtime since. */
function outcomeOf(
  trace: TraceWindow,
  { runtime }: RuntimeChain,
  sinceUs: number,
  us: number,
): RestartOutcome {
  const phases = trace
    .phasesOf(runtime)
    .filter(({ chart, atUs }) => chart === 'container' && atUs >= sinceUs && atUs <= us);
  const ended = phases.findIndex(({ to }) => to === 'Exited');
  if (ended < 0) return 'lives';
  return phases.slice(ended).some(({ to }) => to === 'Running') ? 'again' : 'ended';
}

/** The call of a kubelet that is nearest to another one's, whenever it was made. */
function nearest(calls: readonly HopEvent[], to: HopEvent, from: PartId): HopEvent | undefined {
  let best: HopEvent | undefined;
  const distance = (call: HopEvent) => Math.abs(call.atUs - to.atUs);
  for (const call of calls)
    if (
      call.verb === to.verb &&
      call.from === from &&
      (best === undefined || distance(call) < distance(best))
    )
      best = call;
  return best;
}

/** What a column shows: a call, and the instant at which it is looked at. */
interface Look {
  readonly call: HopEvent | undefined;
  readonly atUs: number;
}

/** The latest call before the playhead on each road, all at its instant. */
function atOneInstant(
  roads: readonly RuntimeChain[],
  shown: string,
  us: number,
  calls: readonly HopEvent[],
): readonly Look[] {
  return roads.map(({ node }) => ({
    call: calls.findLast(
      ({ atUs, from, verb }) => atUs <= us && from === `kubelet/${node}` && verb === shown,
    ),
    atUs: us,
  }));
}

/** All roads as far into the same call as the first one is at the playhead: pulls take longer on one node than on another, and calls seldom coincide. */
function inStep(
  roads: readonly RuntimeChain[],
  method: string,
  us: number,
  calls: readonly HopEvent[],
): readonly Look[] {
  const [first] = atOneInstant(roads, method, us, calls).filter(({ call }) => call !== undefined);
  const reference = first?.call;
  if (reference === undefined) return atOneInstant(roads, method, us, calls);
  return roads.map(({ node }) => {
    const call = nearest(calls, reference, `kubelet/${node}`);
    return { call, atUs: call === undefined ? us : call.atUs + us - reference.atUs };
  });
}

const versionOn = (trace: TraceWindow, node: string, us: number): string => {
  const stored = trace.objectAt(`nodes/${node}`, us)?.object as StoredNode | undefined;
  return (stored?.status?.nodeInfo?.kubeletVersion ?? '').replace(/^v/, '');
};

/** The Pod of the call that is shown, or of the kubelet's last one. */
function podOf(trace: TraceWindow, node: string, call: HopEvent | undefined, us: number): string {
  const any =
    call ?? callLogOf(trace).calls.findLast(({ atUs, from }) => atUs <= us && from === `kubelet/${node}`);
  return any?.subject ?? '';
}

function columnOf(
  trace: TraceWindow,
  road: RuntimeChain,
  look: Look,
  deed: DaemonOperation | null,
  us: number,
): ColumnNow {
  const { call, atUs } = look;
  const version = versionOn(trace, road.node, us);
  const pod = podOf(trace, road.node, call, us);
  if (pod === '') return { version, call: null, container: null, outcome: null, ip: '' };
  const stored = trace.objectAt(pod, us)?.object as StoredPod | undefined;
  return {
    version,
    call: call === undefined ? null : callNow(trace, call, atUs),
    container: containerNow(trace, pod, atUs),
    outcome: deed === null ? null : outcomeOf(trace, road, deed.atUs, us),
    ip: stored?.status?.podIP ?? '',
  };
}

/** `method`: the call that a person wants to see in step on all roads; empty: the latest, at this instant. */
export function callSnapshotAt(
  trace: TraceWindow,
  roads: readonly RuntimeChain[],
  method: string,
  us: number,
): CallSnapshot {
  const calls = callLogOf(trace).calls;
  const kubelets = new Set(roads.map(({ node }) => `kubelet/${node}`));
  const latest = calls.findLast(({ atUs, from }) => atUs <= us && kubelets.has(from));
  const shown = method || (latest?.verb ?? '');
  const deed = lastDaemonOperation(trace, roads, us);
  const looks = (method === '' ? atOneInstant : inStep)(roads, shown, us, calls);
  const columns = roads.map((road, i) =>
    columnOf(trace, road, looks[i] ?? { call: undefined, atUs: us }, deed, us),
  );
  return { method: shown, deed, columns };
}
