/** The scheduler opens around its cached view of the nodes. */

import { type Box, type Child, column, firstFitting, row, SPACER } from '../../diagram/box.ts';
import { mix, type Target } from '../../diagram/frame.ts';
import { elide, wrapText } from '../../diagram/measure-text.ts';
import { SHAPE_IDS } from '../../narration/direction.ts';
import { CANDIDATE_ROWS_MAX, type DecisionView } from '../poses/close-up-pose.ts';
import type { Component } from '../poses/pose.ts';
import {
  bold,
  code,
  GROUND,
  icon,
  INK,
  inkOf,
  LINE,
  noteBox,
  SMALL,
  surface,
  tint,
  word,
} from '../basics.ts';
import { candidateRows, candidateTrackWidth, type DecisionStyle } from './candidates.ts';
import { copyTarget, slipBox, tagBox } from '../cargo.ts';
import { targetOf, titleBox } from '../component.ts';
import { funnelBox } from './funnel.ts';
import { stageCue } from './scores.ts';
import { ghostBox } from '../nodes/track.ts';
import { trackInsetOf } from '../nodes/tracked-node.ts';

export const SCHEDULER_VIEW = 'scheduler-view';
export const SLIDER = 'slider';
export const VIEW_SURFACE = surface(GROUND, {
  radius: 16,
  stroke: mix('var(--bg)', 'var(--now)', 0.55),
  strokeWidth: 1.6,
});

/** The page puts a button into this corner of a narrow view. */
const BUTTON_WIDTH = 44;

export const resultBox = (view: DecisionView, size: number): Child =>
  view.result && {
    ...(view.result.tone === 'good'
      ? tagBox(elide(view.result.text, 10), 'var(--now)', size)
      : noteBox(view.result, size)),
    cue: stageCue(view, view.result.tone === 'good' ? 'choose' : 'unschedulable', 0.3),
  };

export const feedbackBox = ({ feedback }: DecisionView, size: number, width: number): Child =>
  feedback !== '' &&
  column(
    {
      id: 'feedback',
      cue: 0.6,
      padding: [size * 0.4, 10],
      paint: surface(tint('var(--now)', 0.1), { stroke: 'var(--now)', radius: 10 }),
    },
    ...wrapText(feedback, { size }, width - 20, 7).map((line) => word(line, size, INK)),
  );

/** The request, on the same scale as the tracks below it. */
function sliderBox(share: number, style: DecisionStyle): Box {
  const { pod, scale } = style;
  const [width, height, thumb] = [candidateTrackWidth(style), scale.subject * 2, scale.subject * 0.7];
  const request = ghostBox('request', pod.app, pod.colour, { width: share * width, height }, scale);
  return row(
    {},
    row({ width: trackInsetOf(scale) }),
    row(
      { id: SLIDER, width: width + thumb },
      request,
      row({ width: thumb, height: height + 6, paint: surface('var(--now)') }),
      request.children.length === 0 &&
        row({ padding: [0, 6] }, code(pod.name, scale.subject, inkOf(pod.colour))),
      row({ grow: 1, height: 6, paint: surface(LINE) }),
    ),
  );
}

function headerBox({ name }: Component, style: DecisionStyle): Box {
  const { view, pod, scale, room, isStacked, isRoomy } = style;
  const { slider } = view;
  const end = [
    SPACER,
    (!isRoomy || slider) && resultBox(view, isRoomy ? scale.subject * 1.2 : scale.label),
    !isRoomy && row({ width: BUTTON_WIDTH, height: 36 }),
  ];
  if (slider) {
    const [control, value] = [
      sliderBox(slider.share, style),
      bold(slider.text, scale.subject * (isRoomy ? 1.2 : 1), inkOf(pod.colour)),
    ];
    return isStacked || room.width < 660
      ? column({}, row({ gap: 4 }, value, ...end), control)
      : row(
          { gap: scale.padding },
          row({ width: isRoomy ? room.width / 2 + scale.padding : 0 }, control),
          value,
          ...end,
        );
  }
  if (isRoomy) return row({}, bold(view.title, scale.subject * 0.9, 'var(--t2)'));
  const title = titleBox('scheduler', name, true, scale);
  const copy = { ...slipBox(pod, scale.subject), target: copyTarget(pod) };
  return firstFitting([title, icon('scheduler', scale.subject, INK)], room, (start) =>
    row({ gap: 6 }, start, copy, ...end),
  );
}

export const decidingTarget = (scheduler: Component, { stages }: DecisionView): Target => ({
  ...targetOf(scheduler),
  keys: [scheduler.part, scheduler.name, ...stages.map(SHAPE_IDS.schedulingStage)],
});

/** Where there is no room for the control plane, the view is the scheduler's card itself. */
export function schedulerViewBox(scheduler: Component, outer: DecisionStyle): Box {
  const { view, scale, isRoomy } = outer;
  const padding = [scale.gap * (isRoomy ? 2 : 1), scale.padding * (isRoomy ? 1.6 : 0.8)] as const;
  const room = { width: outer.room.width - 2 * padding[1], height: outer.room.height - 2 * padding[0] };
  const header = column(
    { gap: 3 },
    headerBox(scheduler, { ...outer, room }),
    !isRoomy && feedbackBox(view, SMALL.label, room.width),
  );
  const style = { ...outer, room: { ...room, height: room.height - header.height - scale.gap } };
  return column(
    {
      evidence: view.evidence,
      grow: 1,
      padding,
      gap: scale.gap,
      paint: VIEW_SURFACE,
      ...(isRoomy ? { id: SCHEDULER_VIEW } : { id: 'scheduler', target: decidingTarget(scheduler, view) }),
    },
    header,
    view.candidates.length > CANDIDATE_ROWS_MAX ? funnelBox(style) : candidateRows(style),
  );
}
