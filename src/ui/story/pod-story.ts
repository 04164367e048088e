/** A Pod's path as story steps, for the first page and Show scheduling. */

import { memoizeByIdentity } from '../../base/collections/memo.ts';
import type { Translate } from '../kit/i18n.ts';
import type { Chapter, Ending, MotionStep, StorySource } from '../narration/story-step.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { lazy } from '../../base/lazy.ts';
import type { UserInput } from './poses/motion.ts';
import type { PodMotion, PodMotionKind } from './motions/pod-motion.ts';
import type { Pose } from '../shapes/poses/step-pose.ts';
import { poseOf } from './poses/pose-of.ts';
import { isFailing } from '../cluster-model/objects/effect.ts';
import { podPathsOf } from './pod-path.ts';
import { Snapshot } from '../cluster-model/objects/snapshot.ts';
import type { StageStep } from './stage-step.ts';

export interface PodStep extends StageStep<MotionStep> {
  readonly motion: PodMotion;
  /** The same step with the user's guess or What if. */
  readonly with: (input: UserInput) => StageStep<MotionStep>;
}

const MOTION_IN_SECONDS = 3;
const SHORTER_IN_SECONDS: Readonly<Partial<Record<PodMotionKind, number>>> = {
  submit: 1,
  request: 2.4,
  store: 2.4,
  retry: 1.8,
  choose: 1.6,
  unschedulable: 1.6,
  start: 2.2,
  fault: 1.6,
  heal: 1.2,
  stall: 1.2,
  whatIf: 1.8,
};

/** Each of these adds a trail to the path. */
const NUMBERED: ReadonlySet<PodMotionKind> = new Set([
  'enqueue',
  'bind',
  'deliver',
  'status',
  'delete',
  'terminate',
  'remove',
]);

function chapterOf({ kind, words: { what } }: PodMotion): Chapter {
  if (what.code.startsWith('scene.submit.')) return kind === 'store' ? 'store' : 'ask';
  if (what.code.startsWith('scene.schedule.')) return 'choose';
  return /^scene\.(?:run|restart)\./.test(what.code) && kind !== 'summary' ? 'start' : 'end';
}

const isStuck = ({ kind, writes }: PodMotion): boolean =>
  kind === 'status'
    ? writes.some(({ object }) => isFailing(object))
    : ['stall', 'fault', 'unschedulable'].includes(kind);

function endingOf(path: readonly PodMotion[]): Ending | undefined {
  const last = path.findLast(({ kind }) => kind !== 'whatIf') as PodMotion;
  if (isStuck(last)) return 'waits';
  // A status is the last motion after a restart, and also while the Pod waits for its first probe.
  const isRestarted = last.kind === 'status' && path.some(({ kind }) => kind === 'stop');
  return isRestarted || last.kind === 'summary' || last.kind === 'remove' ? 'done' : undefined;
}

function pathSteps(
  trace: TraceWindow,
  key: string,
  path: readonly PodMotion[],
  t: Translate,
): readonly PodStep[] {
  const writes = path.flatMap((motion) => motion.writes);
  const posers = path.map((motion, i) => {
    const reached = path.slice(0, i + 1);
    const cluster = lazy(
      () => new Snapshot(trace, motion.atUs, writes, new Set(reached.flatMap((one) => one.writes))),
    );
    const firstTrail =
      motion.kind === 'summary' ? 0 : reached.filter(({ kind }) => NUMBERED.has(kind)).length;
    return memoizeByIdentity((input: UserInput): Pose => {
      const shot = motion.show(cluster(), t);
      return {
        ...poseOf(cluster(), { ...shot, followed: shot.followed && { ...shot.followed, ...input } }, t),
        firstTrail,
      };
    });
  });
  const none: UserInput = {};
  return path.map((motion, i) => {
    const ending = i === path.length - 1 ? endingOf(path) : undefined;
    const poseAt = (index: number, input: UserInput) => () =>
      (posers[index] as (typeof posers)[number])(input);
    const step = (input: UserInput): StageStep<MotionStep> => ({
      kind: 'motion',
      atUs: motion.fromUs,
      standUs: motion.atUs,
      ...motion.words,
      event: motion.event,
      lights: [key],
      subject: key,
      chapter: chapterOf(motion),
      motionInSeconds: SHORTER_IN_SECONDS[motion.kind] ?? MOTION_IN_SECONDS,
      ...(ending && { ending }),
      // The diagnosis supplies the reason why a Pod is stuck.
      ...(isStuck(motion) && motion.kind !== 'fault' && { root: motion.event, concerns: [key] }),
      poseBefore: poseAt(Math.max(0, i - 1), input),
      opening: () => undefined,
      pose: poseAt(i, input),
    });
    return { ...step(none), motion, with: step };
  });
}

export class PodStory implements StorySource {
  readonly #key: string;
  readonly #t: Translate;
  #version = -1;
  #outline = '';
  #steps: readonly PodStep[] = [];

  /** `key` is the Pod's object key. */
  constructor(key: string, t: Translate) {
    this.#key = key;
    this.#t = t;
  }

  /** Returns the same steps, and so the same frames, until the path changes. */
  storySteps(trace: TraceWindow): readonly PodStep[] {
    if (this.#version === trace.version) return this.#steps;
    const paths = podPathsOf(trace, this.#key);
    const outline = `${trace.cuts} ${paths
      .flat()
      .map(({ words, atUs }) => words.why.code + atUs)
      .join()}`;
    if (outline !== this.#outline)
      this.#steps = paths.flatMap((path) => pathSteps(trace, this.#key, path, this.#t));
    [this.#version, this.#outline] = [trace.version, outline];
    return this.#steps;
  }

  /** An image pull may take minutes, and playback must not drift off meanwhile. */
  awaits(): boolean {
    return this.#steps.length > 0 && this.#steps.at(-1)?.ending === undefined;
  }
}
