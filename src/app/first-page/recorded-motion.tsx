/** The first motion, from recorded poses, for a click that comes before the engine has computed the story. */
import { useMemo } from 'react';
import { FrameView } from '../../ui/canvas/frame-view.tsx';
import { type Locale, useText } from '../../ui/kit/i18n.ts';
import type { Canvas } from '../../ui/pictures/canvas-size.ts';
import { replayFrameOf } from '../../ui/pictures/replay/layout.ts';
import { motionFrames } from '../../ui/pictures/replay/motion-frames.ts';
import { useWallProgress } from '../prepared/use-wall-progress.ts';
import recorded from './first-motion.json';
import { type RecordedMotion, type RecordedPose, withGuess } from './first-pose.ts';

const RECORDED = recorded as unknown as Readonly<Record<Locale, RecordedMotion>>;

export interface RecordedMotionProps {
  readonly first: RecordedPose;
  readonly guess: string;
  readonly canvas: Canvas;
  readonly onEnd: () => void;
}

export function RecordedMotionView({ first, guess, canvas, onEnd }: RecordedMotionProps) {
  const motion = RECORDED[useText().locale];
  const progress = useWallProgress(motion.seconds, onEnd);
  const frameAt = useMemo(() => {
    const { pose, opening } = motion;
    return motionFrames(
      { poseBefore: () => withGuess(first, guess), opening: () => opening, pose: () => pose },
      (one) => replayFrameOf(one, canvas),
    );
  }, [first, guess, canvas, motion]);
  return (
    <g data-motion="recorded">
      <FrameView frame={frameAt(progress)} />
    </g>
  );
}
