/** A Pod's motions as story steps, which the caption and the playhead follow. */
import type { Chapter, Ending, StorySource, StoryStep } from '../../narration/story-step.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { shortName } from '../../widgets/objects/short-name.ts';
import { captionOf } from './captions.ts';
import { follows, hasProblem, type Motion, type MotionKind } from './motion.ts';
import { podMotionsOf } from './pod-motions.ts';
import '../texts.ts';

const PLAYBACK: Readonly<Record<MotionKind, readonly [seconds: number, chapter: Chapter]>> = {
  submit: [1, 'ask'],
  reconcile: [3, 'ask'],
  request: [2, 'ask'],
  admission: [3, 'ask'],
  store: [2.4, 'store'],
  enqueue: [2.6, 'choose'],
  retry: [1.8, 'choose'],
  filter: [3, 'choose'],
  score: [3, 'choose'],
  choose: [1.8, 'choose'],
  preempt: [2.6, 'choose'],
  unschedulable: [1.6, 'choose'],
  bind: [3, 'choose'],
  deliver: [2.8, 'start'],
  sandbox: [3, 'start'],
  pull: [2.6, 'start'],
  start: [2.2, 'start'],
  status: [3, 'start'],
  probe: [2.6, 'start'],
  stop: [3, 'start'],
  delete: [3, 'end'],
  terminate: [2.8, 'end'],
  remove: [3, 'end'],
  fault: [1.6, 'end'],
  heal: [1.2, 'end'],
  stall: [1.2, 'end'],
  summary: [3, 'end'],
  whatIf: [1.6, 'end'],
};

/** Longer names would make the caption wrap. */
const NAME_LETTERS_MAX = 20;

const isStuck = (motion: Motion | undefined): boolean =>
  motion?.kind === 'status'
    ? hasProblem(motion.record)
    : motion?.kind === 'stall' || motion?.kind === 'fault' || motion?.kind === 'unschedulable';

/** Only the last motion of a Pod can end its story. */
function endingOf(motion: Motion, life: readonly Motion[]): Ending | undefined {
  if (motion !== life.at(-1)) return undefined;
  if (isStuck(motion.kind === 'whatIf' ? life.at(-2) : motion)) return 'waits';
  // A status is the last motion after a restart, and also while the Pod waits for its first probe.
  const isRestarted = motion.kind === 'status' && follows(motion, 'stop', life);
  return isRestarted || ['whatIf', 'summary', 'remove'].includes(motion.kind) ? 'done' : undefined;
}

function stepsOf(key: string, motions: readonly Motion[]): readonly StoryStep[] {
  const pod = shortName(key.split('/').at(-1) ?? key, NAME_LETTERS_MAX);
  let [life, node] = [motions, ''];
  return motions.map((motion, i): StoryStep => {
    if (motion.kind === 'submit') life = lifeAround(motions, i);
    if ('record' in motion) node = motion.record.node;
    const [motionInSeconds, chapter] = PLAYBACK[motion.kind];
    const ending = endingOf(motion, life);
    return {
      atUs: motion.fromUs,
      standUs: motion.untilUs,
      ...captionOf(motion, life, { pod, node }),
      event: motion.event,
      lights: [key],
      chapter,
      subject: key,
      motionInSeconds,
      ...(ending === undefined ? {} : { ending }),
      // The diagnosis supplies the reason why a Pod is stuck.
      ...(isStuck(motion) && motion.kind !== 'fault' ? { root: motion.event, concerns: [key] } : {}),
    };
  });
}

/** The motions of the one Pod that the motion at `index` belongs to. */
export function lifeAround(motions: readonly Motion[], index: number): readonly Motion[] {
  const first = motions.findLastIndex(({ kind }, i) => kind === 'submit' && i <= index);
  const end = motions.findIndex(({ kind }, i) => kind === 'submit' && i > index);
  return motions.slice(Math.max(0, first), end < 0 ? undefined : end);
}

export class PodStory implements StorySource {
  readonly key: string;
  #version = -1;
  #motions: readonly Motion[] = [];
  #steps: readonly StoryStep[] = [];

  /** `key` is the Pod's object key. */
  constructor(key: string) {
    this.key = key;
  }

  /** Returns the same array until the trace changes. */
  motions(trace: TraceWindow): readonly Motion[] {
    if (this.#version === trace.version) return this.#motions;
    this.#version = trace.version;
    this.#motions = podMotionsOf(trace, this.key);
    this.#steps = stepsOf(this.key, this.#motions);
    return this.#motions;
  }

  storySteps(trace: TraceWindow): readonly StoryStep[] {
    this.motions(trace);
    return this.#steps;
  }

  /** An image pull may take minutes, and playback must not drift off meanwhile. */
  awaits(): boolean {
    return this.#steps.length > 0 && this.#steps.at(-1)?.ending === undefined;
  }
}
