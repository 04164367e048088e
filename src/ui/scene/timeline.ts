/** How far each motion has got at the playhead. Everything in a frame follows from this. */
import { ease, ramp } from '../diagram/easing.ts';
import { lerp } from '../diagram/geometry.ts';
import type { Motion, MotionKind } from './story/motion.ts';
import { lifeAround } from './story/pod-story.ts';

/** A motion that has begun. */
export interface Cue<Kind extends MotionKind = MotionKind> {
  readonly motion: Motion<Kind>;
  /** 0 to 1. It stays 1 after the motion. */
  readonly t: number;
}

/** What a motion leaves behind fades out in this share of the next one. */
const FADE_OUT = 0.15;

export class Timeline {
  /** All known motions of the Pod, including those ahead of the playhead. */
  readonly motions: readonly Motion[];
  readonly cues: readonly Cue[];

  /** With `isStill`, every motion that has begun is shown finished. Before the first, that one is. */
  constructor(all: readonly Motion[], us: number, isStill = false) {
    const index = all.findLastIndex(({ fromUs }) => fromUs <= us);
    this.motions = lifeAround(all, Math.max(0, index));
    this.cues = this.motions
      .filter(({ fromUs }, i) => i === 0 || fromUs <= us)
      .map((motion, i) => ({ motion, t: isStill || i === 0 ? 1 : ramp(us, motion.fromUs, motion.untilUs) }));
  }

  get current(): Cue | undefined {
    return this.cues.at(-1);
  }

  latest<Kind extends MotionKind>(...kinds: readonly Kind[]): Cue<Kind> | undefined {
    return this.cues.findLast((cue) => kinds.some((kind) => kind === cue.motion.kind)) as
      | Cue<Kind>
      | undefined;
  }

  /** The latest cue of a kind, if it comes after `start`. */
  after<Kind extends MotionKind>(start: Cue | undefined, ...kinds: readonly Kind[]): Cue<Kind> | undefined {
    const cue = this.latest(...kinds) as Cue | undefined;
    const isLater = start !== undefined && cue !== undefined && cue.motion.fromUs > start.motion.fromUs;
    return isLater ? (cue as Cue<Kind>) : undefined;
  }

  /** The progress of the latest motion of a kind; 0 before the first. */
  t(...kinds: readonly MotionKind[]): number {
    return this.latest(...kinds)?.t ?? 0;
  }

  /** A level that starts at 0. Each motion with a target moves it there, between `from` and `to` of that motion. */
  level(targetOf: (motion: Motion) => number | undefined, from: number, to: number): number {
    return this.cues.reduce(
      (level, { motion, t }) => lerp(level, targetOf(motion) ?? level, ease(t, from, to)),
      0,
    );
  }

  /** The progress of What if. It runs backwards when a restart or a deletion follows. */
  get whatIf(): number {
    return this.t('whatIf') * this.lasting(this.latest('whatIf'), [], 0.3);
  }

  /** 1 from a cue on, falling to 0 early in the first later motion that is not one of `through`. */
  lasting(cue: Cue | undefined, through: readonly MotionKind[] = [], fadeOut = FADE_OUT): number {
    if (cue === undefined) return 0;
    const end = this.cues
      .slice(this.cues.indexOf(cue) + 1)
      .find(({ motion }) => !through.includes(motion.kind));
    return 1 - ease(end?.t ?? 0, 0, fadeOut);
  }

  /** Fades in between `from` and `to` of the latest motion of a kind, and then behaves like `lasting`. */
  during(kind: MotionKind, from: number, to: number, through: readonly MotionKind[] = []): number {
    const cue = this.latest(kind);
    return ease(cue?.t ?? 0, from, to) * this.lasting(cue, through);
  }
}
