/** What waits because of a fault, and what still works. Both are read from the cluster. */
import type { KubeObject } from '../../kube/json/value.ts';
import { isSystemObject } from '../../kube/relations/app.ts';
import type { Pod } from '../../kube/types/pod.ts';
import type { Deployment } from '../../kube/types/workload.ts';
import { type Cited, stored } from '../../protocol/evidence.ts';
import type { Fault } from '../../protocol/fault.ts';
import { subresourceOfLabel } from '../trace/hop-path.ts';
import { isWrite, nextHop, SECOND_IN_US } from '../trace/hop-search.ts';
import { hasKubectlFailed, kubectlCallsOf } from '../trace/program-calls.ts';
import { commandsIn, type TerminalCommand } from '../trace/terminal-commands.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { clientsAt, isSending, trafficHealthAt } from '../trace/traffic/responses.ts';
import { lastFaultUsOf } from './fault-story.ts';

export interface Wait extends Cited {
  readonly object: KubeObject;
  /** Its texts are `architecture.wait.<reason>`. */
  readonly reason: 'unscheduled' | 'unstarted' | 'unobserved';
  readonly params: Readonly<Record<string, string | number>>;
  readonly status: string;
}

export interface Outage {
  readonly waits: readonly Wait[];
  /** How the latest command since the fault has ended. */
  readonly command: 'succeeds' | 'fails' | 'waits' | undefined;
  /** The replica count that it asked for, if it was `kubectl scale`. */
  readonly replicas: number | undefined;
  /** How many Pods the ReplicaSets have created since the fault. */
  readonly createdCount: number;
  /** Undefined without traffic, and until a request has been sent since the fault. */
  readonly users: 'served' | 'failing' | undefined;
}

const FIRST_RESPONSE_IN_US = 1.5 * SECOND_IN_US;

const POD_STARTERS: ReadonlySet<string> = new Set([
  'kubelet',
  'runtime',
  'dockershim',
  'cri-dockerd',
  'containerd',
]);

/** The node on which a fault keeps Pods from starting. */
function blockedNodeOf(trace: TraceWindow, us: number, fault: Fault): string | undefined {
  if ('machine' in fault) return fault.kind === 'clock-skew' ? undefined : fault.machine;
  const part = 'part' in fault && fault.kind !== 'slow' ? trace.viewStateAt(fault.part, us) : undefined;
  return part && POD_STARTERS.has(part.kind) ? part.place : undefined;
}

function waitsAt(trace: TraceWindow, us: number): readonly Wait[] {
  const own = <T extends KubeObject>(prefix: string) =>
    trace
      .objectsAt(us, prefix)
      .map(({ key, object }) => ({ object: object as T, evidence: stored(key, object as T) }))
      .filter(({ object }) => !isSystemObject(object));
  const broken = trace.faultsAt(us).map(({ fault }) => blockedNodeOf(trace, us, fault));
  const pods = own<Pod>('pods/').flatMap(({ object, evidence }): readonly Wait[] => {
    const node = object.spec.nodeName ?? '';
    if (object.status?.phase !== 'Pending' || (node !== '' && !broken.includes(node))) return [];
    return [
      {
        object,
        evidence,
        reason: node === '' ? 'unscheduled' : 'unstarted',
        params: { node },
        status: 'Pending',
      },
    ];
  });
  const deployments = own<Deployment>('deployments.apps/')
    .filter(
      ({ object: { metadata, status } }) => (status?.observedGeneration ?? 0) < (metadata.generation ?? 0),
    )
    .map(
      ({ object, evidence }): Wait => ({
        object,
        evidence,
        reason: 'unobserved',
        params: {},
        status: `${object.status?.replicas ?? 0} / ${object.spec.replicas}`,
      }),
    );
  return [...deployments, ...pods];
}

function outcomeOf(command: TerminalCommand): Outage['command'] {
  if (command.exit === null && command.output.length === 0) return 'waits';
  const calls = kubectlCallsOf(command);
  if (calls.length === 0) return undefined;
  return calls.some(hasKubectlFailed) ? 'fails' : 'succeeds';
}

/** What the command has written to a `scale` subresource. */
function replicasOf(trace: TraceWindow, { prompt, exit }: TerminalCommand): number | undefined {
  if (exit === null) return undefined;
  const request = nextHop(
    trace,
    prompt,
    exit.atUs,
    (hop) => hop.from === 'kubectl' && isWrite(hop) && subresourceOfLabel(hop.label) === 'scale',
  );
  const version = request && trace.objectAt(request.subject, exit.atUs);
  return version && version.atUs >= prompt.atUs ? (version.object as Deployment).spec.replicas : undefined;
}

const createdCountAt = (trace: TraceWindow, sinceUs: number, us: number): number =>
  trace.objectsAt(us, 'pods/').filter(({ key, object }) => {
    const pod = object as Pod;
    const isReplica = pod.metadata.ownerReferences?.[0]?.kind === 'ReplicaSet' && !isSystemObject(pod);
    return isReplica && (trace.objectHistory(key)[0]?.atUs ?? 0) >= sinceUs;
  }).length;

/** Undefined while no fault is on. */
export function outageAt(trace: TraceWindow, us: number): Outage | undefined {
  if (trace.faultsAt(us).length === 0) return undefined;
  const sinceUs = lastFaultUsOf(trace, us);
  const health = trafficHealthAt(trace, us);
  const isKnown =
    isSending(clientsAt(trace, us)) && health !== 'waiting' && us > sinceUs + FIRST_RESPONSE_IN_US;
  const command = commandsIn(trace.logsOf('t1', us)).findLast(({ prompt }) => prompt.atUs >= sinceUs);
  return {
    waits: waitsAt(trace, us),
    command: command && outcomeOf(command),
    replicas: command && replicasOf(trace, command),
    createdCount: createdCountAt(trace, sinceUs, us),
    users: isKnown ? (health === 'ok' ? 'served' : 'failing') : undefined,
  };
}
