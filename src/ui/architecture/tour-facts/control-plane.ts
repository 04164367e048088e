/** Reads the pictures of kubectl and the control plane. */
import type { Pod } from '../../../kube/types/pod.ts';
import type { RaftLogs } from '../../shapes/poses/pose.ts';
import { nextHop } from '../../trace/hop-search.ts';
import { observed } from '../../../protocol/evidence.ts';
import { etcdCallOf } from '../../cluster-model/objects/write-messages.ts';
import { arrowsOf, checksOf } from './citations.ts';
import { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Write, writesTo } from '../../cluster-model/objects/writes.ts';
import { schedulingCyclesOf } from '../../narration/decision/cycles.ts';
import { verbWithReason } from '../../narration/event-text.ts';
import { clusterAt } from '../../replay/parts/places.ts';
import { raftMotions } from '../../story/motions/raft.ts';
import { programOf } from '../../story/motions/terminal.ts';
import { PodStory } from '../../story/pod-story.ts';
import { specOf } from '../../story/poses/fields.ts';
import { commandsIn } from '../../trace/terminal-commands.ts';
import { gatesPicture } from '../tour-pictures/apiserver.ts';
import { reconcilePicture } from '../tour-pictures/controller.ts';
import { type Replication, replicationPicture } from '../tour-pictures/etcd.ts';
import { exchangePicture } from '../tour-pictures/kubectl.ts';
import { type Picture, tourPodOf } from '../tour-pictures/parts.ts';
import { schedulingPicture } from '../tour-pictures/scheduler.ts';
import { bindingOf, isPodWrite, replicaHopOf, replicaOf, scalingWritesOf, type Source } from './source.ts';

function creationOf({ trace, pod, scaledUs }: Source) {
  const [write] = writesTo(trace, pod);
  return write && { write, pod: tourPodOf(write.object as Pod, clusterAt(trace, scaledUs)) };
}

export function readGates(source: Source): Picture | undefined {
  const [{ trace, pod, t }, creation] = [source, creationOf(source)];
  const step = new PodStory(pod, t).storySteps(trace).find(({ motion }) => motion.kind === 'admission');
  const { gates } = step?.pose().passage ?? {};
  const { request, user = '' } = creation?.write ?? {};
  const checks = checksOf(trace, request);
  const arrows = arrowsOf({ request, checks: checks?.phase, store: etcdCallOf(trace, request) });
  if (!gates || !creation || !checks || !arrows) return undefined;
  return gatesPicture({ gates, user, arrows, access: checks.access, pod: creation.pod });
}

export function readExchange(source: Source): Picture | undefined {
  const [{ trace, scaledUs }, creation] = [source, creationOf(source)];
  const call = creation && programOf(creation.write);
  const command = commandsIn(trace.logsOf('t1', scaledUs)).find(({ prompt }) => prompt.id === call?.prompt);
  const response = creation && trace.answerOf(creation.write.request.id);
  if (creation === undefined || command === undefined || response === undefined) return undefined;
  const { request, object } = creation.write;
  const arrows = arrowsOf({ command: command.prompt, request, response, output: command.output[0] });
  return (
    arrows &&
    exchangePicture({
      arrows,
      command: command.prompt.text,
      output: command.output[0]?.text ?? '',
      method: request.verb,
      path: request.label.split('?')[0] ?? '',
      status: verbWithReason(response.verb),
      apiVersion: object.apiVersion,
      kind: object.kind,
      pod: creation.pod,
    })
  );
}

/** The member that kube-apiserver calls may be a follower, which passes the proposal on to the leader. */
function replicationOf(
  { trace }: Source,
  write: Write,
  logs: RaftLogs,
  atUs: number,
): Replication | undefined {
  const txn = etcdCallOf(trace, write.request);
  const leader = logs.members.find(({ role }) => role !== '')?.name;
  const find = (verb: string, to: string | undefined) =>
    nextHop(trace, txn, atUs, (hop) => hop.verb === verb && hop.to === to && hop.subject === write.key);
  const followers = logs.members.filter(({ name }) => name !== leader);
  const appends = arrowsOf(Object.fromEntries(followers.map(({ name }) => [name, find('MsgApp', name)])));
  const answer = txn && trace.answerOf(txn.id);
  if (!txn || !appends || !answer) return undefined;
  const arrows = { write: observed(txn, find('MsgProp', leader)), commit: observed(answer) };
  return { logs, atUs, arrows, appends };
}

/** The clearest write is committed by a bare majority that includes the leader. */
export function readReplication(source: Source): Picture | undefined {
  const { trace, pod, t } = source;
  const commits = [...writesTo(trace, pod), ...scalingWritesOf(source)].flatMap((write) => {
    const commit = raftMotions(trace, write).at(-1);
    const logs = commit?.show(new Snapshot(trace, commit.atUs, [], new Set()), t).logs;
    return (commit && logs && replicationOf(source, write, logs, commit.atUs)) ?? [];
  });
  const bare = commits.filter(({ logs }) => logs.members.some(({ isOnDisk }) => !isOnDisk));
  const clearest =
    bare.find(({ logs }) => logs.members.some(({ role, isOnDisk }) => role !== '' && isOnDisk)) ??
    bare[0] ??
    commits[0];
  return clearest && replicationPicture(clearest);
}

/** What the ReplicaSet controller knew just before it created the Pod. */
export function readReconciliation(source: Source): Picture | undefined {
  const { trace } = source;
  const write = scalingWritesOf(source).find(isPodWrite);
  if (write === undefined) return undefined;
  const before = clusterAt(trace, write.event.atUs - 1);
  const created = tourPodOf(write.object as Pod, before);
  const owner = before.ownerOf(write.object);
  const existing = before.index
    .list<Pod>('pods')
    .filter(({ key, object }) => key !== created.key && before.ownerOf(object)?.key === owner?.key)
    .map(({ object }) => tourPodOf(object, before));
  const desired = specOf(owner?.object).replicas;
  const { trigger, request } = write;
  const arrows = arrowsOf({ watch: trigger, create: request, store: etcdCallOf(trace, request) });
  if (!desired || !owner || !arrows) return undefined;
  return reconcilePicture({ replicaSet: before.evidenceOf(owner.key), desired, existing, created, arrows });
}

export function readScheduling(source: Source): Picture | undefined {
  const { pod } = replicaOf(source) ?? {};
  const cycle = pod && schedulingCyclesOf(source.trace, pod.key).findLast(({ decision }) => decision.chosen);
  if (!pod || !cycle) return undefined;
  // With only one feasible node, the cycle has no Score phase.
  const phaseOf = (point: string) =>
    source.trace.eventById((cycle.marks.find((mark) => mark.point === point) ?? cycle.marks[0])?.event ?? 0);
  const bind = bindingOf(source);
  const steps = arrowsOf({
    watch: replicaHopOf(source, ({ verb, to }) => verb === 'ADDED' && to === cycle.scheduler),
    filter: phaseOf('Filter'),
    score: phaseOf('Score'),
    bind,
    store: etcdCallOf(source.trace, bind),
  });
  return steps && schedulingPicture(cycle, pod, steps);
}
