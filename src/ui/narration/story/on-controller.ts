/** What a controller asks of kube-apiserver, and why. */
import { conditionOf } from '../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { resourceOfLabel, subresourceOfLabel } from '../../trace/hop-path.ts';
import { kindOfPath, objectName, podNameOfProcess } from '../captions/caption-names.ts';
import type { WorkloadSnapshot } from './cluster-state.ts';
import { followWorkload, type StoryRun } from './run.ts';
import { narrateHop, type NarrationContext } from './narration.ts';
import { isSystemSideEffect } from './side-effects.ts';

type Count = 'make-pod' | 'drop-pod';

export function onController(telling: NarrationContext, run: StoryRun, hop: HopEvent, path: string): void {
  const isPod = resourceOfLabel(path) === 'pods';
  if (hop.verb === 'POST' && isPod) return sayMake(telling, run, hop);
  // All Pods of a namespace at once are its own end, and no owner's count.
  if (hop.verb === 'DELETE' && isPod && hop.subject !== '') return sayDrop(telling, run, hop);
  if (hop.verb === 'PATCH' && isPod) return sayOrphan(telling, run, hop);
  if (hop.verb === 'POST' && kindOfPath(path) === 'ReplicaSet')
    narrateHop(telling, run, hop, 'make-replicaset');
  if (hop.verb === 'PUT' && resourceOfLabel(path) === 'replicasets' && subresourceOfLabel(path) !== 'status')
    narrateHop(telling, run, hop, 'resize-replicaset');
}

/** A Pod whose node was deleted goes for that, whatever its owner counts. */
function sayOrphan(telling: NarrationContext, run: StoryRun, hop: HopEvent): void {
  const { cluster } = telling.memory;
  const pod = cluster.pod(hop.subject);
  if (!pod?.node || telling.trace.objectAt(`nodes/${pod.node}`, hop.atUs) !== undefined) return;
  narrateHop(telling, run, hop, 'drop-pod', {
    text: 'orphan-pod',
    params: { object: objectName(pod.key), node: pod.node },
  });
  const top = cluster.topOf(pod.owner);
  if (cluster.workload(top) !== undefined) followWorkload(telling.memory.runs, run, top);
}

/** A request for a new Pod does not name its owner: that is what the controller heard of last. */
function ownerBehind(
  { trace, memory: { cluster } }: NarrationContext,
  hop: HopEvent,
): WorkloadSnapshot | undefined {
  for (const cause of trace.causesOf(hop.id)) {
    if (cause.kind !== 'hop' || cause.id === hop.id) continue;
    const owner = cluster.workload(cluster.pod(cause.subject)?.owner ?? cause.subject);
    if (owner !== undefined) return owner;
  }
  return undefined;
}

function sayMake(telling: NarrationContext, run: StoryRun, hop: HopEvent): void {
  if (run.said.has('make-pod')) return sayAttempt(telling, run, hop);
  const owner = ownerBehind(telling, hop);
  if (owner === undefined || isSystemSideEffect(run, owner.key)) return;
  const text = reasonToMake(telling, run, owner);
  // The Pods of a deleted owner of the same name count here, and not for the controller.
  if (text !== 'make-pod' || telling.memory.cluster.crewOf(owner.key).staying < owner.wanted)
    sayCount(telling, run, hop, 'make-pod', owner, text);
}

function sayDrop(telling: NarrationContext, run: StoryRun, hop: HopEvent): void {
  sayOrphan(telling, run, hop);
  const { cluster } = telling.memory;
  const pod = cluster.pod(hop.subject);
  if (pod === undefined || pod.isLeaving || run.said.has('drop-pod')) return;
  const { status } = (telling.trace.objectAt(pod.key, hop.atUs)?.object ?? {}) as Partial<Pod>;
  const isTainted = conditionOf(status, 'DisruptionTarget')?.reason === 'DeletionByTaintManager';
  const owner = cluster.workload(pod.owner);
  if (owner !== undefined)
    return sayCount(
      telling,
      run,
      hop,
      'drop-pod',
      owner,
      isTainted ? 'evict-pod' : reasonToDrop(telling, run, owner),
    );
  const subject = isTainted || pod.owner === '' ? pod.key : goneAbove(telling, pod.owner);
  narrateHop(telling, run, hop, 'drop-pod', {
    text: isTainted ? 'evict-lone-pod' : subject === pod.key ? 'clear-pod' : 'collect-pod',
    params: { object: objectName(subject) },
    lights: [`hop:${hop.id}`, hop.from, subject],
    subject,
  });
}

