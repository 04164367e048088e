/** A fault that makes the Pod wait, marked on the component or the link that it is on. */
import { Pause, Power, Scissors } from 'lucide-react';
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
  const label = point(ownNode.box.x + 352, centreOf(part).y);
  if (isLink) return { wire: ownNode.wire, label: routeThrough(ownNode.wire).at(0.5) };
  return { box: fault.kind === 'power-off' ? ownNode.box : part, label };
}

function FaultMark({ frame, blocker }: { readonly frame: Frame; readonly blocker: Blocker }) {
  const mark = markOf(frame, blocker);
  if (mark === undefined) return null;
  const { label, box, wire } = mark;
  const { kind } = blocker.fault.fault;
  const text = frame.t.say({ code: `scene.fault.${blocker.component === 'etcd' ? 'quorum' : kind}` });
  const pill = rectAround(label, textWidth(text, 18) + 46, 32);
  const icon = kind === 'cut' || kind === 'isolate' ? Scissors : kind === 'pause' ? Pause : Power;
  return (
    <>
      {box && (
        <>
          <Box box={box} radius={box.height > 40 ? 14 : 8} fill={OVERFLOW_FILL} opacity={0.3} />
          <Box box={box} radius={box.height > 40 ? 14 : 8} stroke={FAILED} strokeWidth={2.5} />
        </>
      )}
      {wire && (
        <path d={routeThrough(wire).pathTo(1)} stroke={FAILED} strokeWidth={3.5} strokeDasharray="7 8" />
      )}
      <Box box={pill} radius={16} fill={FAILED} />
      <Icon icon={icon} x={pill.x + 19} y={label.y} size={18} colour="var(--pill-ink)" />
      <Label x={pill.x + 34} y={label.y} size={18} weight={700} fill="var(--pill-ink)">
        {text}
      </Label>
    </>
  );
}

export function Faults({ frame }: { readonly frame: Frame }) {
  const { cues } = frame.timeline;
  const cueOf = (kind: 'fault' | 'heal', id: number) =>
    cues.find(({ motion }) => motion.kind === kind && motion.fault.id === id);
  return cues.map((cue) => {
    const { motion, t } = cue;
    if (motion.kind !== 'fault' || cueOf('fault', motion.fault.id) !== cue) return null;
    const healed = ease(cueOf('heal', motion.fault.id)?.t ?? 0, 0.3, 0.9);
    return (
      <Fade key={motion.fromUs} opacity={ease(t, 0.4, 0.8) * (1 - healed)}>
        <FaultMark frame={frame} blocker={motion} />
      </Fade>
    );
  });
}
