/** Each node's latest container, and what the last restart of a daemon did to it. */
import type { TraceWindow } from '../../trace/trace-window.ts';
import { callLogOf } from './call-log.ts';
import type { RuntimeChain } from './runtime-chains.ts';

interface ContainerNow {
  readonly pod: string;
  readonly name: string;
  readonly command: string;
  readonly digest: string;
}

export type RestartOutcome = 'lives' | 'ended' | 'again';

interface ColumnNow {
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
  /** That of the latest call. Empty before the first. */
  readonly method: string;
  readonly deed: DaemonOperation | null;
  readonly columns: readonly ColumnNow[];
}

interface StoredPod {
  readonly status?: {
    readonly podIP?: string;
    readonly containerStatuses?: readonly { readonly name: string; readonly imageID?: string }[];
  };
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

export function callSnapshotAt(trace: TraceWindow, roads: readonly RuntimeChain[], us: number): CallSnapshot {
  const kubelets = new Set(roads.map(({ node }) => `kubelet/${node}`));
  const calls = callLogOf(trace).calls.filter(({ atUs, from }) => atUs <= us && kubelets.has(from));
  const deed = lastDaemonOperation(trace, roads, us);
  const columns = roads.map((road): ColumnNow => {
    const pod = calls.findLast(({ from }) => from === `kubelet/${road.node}`)?.subject ?? '';
    if (pod === '') return { container: null, outcome: null, ip: '' };
    const stored = trace.objectAt(pod, us)?.object as StoredPod | undefined;
    return {
      container: containerNow(trace, pod, us),
      outcome: deed === null ? null : outcomeOf(trace, road, deed.atUs, us),
      ip: stored?.status?.podIP ?? '',
    };
  });
  return { method: calls.at(-1)?.verb ?? '', deed, columns };
}
