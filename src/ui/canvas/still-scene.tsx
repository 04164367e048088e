/** The picture of a direction in a run that is not the session's. It moves when the run changes. */
import { useMemo } from 'react';
import type { Frame } from '../diagram/frame.ts';
import type { Size } from '../diagram/geometry.ts';
import { useText } from '../kit/i18n.ts';
import { useSize } from '../kit/resize.ts';
import { type Direction, shapeIdsOf } from '../narration/direction.ts';
import { FrameView } from './frame-view.tsx';
import { type Run, stillFrameOf } from '../pictures/cluster/still-frame.ts';
import { NO_SIZE, sizeOfRect, useRoom } from './use-room.ts';
import { useBefore, useWallGlide } from './use-wall-glide.ts';

const GLIDE_IN_MS = 300;

function Gliding({ frame }: { readonly frame: Frame }) {
  return <FrameView frame={useWallGlide(useBefore(frame), frame, GLIDE_IN_MS)} />;
}

interface StillSceneProps {
  readonly run: Run;
  readonly direction: Direction;
  readonly className: string | undefined;
}

export function StillScene({ run, direction, className }: StillSceneProps) {
  const t = useText();
  const { ref, size } = useSize<HTMLDivElement, Size>(NO_SIZE, sizeOfRect, true);
  const room = useRoom(ref, size, true, false);
  const frame = useMemo(
    () => size.width > 0 && stillFrameOf(run, direction, room.canvasOf(undefined), t),
    [run, direction, size, room, t],
  );
  return (
    <div
      ref={ref}
      className={className}
      data-form="scene-still"
      data-subject={shapeIdsOf(direction).join(' ')}
    >
      {frame && (
        <svg
          {...size}
          viewBox={`0 0 ${frame.size.width} ${frame.size.height}`}
          fill="none"
          strokeLinecap="round"
        >
          <Gliding frame={frame} />
        </svg>
      )}
    </div>
  );
}
