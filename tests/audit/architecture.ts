/** Hands the Architecture view's clips to the audit. The Federation layer and the tour's Karmada have a run of their own. */
import type { CaptionedClip } from '../../scripts/screens/clip-pictures.ts';
import { groupBy } from '../../src/base/collections/group-by.ts';
import type { Report } from './checks/audit.ts';
import type { HeldFrame } from './checks/input.ts';
import { AUDITED, auditFrames, earliestUsOf, heldFrameOf } from './held-frames.ts';

function heldFrameOfClip({ step, clip, source }: CaptionedClip): HeldFrame {
  const frame = clip.frameOn(AUDITED.area);
  const { trace, us, sinceUs = earliestUsOf(frame, trace, us) } = source;
  return heldFrameOf({ frame }, { atUs: us, sinceUs }, [step.what, step.why]);
}

/** One report for each trace. */
export const auditClips = (clips: readonly CaptionedClip[]): readonly Report[] =>
  [...groupBy(clips, ({ source }) => source.trace)].map(([trace, own]) =>
    auditFrames(trace, own.map(heldFrameOfClip)),
  );
