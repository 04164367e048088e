/** The picture of some subjects in a run that is not the session's. It moves when the run changes. */
import { useEffect, useMemo, useState } from 'react';
import type { Frame } from '../../../diagram/frame.ts';
import type { Size } from '../../../diagram/geometry.ts';
import { CHANGE_SHARE, MOVED_AT, tween } from '../../../diagram/tween.ts';
import { useText } from '../../../kit/i18n.ts';
import { useSize } from '../../../kit/resize.ts';
import { useSessionState } from '../../../session/hooks.ts';
import { FrameView } from '../frame-view.tsx';
import { type Run, stillFrameOf } from '../overview/still-frame.ts';
import { NO_SIZE, sizeOfRect } from './flow-canvas.tsx';
import { useRoom } from './use-room.ts';

const GLIDE_IN_MS = 300;

/** Everything changes at once, whatever its turn in a step would be. */
const withoutCues = ({ size, items, wires, labels }: Frame): Frame => ({
  size,
  items: items.map((item) => ({ ...item, cue: undefined })),
  labels: labels.map((item) => ({ ...item, cue: undefined })),
  wires: wires.map(({ span: _span, ...wire }) => wire),
});

function Gliding({ frame }: { readonly frame: Frame }) {
  const isStill = useSessionState(({ reducedMotion }) => reducedMotion);
  const [{ from, to, share }, setGlide] = useState({ from: frame, to: frame, share: 1 });
  if (to !== frame) setGlide({ from: to, to: frame, share: isStill ? 1 : 0 });
  useEffect(() => {
    const startMs = performance.now();
    let request = requestAnimationFrame(function tick(nowMs) {
      const now = (nowMs - startMs) / GLIDE_IN_MS;
      setGlide((glide) => ({ ...glide, share: Math.max(glide.share, now) }));
      if (now < 1) request = requestAnimationFrame(tick);
    });
    return () => cancelAnimationFrame(request);
  }, [to]);
  const frameAt = useMemo(() => tween(from, to), [from, to]);
  return <FrameView frame={share < 1 ? frameAt(share * (MOVED_AT + CHANGE_SHARE)) : to} />;
}

interface StillSceneProps {
  readonly run: Run;
  readonly subjects: readonly string[];
  readonly className: string | undefined;
}

export function StillScene({ run, subjects, className }: StillSceneProps) {
  const t = useText();
  const { ref, size } = useSize<HTMLDivElement, Size>(NO_SIZE, sizeOfRect, true);
  const room = useRoom(ref, size, true, false);
  const frame = useMemo(
    () => size.width > 0 && withoutCues(stillFrameOf(run, subjects, room.canvasOf(undefined), t)),
    [run, subjects, size, room, t],
  );
  return (
    <div ref={ref} className={className} data-form="scene-still" data-subject={subjects.join(' ')}>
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
