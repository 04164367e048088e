/** A fault that makes the Pod wait, marked on the component or the link that it is on. */
import { Check, type LucideIcon, Pause, Power, Scissors } from 'lucide-react';
import { ease } from '../../diagram/easing.ts';
import { bottomOf, centreOf, type Point, point, type Rect, rectAround } from '../../diagram/geometry.ts';
import { routeThrough } from '../../diagram/route.ts';
import { textWidth } from '../../diagram/text-width.ts';
import type { Frame } from '../frame.ts';
import { HUB, PLACES } from '../layout.ts';
import { Box, Fade, Icon, Label } from '../shapes/basics.tsx';
import { FAILED, OVERFLOW_FILL } from '../shapes/block.tsx';
import type { Blocker } from '../story/motion.ts';
import { kubeletBoxOf, runtimeBoxOf } from './node-card.tsx';

interface Mark {
  readonly label: Point;
  readonly box?: Rect;
  readonly wire?: readonly Point[];
}

const RECOVERED = 'var(--st-ready)';
const PILL_HEIGHT = 32;
const SCHEDULER_WIRE = [point(HUB.x, bottomOf(PLACES.apiserver)), point(HUB.x, PLACES.scheduler.y)];

export function markOf({ ownNode }: Frame, { component, fault: { fault } }: Blocker): Mark | undefined {
  const isLink = fault.kind === 'cut';
  if (component !== 'kubelet' && component !== 'runtime') {
    const box = PLACES[component];
    if (isLink) return { wire: SCHEDULER_WIRE, label: point(HUB.x + 78, PLACES.scheduler.y - 24) };
    // The Pod's record is in the right half of etcd.
    return { box, label: point(centreOf(box).x - (component === 'etcd' ? 110 : 0), box.y + 77) };
  }
  if (ownNode === undefined) return undefined;
  const part = (component === 'kubelet' ? kubeletBoxOf : runtimeBoxOf)(ownNode.box);
  const label = point(centreOf(part).x, bottomOf(part) + PILL_HEIGHT / 2);
  if (isLink) return { wire: ownNode.wire, label };
  return { box: fault.kind === 'power-off' ? ownNode.box : part, label };
}

interface PillProps {
  readonly at: Point;
  readonly icon: LucideIcon;
  readonly text: string;
  readonly colour: string;
}

function Pill({ at, icon, text, colour }: PillProps) {
  const box = rectAround(at, textWidth(text, 18) + 46, PILL_HEIGHT);
  return (
    <>
      <Box box={box} radius={16} fill={colour} />
      <Icon icon={icon} x={box.x + 19} y={at.y} size={18} colour="var(--pill-ink)" />
      <Label x={box.x + 34} y={at.y} size={18} weight={700} fill="var(--pill-ink)">
        {text}
      </Label>
    </>
  );
}

function Outline({ mark: { box, wire }, colour }: { readonly mark: Mark; readonly colour: string }) {
  const isFailed = colour === FAILED;
  return (
    <>
      {box && (
        <>
          {isFailed && <Box box={box} radius={box.height > 40 ? 14 : 8} fill={OVERFLOW_FILL} opacity={0.3} />}
          <Box box={box} radius={box.height > 40 ? 14 : 8} stroke={colour} strokeWidth={2.5} />
        </>
      )}
      {wire && (
        <path
          d={routeThrough(wire).pathTo(1)}
          stroke={colour}
          strokeWidth={3.5}
          strokeDasharray={isFailed ? '7 8' : undefined}
        />
      )}
    </>
  );
}

export function Faults({ frame }: { readonly frame: Frame }) {
  const { timeline, t } = frame;
  const cueOf = (kind: 'fault' | 'heal', id: number) =>
    timeline.cues.find(({ motion }) => motion.kind === kind && motion.fault.id === id);
  return timeline.cues.map((cue) => {
    const { motion } = cue;
    if (motion.kind !== 'fault' || cueOf('fault', motion.fault.id) !== cue) return null;
    const mark = markOf(frame, motion);
    if (mark === undefined) return null;
    const heal = cueOf('heal', motion.fault.id);
    const { kind } = motion.fault.fault;
    const icon = kind === 'cut' || kind === 'isolate' ? Scissors : kind === 'pause' ? Pause : Power;
    const text = t.say({ code: `scene.fault.${motion.component === 'etcd' ? 'quorum' : kind}` });
    return (
      <g key={motion.fromUs}>
        <Fade opacity={ease(cue.t, 0.4, 0.8) * (1 - ease(heal?.t ?? 0, 0.3, 0.6))}>
          <Outline mark={mark} colour={FAILED} />
          <Pill at={mark.label} icon={icon} text={text} colour={FAILED} />
        </Fade>
        <Fade opacity={ease(heal?.t ?? 0, 0.6, 0.9) * timeline.lasting(heal)}>
          <Outline mark={mark} colour={RECOVERED} />
          <Pill at={mark.label} icon={Check} text={t('scene.fault.over')} colour={RECOVERED} />
        </Fade>
      </g>
    );
  });
}
