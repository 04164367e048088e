/** A lesson step with the subject `motion` plays the event that it waits for, as Replay would. */
import type { KubeObject } from '../../kube/json/value.ts';
import { qualifyKind } from '../cluster-model/objects/qualify-kind.ts';
import type { Translate } from '../kit/i18n.ts';
import type { StoryStep } from '../narration/story-step.ts';
import type { HopEvent } from '../../protocol/trace.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { partFaultOn } from '../cluster-model/components/part-fault.ts';
import { lazy } from '../../base/lazy.ts';
import type { Staging } from './poses/motion.ts';
import { slotsOf } from './motions/reconcile.ts';
import { placeOf, watchTrail, writeTrail } from './motions/sender.ts';
import { writeMotion } from './motions/write.ts';
import type { Pose } from '../shapes/poses/step-pose.ts';
import { poseOf } from './poses/pose-of.ts';
import { PodStory } from './pod-story.ts';
import { Snapshot } from '../cluster-model/objects/snapshot.ts';
import {
  isApiRequest,
  isWatchEvent,
  nearestCause,
  type Write,
  writesOf,
  writesTo,
} from '../cluster-model/objects/writes.ts';

/** The writes of the latest action, and among them the one that the step has waited for. */
function writesIn(trace: TraceWindow, { event, atUs, standUs }: StoryStep) {
  const action = trace.notes.findLast(
    (note) => note.atUs < standUs && /^root\.(?:action|fault)$/.test(note.code),
  );
  const writes = action ? writesOf(trace, action, standUs) : [];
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

interface Reconciled {
  readonly step: StoryStep;
  readonly key: string;
  readonly owner: KubeObject;
  readonly write: Write | undefined;
  readonly kept: readonly Write[];
  readonly cluster: Snapshot;
}

function withController(
  staging: Staging,
  { step, key, owner, write, kept, cluster }: Reconciled,
  t: Translate,
): Staging {
  const { trace } = cluster;
  const kind = owner.kind === 'Deployment' ? 'ReplicaSet' : (owner.kind ?? '');
  const isOwnWrite = (one: Write) => placeOf(one.request.from) === 'controllers';
  // Until its watch event arrives, the controller does not know of a client's write.
  const seen = write?.isOwn
    ? new Snapshot(trace, step.standUs, kept, new Set(kept.filter((one) => one !== write)))
    : cluster;
  const [creation] = write?.key.startsWith('pods/') ? writesTo(trace, write.key) : [];
  const isCreatedNow =
    creation &&
    creation.event.id !== write?.event.id &&
    creation.event.atUs > step.atUs &&
    isOwnWrite(creation);
  const isStopped = trace
    .parts()
    .every((part) => placeOf(part) !== 'controllers' || partFaultOn(trace, step.standUs, part) !== null);
  return {
    ...staging,
    subjects: staging.subjects.length > 0 ? staging.subjects : [key],
    sources: [key, ...(staging.sources ?? [])],
    trails: [...(isCreatedNow ? [writeTrail([creation], cluster)] : []), ...(staging.trails ?? [])],
    aspect: undefined,
    openPod: undefined,
    controllers: {
      title: t('stage.controller', { kind }),
      ...(!isStopped && { inside: slotsOf({ key, object: owner }, seen, t) }),
    },
  };
}

/** Routine writes have no step, but a lesson shows a true instant. */
function withCurrentVersion(write: Write, trace: TraceWindow, us: number): Write {
  const current = trace.objectAt(write.key, us)?.object as KubeObject | undefined;
  return current ? { ...write, after: qualifyKind(current) } : write;
}

function eventPose(trace: TraceWindow, step: StoryStep, t: Translate): Pose {
  const { write, writes } = writesIn(trace, step);
  // A record that an earlier step has deleted is no longer drawn.
  const kept = writes
    .filter(({ key }) => key === write?.key || trace.objectAt(key, step.standUs))
    .map((one) => (one === write ? one : withCurrentVersion(one, trace, step.standUs)));
  const cluster = new Snapshot(trace, step.standUs, kept, new Set(kept));
  const staging = stagingOf(step, write, cluster, t);
  const key = step.reconciled ?? '';
  const owner = cluster.get(key);
  return poseOf(
    cluster,
    owner ? withController(staging, { step, key, owner, write, kept, cluster }, t) : staging,
    t,
  );
}

/** `motion:bind` and the like name a motion of the path of the Pod among the subjects. */
export function motionPoseOf(trace: TraceWindow, step: StoryStep, t: Translate): (() => Pose) | undefined {
  const { subjects = [], podMotion: kind, standUs } = step;
  const pod = subjects.find((key) => key.startsWith('pods/'));
  if (kind !== undefined && pod !== undefined) {
    const played = new PodStory(pod, t)
      .storySteps(trace)
      .findLast(({ motion, atUs }) => motion.kind === kind && atUs <= standUs);
    return played && lazy(() => ({ ...played.pose(), firstTrail: 0 }));
  }
  return step.playsEvent ? lazy(() => eventPose(trace, step, t)) : undefined;
}
