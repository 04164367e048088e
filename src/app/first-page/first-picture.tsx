/** The first step of the first page, drawn from a recorded pose until the engine has computed the story. */
import { useMemo } from 'react';
import type { Size } from '../../ui/diagram/geometry.ts';
import { type Locale, useText } from '../../ui/kit/i18n.ts';
import { useSize } from '../../ui/kit/resize.ts';
import { viewportFor } from '../../ui/diagram/camera.ts';
import { GuessControls } from '../../ui/scene/guess-controls.tsx';
import { NO_SIZE, sizeOfRect, useRoom } from '../../ui/canvas/use-room.ts';
import { useStable } from '../../ui/canvas/use-stable.ts';
import { FrameView } from '../../ui/canvas/frame-view.tsx';
import { replayFrameOf } from '../../ui/pictures/replay/layout.ts';
import stage from '../../ui/canvas/stage.module.css';
import type { EarlyStart } from './early-start.ts';
import css from './first-page.module.css';
import recorded from './first-pose.json';
import { type RecordedPose, withGuess } from './first-pose.ts';

const RECORDED = recorded as unknown as Readonly<Record<Locale, RecordedPose>>;

interface FirstPictureProps {
  readonly start: EarlyStart;
  readonly guess: string;
  readonly onGuess: (node: string) => void;
}

export function FirstPicture({ start: { Motion, onMotionEnd }, guess, onGuess }: FirstPictureProps) {
  const first = RECORDED[useText().locale];
  const pose = useMemo(() => withGuess(first, guess), [first, guess]);
  const { ref, size } = useSize<HTMLDivElement, Size>(NO_SIZE, sizeOfRect, true);
  const canvas = useStable(useRoom(ref, size, true, false).canvasOf(undefined));
  if (size.width === 0 || size.height === 0) return <div ref={ref} className={css.firstPicture} />;

  const frame = replayFrameOf(pose, canvas);
  const { x, y, zoom } = viewportFor({ x: 0, y: 0, ...frame.size }, size);
  return (
    <div ref={ref} className={css.firstPicture} data-first-picture>
      <div style={{ transform: `translate(${x}px, ${y}px) scale(${zoom})`, transformOrigin: '0 0' }}>
        <svg className={stage.picture} {...frame.size} role="img" aria-label={first.label}>
          {Motion ? (
            <Motion {...{ first, guess, canvas }} onEnd={onMotionEnd} />
          ) : (
            <FrameView frame={frame} />
          )}
        </svg>
        {!Motion && <GuessControls nodes={pose.nodes} {...{ frame, guess, onGuess }} />}
      </div>
    </div>
  );
}