/** The Deployment, if that went with the ReplicaSet. */
function goneAbove({ memory: { cluster } }: NarrationContext, owner: string): string {
  const top = cluster.topOf(owner);
  return cluster.workload(top) === undefined ? top : owner;
}

/** A Deployment moves Pods from one of its ReplicaSets to another. */
const isRolling = (
  { memory: { cluster } }: NarrationContext,
  run: StoryRun,
  owner: WorkloadSnapshot,
): boolean =>
  cluster.isOneOfSeveral(owner) &&
  owner.resizedBy === run.root &&
  !run.goals.has(owner.key) &&
  run.goals.get(owner.owner) === 'there';

/**
 * An owner's Pods as its controller sees them. With several API servers, it can react to a deletion before
 * the trace records the write.
 */
function crewSeenBy(
  { memory: { cluster } }: NarrationContext,
  run: StoryRun,
  owner: WorkloadSnapshot,
): { readonly staying: number; readonly leaving: number } {
  const crew = cluster.crewOf(owner.key);
  const isUnrecorded =
    crew.leaving === 0 && [...run.taken].some((key) => cluster.pod(key)?.owner === owner.key);
  return isUnrecorded ? { staying: crew.staying - 1, leaving: 1 } : crew;
}

function reasonToMake(telling: NarrationContext, run: StoryRun, owner: WorkloadSnapshot): string {
  if (owner.key.startsWith('daemonsets')) return 'daemon-pod';
  if (crewSeenBy(telling, run, owner).leaving > 0) return 'replace-pod';
  return isRolling(telling, run, owner) ? 'roll-in' : 'make-pod';
}

function reasonToDrop(telling: NarrationContext, run: StoryRun, owner: WorkloadSnapshot): string {
  const top = telling.memory.cluster.topOf(owner.key);
  if (run.goals.get(top) === 'gone' || run.goals.get(owner.key) === 'gone') return 'collect-first';
  if (owner.job !== undefined) return 'stop-job';
  if (isRolling(telling, run, owner)) return 'roll-out';
  if (owner.key.startsWith('daemonsets')) return run.goals.has(top) ? 'renew-pod' : 'undaemon-pod';
  return telling.memory.cluster.crewOf(owner.key).staying > owner.wanted ? 'drop-pod' : 'renew-pod';
}

/** What a controller counted before it asked for a Pod more or less. A ReplicaSet is named only where its numbers are not its Deployment's. */
function sayCount(
  telling: NarrationContext,
  run: StoryRun,
  hop: HopEvent,
  moment: Count,
  owner: WorkloadSnapshot,
  text: string,
): void {
  const { cluster } = telling.memory;
  const top = cluster.topOf(owner.key);
  const isOwnCount = cluster.isOneOfSeveral(owner) && !text.startsWith('roll-');
  const program = podNameOfProcess(hop.from);
  narrateHop(telling, run, hop, moment, {
    text,
    ...(program !== undefined && { why: `own-${moment}` }),
    params: {
      ...(program !== undefined && { program }),
      object: objectName(isOwnCount ? owner.key : top),
      controller: objectName(owner.key).split(' ')[0] ?? '',
      wanted: owner.wanted,
      have: crewSeenBy(telling, run, owner).staying,
    },
    lights: [`hop:${hop.id}`, hop.from, top],
    subject: top,
  });
  if (run.said.has(moment)) followWorkload(telling.memory.runs, run, top);
}

/** A Job asks for one Pod after another until one succeeds. */
function sayAttempt(telling: NarrationContext, run: StoryRun, hop: HopEvent): void {
  const { cluster } = telling.memory;
  for (const key of run.goals.keys()) {
    const job = cluster.workload(key)?.job;
    const failures = cluster.failuresOf(key);
    if (job === undefined || failures === 0) continue;
    narrateHop(telling, run, hop, 'make-pod', {
      name: `attempt ${failures} ${key}`,
      text: 'retry-pod',
      params: { object: objectName(key), n: failures + 1, all: job.attempts },
      lights: [`hop:${hop.id}`, hop.from, key],
      subject: key,
    });
  }
}
