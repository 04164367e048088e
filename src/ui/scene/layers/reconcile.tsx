/** Inside the controller manager: a controller compares the Pods that exist with the desired number. */
import { RefreshCw } from 'lucide-react';
import { ease, glide } from '../../diagram/easing.ts';
import { centreOf, type Point, point, type Rect, rect, rightOf } from '../../diagram/geometry.ts';
import { routeThrough } from '../../diagram/route.ts';
import { textWidth } from '../../diagram/text-width.ts';
import type { Frame } from '../frame.ts';
import { ENTRANCE, HUB, PLACES } from '../layout.ts';
import { Box, Fade, Icon, Label, mix, Place } from '../shapes/basics.tsx';
import { WELL } from '../shapes/block.tsx';
import { Trail } from '../shapes/component.tsx';
import { Paper } from '../shapes/record.tsx';
import type { Motion } from '../story/motion.ts';

const { controllers, apiserver } = PLACES;
const ROW = rect(controllers.x + 78, controllers.y + 44, 184, 32);
/** With more replicas, found and missing are one bar each. */
const SLOTS_MAX = 12;
const SLOT_WIDTH_MAX = 56;
const GAP = 1.5;
/** The share of the motion at which the new Pod's record appears. */
export const CREATED_AT = 0.8;

const WATCH = routeThrough([HUB, ENTRANCE, point(ENTRANCE.x, controllers.y - 2)]);

/** The slots from `from` up to `to`. */
function slotsOf({ desired }: Motion<'reconcile'>, from: number, to: number): Rect {
  const width = Math.min(SLOT_WIDTH_MAX, ROW.width / desired);
  const gap = Math.min(GAP, width / 4);
  return rect(ROW.x + from * width + gap, ROW.y, (to - from) * width - 2 * gap, ROW.height);
}

/** Where the new Pod's record appears: in the first empty slot. */
export function newPodPlaceOf(motion: Motion<'reconcile'>): { readonly at: Point; readonly width: number } {
  const slot = slotsOf(motion, motion.found, motion.desired > SLOTS_MAX ? motion.desired : motion.found + 1);
  return { at: centreOf(slot), width: Math.max(14, Math.min(slot.width - 3, 44)) };
}

function boxesOf(motion: Motion<'reconcile'>, from: number, to: number): readonly Rect[] {
  if (motion.desired > SLOTS_MAX) return from < to ? [slotsOf(motion, from, to)] : [];
  return Array.from({ length: to - from }, (_, i) => slotsOf(motion, from + i, from + i + 1));
}

interface BracketProps {
  readonly box: Rect;
  readonly y: number;
  readonly text: string;
  readonly colour: string;
  /** Where the text goes if it is wider than the bracket. */
  readonly anchor?: 'start' | 'end';
}

function Bracket({ box, y, text, colour, anchor }: BracketProps) {
  const [middle, half] = [centreOf(box).x, textWidth(text, 10) / 2 + 4];
  const isNarrow = box.width < 2 * half + 6;
  const x = { start: box.x, end: rightOf(box), middle }[isNarrow && anchor ? anchor : 'middle'];
  const arms = `M${box.x} ${y - 4}v4H${middle - half}M${rightOf(box)} ${y - 4}v4H${middle + half}`;
  return (
    <>
      {!isNarrow && <path d={arms} stroke={colour} strokeWidth={0.8} />}
      <Label x={x} y={y} size={10} weight={600} anchor={isNarrow && anchor ? anchor : 'middle'} fill={colour}>
        {text}
      </Label>
    </>
  );
}

export function Reconcile({ frame: { timeline, colour, t } }: { readonly frame: Frame }) {
  const cue = timeline.latest('reconcile');
  if (cue === undefined) return null;
  const { motion } = cue;
  const { owner, found, desired } = motion;
  const [existing, compared] = [ease(cue.t, 0.48, 0.6), ease(cue.t, 0.62, 0.74)];
  const loop = point(controllers.x + 40, ROW.y + ROW.height / 2);
  return (
    <Fade opacity={timeline.lasting(cue, [], 0.3)}>
      <Trail route={WATCH} share={glide(cue.t, 0.1, 0.42)} colour={colour} width={1.8} isWatch />
      <Fade opacity={ease(cue.t, 0.36, 0.44)}>
        <Label
          x={ENTRANCE.x + 10}
          y={(apiserver.y + apiserver.height + controllers.y) / 2}
          size={11}
          weight={600}
        >
          watch
        </Label>
      </Fade>
      <Fade opacity={ease(cue.t, 0.24, 0.36)}>
        <circle cx={loop.x} cy={loop.y} r={16} fill="var(--now)" />
        <g transform={`rotate(${(glide(cue.t, 0.42, 1) * 360).toFixed(1)} ${loop.x} ${loop.y})`}>
          <Icon icon={RefreshCw} {...loop} size={17} colour="var(--nowink)" />
        </g>
        <Label
          x={loop.x}
          y={ROW.y + 43}
          size={Math.min(10, 700 / textWidth(owner, 10))}
          weight={600}
          anchor="middle"
        >
          {owner}
        </Label>
        <Label x={loop.x} y={ROW.y + 56} size={10} anchor="middle" fill="var(--t2)">
          {t('scene.controller')}
        </Label>
        {boxesOf(motion, 0, found).map((box) => (
          <Box key={box.x} box={box} radius={4} fill={WELL} stroke="var(--line3)" strokeWidth={0.8} />
        ))}
        {boxesOf(motion, found, desired).map((box) => (
          <Box
            key={box.x}
            box={box}
            radius={4}
            fill={WELL}
            stroke={mix('var(--line3)', 'var(--now)', compared)}
            strokeWidth={0.8}
          />
        ))}
        <Bracket
          box={slotsOf(motion, 0, desired)}
          y={ROW.y + 58}
          text={t('scene.desired', { count: desired })}
          colour="var(--t1)"
          anchor="start"
        />
      </Fade>
      <Fade opacity={found > 0 ? existing : 0}>
        {boxesOf(motion, 0, found).map((box) => (
          <Place key={box.x} at={centreOf(box)} scale={0.4}>
            <Paper
              width={Math.max(4, box.width - 3) / 0.4}
              height={66}
              fold={Math.min(14, box.width)}
              colour={colour}
              isCopy
            />
            {box.width > 24 && (
              <Label x={0} y={4} size={22} anchor="middle" fill={colour}>
                Pod
              </Label>
            )}
          </Place>
        ))}
        <Bracket
          box={slotsOf(motion, 0, found)}
          y={ROW.y + 43}
          text={t('scene.found', { count: found })}
          colour={colour}
          anchor="start"
        />
      </Fade>
      <Fade opacity={compared}>
        <Bracket
          box={slotsOf(motion, found, desired)}
          y={ROW.y + 43}
          text={t('scene.missing', { count: desired - found })}
          colour="var(--now)"
          anchor={found === 0 ? 'start' : 'end'}
        />
      </Fade>
    </Fade>
  );
}
