/** Turns motions into story steps, which the playhead and the caption follow. */
import type { Translate } from '../kit/i18n.ts';
import { failedRequestsOf } from '../narration/outline/failed-requests.ts';
import type { ReplayStep, StoryStep } from '../narration/story-step.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { lazy } from '../../base/lazy.ts';
import { gateMotions } from './motions/gates.ts';
import { terminalOf } from './motions/terminal.ts';
import type { Motion, Shot } from './poses/motion.ts';
import { raftMotions } from './motions/raft.ts';
import { senderOf } from './motions/sender.ts';
import { remainder, writeMotion } from './motions/write.ts';
import { flatten } from '../shapes/poses/pose.ts';
import type { Pose } from '../shapes/poses/step-pose.ts';
import { poseOf } from './poses/pose-of.ts';
import { PodStory } from './pod-story.ts';
import type { Episode } from './episode.ts';
import { Snapshot } from '../cluster-model/objects/snapshot.ts';
import type { StageStep } from './stage-step.ts';
import type { Write } from '../cluster-model/objects/writes.ts';

/** The virtual time in which a motion plays. Pausing rounds to a microsecond, which must not be a visible jump. */
export const MOTION_IN_US = 100;
const DETAILS_MAX = 30;

/** The scheduling of a Pod, as its own story shows it. */
export const decisionSteps = (trace: TraceWindow, pod: string, t: Translate): readonly StoryStep[] =>
  new PodStory(pod, t)
    .storySteps(trace)
    .filter(({ chapter }) => chapter === 'choose')
    .map(({ ending: _ending, ...step }) => step);

const writePathOf = (trace: TraceWindow, write: Write): readonly Motion[] => [
  ...(write.isOwn ? gateMotions(trace, write.request) : []),
  ...raftMotions(trace, write),
  { ...writeMotion([write]), isFinal: true },
];

/** A group expands into its writes in their exact order, and a single write into its way through etcd. A bind begins with its decision. */
function detailsOf(
  episode: Episode,
  { writes: given, scheduled, isFinal }: Motion,
  t: Translate,
): ReplayStep['details'] {
  const writes = given.toSorted((a, b) => a.event.id - b.event.id);
  const [first] = writes;
  if (isFinal) return undefined;
  if (scheduled !== undefined) return () => decisionSteps(episode.trace, scheduled, t);
  if (first === undefined) return undefined;
  const [next, ...rest] = writes.slice(DETAILS_MAX);
  return () => {
    const motions =
      writes.length === 1
        ? writePathOf(episode.trace, first)
        : [
            ...writes.slice(0, DETAILS_MAX).map((write) => writeMotion([write])),
            ...(next ? [remainder([next, ...rest])] : []),
          ];
    const steps = stepsOf(episode, motions, t, true);
    const isBefore = ({ atUs, standUs }: StoryStep) =>
      atUs > episode.action.atUs && standUs < (steps[0]?.atUs ?? 0);
    const decision =
      first.effect === 'bind' ? decisionSteps(episode.trace, first.key, t).filter(isBefore) : [];
    return [...decision, ...steps];
  };
}

/** Without it, a record that only changes would seem to be created. */
function openingOf(cluster: Snapshot, shot: Shot, previous: Pose, t: Translate): Pose | undefined {
  const { subjects, aspect, client = {} } = shot;
  const drawn = new Set(flatten(previous.records).map(({ key }) => key));
  const isNeeded =
    subjects.some((key) => !drawn.has(key) && cluster.index.get(key) !== undefined) &&
    !shot.controllers?.inside;
  return isNeeded
    ? { ...poseOf(cluster, { subjects, aspect, client }, t), story: previous.story }
    : undefined;
}

/** With `isExact`, each step shows a true instant, including the writes that have no motion here. */
export function stepsOf(
  episode: Episode,
  motions: readonly Motion[],
  t: Translate,
  isExact = false,
): readonly StageStep<ReplayStep>[] {
  const { trace, action } = episode;
  const writes = [...new Set([...episode.writes, ...motions.flatMap((motion) => motion.writes)])];
  const upTo = (us: number) => writes.filter(({ event }) => event.atUs <= us);
  let standUs = isExact
    ? (motions.find((motion) => motion.writes.length > 0)?.writes[0]?.request.atUs ?? 0)
    : action.atUs;
  const reached = new Set<Write>(upTo(standUs));
  const client = writes[0]?.isOwn && senderOf(writes[0], t).opens;
  const startUs = standUs - 1;
  // A node's work has a picture of its own.
  const story = lazy(() => steps.flatMap((step): Pose | [] => (step.nodeWork ? [] : step.pose())));
  const inStory = (own: Pose): Pose => ({ ...own, story });
  let pose = lazy(() =>
    inStory(poseOf(new Snapshot(trace, startUs, writes, new Set(upTo(startUs))), undefined, t)),
  );
  const steps: readonly StageStep<ReplayStep>[] = motions.map((motion): StageStep<ReplayStep> => {
    const earlier = new Set(reached);
    for (const write of isExact ? upTo(motion.atUs) : motion.writes) reached.add(write);
    standUs = Math.max(motion.atUs, standUs + MOTION_IN_US + 2);
    const shown = new Set([...reached].filter((write) => !motion.deferred?.includes(write)));
    const cluster = new Snapshot(trace, standUs, writes, motion.deferred ? shown : reached);
    const shot = motion.show(cluster, t);
    const poseBefore = pose;
    pose = lazy(() => {
      const failures =
        writes.length > 0
          ? failedRequestsOf(
              trace,
              action.atUs,
              motion === motions.at(-1) && !isExact ? episode.untilUs : cluster.us,
            )
          : undefined;
      const posed = poseOf(cluster, { ...client, ...shot }, t);
      const isSending = !isExact && shot.trails?.[0]?.place === 'client';
      const terminal = isSending ? terminalOf(episode, motion.writes, cluster, t) : undefined;
      return inStory({
        ...posed,
        client: { ...posed.client, terminal },
        impact: failures && t.say(failures),
      });
    });
    const { what, why, subjects, trails = [] } = shot;
    return {
      kind: 'replay',
      atUs: standUs - MOTION_IN_US,
      standUs,
      what,
      why,
      events: motion.writes.map(({ request }) => request.id),
      event: trails.find(({ kind }) => kind === 'write')?.hops[0] ?? 0,
      lights: subjects,
      ...shot.picture,
      subject: subjects[0] ?? '',
      chapter: 'control',
      title: { code: `stage.${shot.chapter}.chapter` },
      root: action.id,
      motionInSeconds: Math.min(
        3,
        2 + 0.5 * trails.length + Number((shot.passage ?? shot.picture ?? shot.followed) !== undefined),
      ),
      details: detailsOf(episode, motion, t),
      ...(motion.reason && { reason: motion.reason }),
      nodeWork: motion.nodeWork,
      poseBefore,
      opening: () =>
        motion.writes.length === 0
          ? undefined
          : openingOf(
              new Snapshot(trace, cluster.us, writes, earlier),
              { ...client, ...shot },
              poseBefore(),
              t,
            ),
      pose,
    };
  });
  return steps;
}
