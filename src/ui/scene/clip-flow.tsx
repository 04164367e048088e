/** The canvas while it plays a clip. */
import { type ReactNode, type RefObject, useMemo } from 'react';
import { EvidenceLayer } from '../canvas/evidence/evidence-layer.tsx';
import { useFitted } from '../canvas/evidence/use-fitted.ts';
import { useHeightAboveSheet } from '../canvas/evidence/use-height-above-sheet.ts';
import { useRoomForClicked } from '../canvas/evidence/use-room-for-clicked.ts';
import type { Frame } from '../diagram/frame.ts';
import type { Size } from '../diagram/geometry.ts';
import { useAtPlayhead } from '../session/hooks.ts';
import type { Clip } from '../pictures/clip.ts';
import { lazy } from '../../base/lazy.ts';
import { FlowCanvas } from '../canvas/flow-canvas.tsx';
import { type FrameActions, InteractiveFrame } from '../canvas/interactive-frame.tsx';
import { HANDOVER_IN_MS } from './picture.tsx';
import { useCamera } from '../canvas/use-camera.ts';
import { useRoom } from '../canvas/use-room.ts';
import { useStable } from '../canvas/use-stable.ts';
import { useBefore, useOfferedFrame, useWallGlide } from '../canvas/use-wall-glide.ts';

export interface PlayedClip extends Clip {
  /** How far its motion has got at an instant, from 0 to 1. */
  readonly progressAt: (us: number) => number;
  /** When this changes, the picture glides from what it showed before. */
  readonly occasion: string;
  /** That glide plays the frame's own motion, and takes this long whatever the playhead does. */
  readonly motionInMs?: number | undefined;
  /** HTML in the picture's coordinates. */
  readonly controlsOn?: (frame: Frame) => ReactNode;
}

interface ClipFlowProps {
  readonly root: RefObject<HTMLElement | null>;
  readonly screen: Size;
  readonly clip: PlayedClip;
  readonly replaced: Frame | undefined;
}

export function ClipFlow({ root, screen, clip, replaced }: ClipFlowProps) {
  const { frameOn, motionOn, progressAt, occasion, motionInMs, controlsOn } = clip;
  const room = useRoom(root, screen, true, false);
  const canvas = useRoomForClicked(frameOn, useStable(room.canvasOf(undefined)));
  const held = frameOn(canvas);
  const motion = useMemo(() => motionOn && lazy(() => motionOn(canvas)), [motionOn, canvas]);
  const progress = useAtPlayhead((_, us) => (motion ? progressAt(us) : 1));
  const played = useMemo(
    () => (motion && progress < 1 ? motion()(progress) : held),
    [motion, progress, held],
  );
  const before = useBefore(held, occasion, replaced);
  const frame = useWallGlide(before, played, motionInMs ?? HANDOVER_IN_MS, motionInMs !== undefined);
  useOfferedFrame(held);
  useHeightAboveSheet(root, frameOn, canvas, room.zoom);
  const fitted = useFitted(held, { x: 0, y: 0, ...held.size }, screen, room.zoom);
  const camera = useCamera(fitted, screen);
  const { zoomTo } = camera;
  const actions = useMemo((): FrameActions => ({ zoomTo, toggle: () => undefined }), [zoomTo]);
  return (
    <FlowCanvas {...{ fitted, camera }} size={held.size} controls={controlsOn?.(held)}>
      <g data-card="stage" fill="none" strokeLinecap="round" strokeLinejoin="round">
        <InteractiveFrame {...{ frame, actions }} />
        <EvidenceLayer frame={held} hasTargets />
      </g>
    </FlowCanvas>
  );
}
