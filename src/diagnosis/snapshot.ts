import type { KubeObject } from '../kube/json/value.ts';
import { type KeyedObject, ObjectIndex } from '../kube/relations/object-index.ts';
import type { ListeningPorts } from '../kube/relations/relation.ts';
import type { Pod } from '../kube/types/pod.ts';
import type { AppliedManifests } from '../protocol/applied-manifests.ts';
import type { ActiveFault } from '../protocol/fault.ts';
import type { PartId } from '../protocol/ids.ts';
import { callsIn, type ProgramCall } from '../protocol/program-call.ts';
import type { LogEvent } from '../protocol/trace.ts';
import type { ViewState } from '../protocol/view-state.ts';
import type { SchedulingCluster } from '../scheduling/cluster.ts';
import { listeningPortsOf } from './listening-ports.ts';

/** A cluster at one instant. Objects and the time are enough; a dump of a real cluster has nothing else. */
export interface Snapshot {
  /** Includes the Events. */
  readonly objects: ObjectIndex;
  /** Unix time, comparable with the timestamps in the objects. */
  readonly unixUs: number;
  readonly trace?: TraceEvidence;
  /** For a real cluster: its objects as the scheduler sees them. */
  readonly cluster?: SchedulingCluster;
}

/** What the simulator knows beyond the API objects. */
export interface TraceEvidence {
  /** Simulated time, comparable with the times of faults, log lines and commands. */
  readonly nowUs: number;
  readonly faults: readonly ActiveFault[];
  /** The latest commands of each terminal, oldest first. */
  readonly commands: readonly TerminalCommand[];
  readonly listeningPorts: ListeningPorts;
  /** The lines of all runs of a container. */
  readonly logsOf: (podKey: string, container: string) => readonly LogEvent[];
  /** The ids of the components, such as `etcd-2` and `kubelet/node-1`. */
  readonly parts: () => readonly PartId[];
  /** A component's state now or a while ago: etcd's role, the answers that `clients` has counted. */
  readonly viewStateOf: (part: PartId, agoInUs?: number) => ViewState | undefined;
}

export interface TerminalCommand {
  /** Its subject in a chain: `commands/<id of the prompt event>`. */
  readonly key: string;
  readonly line: string;
  readonly startedAtUs: number;
  /** Undefined while it runs. */
  readonly exit?: { readonly code: number; readonly atUs: number };
  readonly stdout: readonly string[];
  readonly stderr: readonly string[];
  /** The programs of the line, as they reported themselves. */
  readonly calls: readonly ProgramCall[];
  /** No later command was typed in its terminal. */
  readonly isLatest: boolean;
}

/** A recorded run. The page's TraceWindow is one; the command line reads the simulator. */
export interface Recording {
  objectsAt(us: number): readonly KeyedObject<unknown>[];
  faultsAt(us: number): readonly ActiveFault[];
  logSources(): readonly string[];
  logsOf(source: string, us: number): readonly LogEvent[];
  parts(): readonly PartId[];
  viewStateAt(part: PartId, us: number): ViewState | undefined;
}

const COMMANDS_PER_TERMINAL = 20;
const SECRET_VALUE = /(--from-literal[= ]+[^\s=]+=|--docker-password[= ]+)(?:"[^"]*"|'[^']*'|\S+)/g;

function commandsIn(lines: readonly LogEvent[]): readonly TerminalCommand[] {
  const starts = lines.flatMap((line, i) => (line.stream === 'prompt' ? [i] : []));
  return starts.slice(-COMMANDS_PER_TERMINAL).map((start, i, kept) => {
    const prompt = lines[start] as LogEvent;
    const output = lines.slice(start + 1, kept[i + 1]);
    const exit = output.findLast(({ stream }) => stream === 'exit');
    const textOf = (stream: string) =>
      output.filter((line) => line.stream === stream).map(({ text }) => text);
    const calls = [...callsIn(output).values()].filter((call) => call.prompt === prompt.id);
    const createsSecret = calls.some(({ command }) => command.startsWith('kubectl create secret'));
    return {
      key: `commands/${prompt.id}`,
      line: createsSecret ? prompt.text.replace(SECRET_VALUE, '$1***') : prompt.text,
      startedAtUs: prompt.atUs,
      ...(exit && { exit: { code: Number(exit.text), atUs: exit.atUs } }),
      stdout: textOf('stdout'),
      stderr: textOf('stderr'),
      calls,
      isLatest: i === kept.length - 1,
    };
  });
}

function listeningPortsIn(recording: Recording, us: number, objects: ObjectIndex): ListeningPorts {
  return (podKey) => {
    const pod = objects.get<Pod>(podKey);
    return pod && listeningPortsOf(pod, (part) => recording.viewStateAt(part, us));
  };
}

/** `epochSeconds` is the Unix time at which the run started. */
export function snapshotOf(recording: Recording, us: number, epochSeconds: number): Snapshot {
  const objects = new ObjectIndex(recording.objectsAt(us) as readonly KeyedObject<KubeObject>[]);
  const terminals = recording.logSources().filter((source) => !source.includes('/'));
  return {
    objects,
    unixUs: epochSeconds * 1_000_000 + us,
    trace: {
      nowUs: us,
      faults: recording.faultsAt(us),
      commands: terminals
        .flatMap((terminal) => commandsIn(recording.logsOf(terminal, us)))
        .sort((a, b) => a.startedAtUs - b.startedAtUs),
      listeningPorts: listeningPortsIn(recording, us, objects),
      logsOf: (podKey, container) => recording.logsOf(`${podKey}/${container}`, us),
      parts: () => recording.parts(),
      viewStateOf: (part, agoInUs = 0) => recording.viewStateAt(part, Math.max(0, us - agoInUs)),
    },
  };
}

/** Where the objects were applied from, and what was refused. A real cluster has neither. */
export function appliedManifestsIn({ trace }: Snapshot): AppliedManifests {
  const detail = trace?.viewStateOf('kubectl')?.detail;
  return (detail?.kind === 'kubectl' && detail.manifests) || { sources: {}, refusals: [] };
}

/** Set if a command without `-n` may not mean the default namespace. */
export function contextNamespaceIn({ trace }: Snapshot): string | undefined {
  const detail = trace?.viewStateOf('kubectl')?.detail;
  return detail?.kind === 'kubectl' ? detail.contextNamespace : undefined;
}

const FORGET_IN_US = 15 * 60 * 1_000_000;

/** A one-off failure stops being a symptom once the user has moved on: a command was typed long after it. */
export function isForgotten(atUs: number, { trace }: Snapshot): boolean {
  return (trace?.commands.at(-1)?.startedAtUs ?? 0) - atUs > FORGET_IN_US;
}

const RETRY_IN_US = 60 * 1_000_000;

/** A program that has not repeated a failed request for a while has probably given up. */
export const hasStoppedRetrying = (atUs: number, { trace }: Snapshot): boolean =>
  (trace?.nowUs ?? 0) - atUs > RETRY_IN_US;

/** Computes something once per snapshot, such as an index that many subjects need. */
export function perSnapshot<T>(compute: (snapshot: Snapshot) => T): (snapshot: Snapshot) => T {
  const known = new WeakMap<Snapshot, T>();
  return (snapshot) => {
    if (!known.has(snapshot)) known.set(snapshot, compute(snapshot));
    return known.get(snapshot) as T;
  };
}
