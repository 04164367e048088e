/** A topic's picture in its box. It appears once the cards have made room. */

import type { Viewport } from '../../../diagram/camera.ts';
import { glide, ramp } from '../../../diagram/easing.ts';
import { lerp, lerpPoint } from '../../../diagram/geometry.ts';
import { CHANGE_SHARE, MOVED_AT, movedAt } from '../../../diagram/tween.ts';
import type { StepCards } from '../../cluster/model/story-frame.ts';
import { Fade, Place } from '../../shapes/basics.tsx';
import type { Scene } from '../canvas/use-scene.ts';

interface TopicBoxProps {
  readonly scene: Scene;
  /** The previous step's, while the motion plays. */
  readonly before: Scene | undefined;
  readonly previous: StepCards | undefined;
  readonly progress: number;
  readonly isNarrow: boolean;
}

const between = (from: Viewport, to: Viewport, share: number): Viewport => ({
  ...lerpPoint(from, to, share),
  zoom: lerp(from.zoom, to.zoom, share),
});

export function TopicBox({
  scene: { placed, routes, focus },
  before,
  previous,
  progress,
  isNarrow,
}: TopicBoxProps) {
  if (!focus?.topic || !('held' in placed)) return null;
  const { View } = focus.topic;
  const { held, passed } = placed;
  const goesOn = previous?.topic?.View === View;
  const start = goesOn && before && 'held' in before.placed ? before.placed.held : passed;
  const at = between(between(start, passed, movedAt(progress)), held, glide(progress, 0.75, 1));
  return (
    <Fade opacity={goesOn ? 1 : ramp(progress, MOVED_AT - CHANGE_SHARE, MOVED_AT)}>
      <Place at={at} scale={at.zoom}>
        <View
          step={focus.step}
          previous={goesOn ? previous.step : undefined}
          topology={routes.topology}
          {...{ progress, isNarrow }}
        />
      </Place>
    </Fade>
  );
}
