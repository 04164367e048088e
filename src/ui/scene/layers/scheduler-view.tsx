/** The scheduler opens in place: its outline grows around its cached view of the nodes. */
import { ramp } from '../../diagram/easing.ts';
import { bottomOf, lerp, point, rect, rightOf } from '../../diagram/geometry.ts';
import { routeThrough } from '../../diagram/route.ts';
import type { Frame } from '../frame.ts';
import { PLACES, SCHEDULER_VIEW, WHAT_IF_ROW_HEIGHT } from '../layout.ts';
import type { DecisionFrame } from '../model/decision-frame.ts';
import { Box, Fade, Glyph, Label, mix } from '../shapes/basics.tsx';
import { FAILED } from '../shapes/block.tsx';
import { Badge } from '../shapes/component.tsx';
import { Tag } from '../shapes/record.tsx';

export interface DecisionProps {
  readonly frame: Frame;
  readonly deciding: DecisionFrame;
}

export function SchedulerOutline({ deciding: { openness, whatIf } }: DecisionProps) {
  const { scheduler } = PLACES;
  const left = SCHEDULER_VIEW.x;
  const right = lerp(left + 40, rightOf(SCHEDULER_VIEW), openness);
  const top = lerp(scheduler.y - 16, SCHEDULER_VIEW.y - whatIf * WHAT_IF_ROW_HEIGHT, openness);
  const bottom = lerp(bottomOf(scheduler) + 13, bottomOf(SCHEDULER_VIEW), openness);
  const start = point(600, bottomOf(scheduler));
  const corners = [
    [scheduler.x, start.y],
    [scheduler.x, scheduler.y],
    [left, scheduler.y],
    [left, top],
    [right, top],
    [right, bottom],
    [left, bottom],
    [left, start.y],
  ] as const;
  const outline = routeThrough([start, ...corners.map(([x, y]) => point(x, y)), start], 20);
  return (
    <Fade opacity={ramp(openness, 0, 0.4)}>
      <path
        d={`${outline.pathTo(1)}Z`}
        fill="var(--s1)"
        stroke={mix('var(--bg)', 'var(--now)', 0.55)}
        strokeWidth={1.5}
      />
    </Fade>
  );
}

/** The view's name, and the result if no node is chosen or the user is asking what if. */
export function SchedulerResult({
  frame: { t },
  deciding: { decision, openness, whatIf, pending },
}: DecisionProps) {
  const right = rightOf(SCHEDULER_VIEW) - 30;
  const at =
    whatIf > 0
      ? point(right - 138, SCHEDULER_VIEW.y - 42)
      : point(PLACES.scheduler.x + 31, PLACES.scheduler.y - 54);
  return (
    <Fade opacity={ramp(openness, 0.85, 1)}>
      <Fade opacity={1 - ramp(whatIf, 0, 0.01)}>
        <Badge
          at={point(right, SCHEDULER_VIEW.y + 26)}
          number={4}
          text={t('scene.view')}
          side="left"
          shown={1}
        />
      </Fade>
      <Fade opacity={pending}>
        <Box box={rect(at.x - 22, at.y - 23, 178, 70)} radius={10} fill="var(--s1)" stroke={FAILED} />
        <Glyph status="pending" {...at} size={26} />
        <Label x={at.x + 22} y={at.y} size={26} weight={600} fill="var(--st-pending)">
          Pending
        </Label>
        <Label x={at.x + 22} y={at.y + 29} size={19} weight={600} fill={FAILED}>
          {t('scene.noFit')}
        </Label>
      </Fade>
      {decision.chosen !== '' && (
        <Fade opacity={whatIf}>
          <Tag at={point(right - 56, at.y)} text={decision.chosen} scale={1.4} widthMax={110} />
        </Fade>
      )}
    </Fade>
  );
}
