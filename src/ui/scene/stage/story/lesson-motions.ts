/** A lesson step with the subject `motion` plays the event that it waits for, as Replay would. */
import type { Translate } from '../../../kit/i18n.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { lazy } from '../lazy.ts';
import type { Staging } from '../motions/motion.ts';
import { slotsOf } from '../motions/reconcile.ts';
import { watchTrail } from '../motions/sender.ts';
import { writeMotion } from '../motions/write.ts';
import type { Pose } from '../step-pose.ts';
import { poseOf } from '../views/pose-of.ts';
import { PodStory } from './pod-story.ts';
import { Snapshot } from './snapshot.ts';
import { isApiRequest, isWatchEvent, nearestCause, type Write, writesOf, writesTo } from './writes.ts';

const MOTION = 'motion';
/** Followed by a workload's key. Its controller's comparison stays open. */
const RECONCILE = 'reconcile:';

const valueOf = (subjects: readonly string[], prefix: string): string | undefined =>
  subjects.find((subject) => subject.startsWith(prefix))?.slice(prefix.length);

/** The writes of the latest action, and among them the one that the step has waited for. */
function writesIn(trace: TraceWindow, { event, atUs, standUs }: StoryStep) {
  const action = trace.notes.findLast(
    (note) => note.atUs < standUs && /^root\.(?:action|fault)$/.test(note.code),
  );
  const writes = action ? writesOf(trace, action, standUs, []) : [];
  const own = trace.eventById(event);
  if (own?.kind !== 'object' || own.atUs < Math.floor(atUs)) return { writes, write: undefined };
  const isOwn = (write: Write) => write.event.id === event;
  const write = writes.find(isOwn) ?? writesTo(trace, own.key).find(isOwn);
  return { write, writes: write && !writes.includes(write) ? [...writes, write] : writes };
}

function stagingOf(step: StoryStep, write: Write | undefined, cluster: Snapshot, t: Translate): Staging {
  const objects = (step.subjects ?? []).filter((key) => cluster.get(key) !== undefined);
  if (write) return { ...writeMotion([write]).show(cluster, t), sources: objects };
  const request = cluster.trace.eventById(step.event);
  const trigger =
    request && isApiRequest(request) ? nearestCause(cluster.trace, request, isWatchEvent) : undefined;
  return { subjects: objects, trails: watchTrail([trigger as HopEvent | undefined], cluster) };
}

function eventPose(trace: TraceWindow, step: StoryStep, t: Translate): Pose {
  const { write, writes } = writesIn(trace, step);
  // A record that an earlier step has deleted is no longer drawn.
  const kept = writes.filter(({ key }) => key === write?.key || trace.objectAt(key, step.standUs));
  const cluster = new Snapshot(trace, step.standUs, kept, new Set(kept));
  const staging = stagingOf(step, write, cluster, t);
  const key = valueOf(step.subjects ?? [], RECONCILE) ?? '';
  const owner = cluster.get(key);
  if (owner === undefined) return poseOf(cluster, staging, t);
  const kind = owner.kind === 'Deployment' ? 'ReplicaSet' : (owner.kind ?? '');
  return poseOf(
    cluster,
    {
      ...staging,
      subjects: staging.subjects.length > 0 ? staging.subjects : [key],
      sources: [key, ...(staging.sources ?? [])],
      aspect: undefined,
      openPod: undefined,
      controllers: { title: t('stage.controller', { kind }), inside: slotsOf(owner, cluster, t) },
    },
    t,
  );
}

/** `motion:bind` and the like name a motion of the path of the Pod among the subjects. */
export function motionPoseOf(trace: TraceWindow, step: StoryStep, t: Translate): (() => Pose) | undefined {
  const { subjects = [], standUs } = step;
  const [kind, pod] = [valueOf(subjects, `${MOTION}:`), subjects.find((key) => key.startsWith('pods/'))];
  if (kind !== undefined && pod !== undefined) {
    const played = new PodStory(pod, t)
      .storySteps(trace)
      .findLast(({ motion, atUs }) => motion.kind === kind && atUs <= standUs);
    return played && lazy(() => ({ ...played.pose(), firstTrail: 0 }));
  }
  return subjects.includes(MOTION) || valueOf(subjects, RECONCILE) !== undefined
    ? lazy(() => eventPose(trace, step, t))
    : undefined;
}
