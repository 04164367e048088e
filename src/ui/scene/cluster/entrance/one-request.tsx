/** One request: its numbered trail, and the enlarged envelope (layer 4) with its letter (layer 7). */
import { Mail, MailOpen } from 'lucide-react';
import { ease, ramp } from '../../../diagram/easing.ts';
import {
  bottomOf,
  centreOf,
  lerp,
  type Point,
  point,
  type Rect,
  rect,
  rectAround,
  rightOf,
} from '../../../diagram/geometry.ts';
import type { Route } from '../../../diagram/route.ts';
import { fitText } from '../../../diagram/text-width.ts';
import { useText } from '../../../kit/i18n.ts';
import { Box, Fade, Icon, Label, mix, Place } from '../../shapes/basics.tsx';
import { Badge } from '../../shapes/component.tsx';
import type { Entrance } from './entrance.ts';
import { controllerBoxOf, type Geometry, portOf, TEXT_SIZE } from './geometry.ts';
import type { TracedRequest } from './outcomes.ts';
import type { Plan } from './plan.ts';
import { PACKET } from './stream.tsx';

interface Stage {
  /** The point of the route at which something is decided. */
  readonly near: Point;
  /** Where its number is. */
  readonly badge: Point;
}

/** The load balancer picks a node, the node port takes the request, and the rules or the controller pick a Pod. */
export function stagesOf({ entrance }: Plan, geometry: Geometry, { entry }: TracedRequest): readonly Stage[] {
  const above = (box: Rect): Stage => ({ near: centreOf(box), badge: point(centreOf(box).x, box.y - 19) });
  const port = portOf(geometry, entry.node);
  const rules = point(geometry.laneX, centreOf(port).y);
  const box = entrance.controller && controllerBoxOf(geometry, entrance.controller.node);
  const isFromPod = entry.pod !== '';
  return [
    ...(entrance.balancer === '' || isFromPod ? [] : [above(geometry.balancer)]),
    ...(isFromPod ? [] : [above(port)]),
    box
      ? { near: point(rightOf(box), bottomOf(box) - 28), badge: point(rightOf(box), box.y + 24) }
      : { near: rules, badge: rules },
  ];
}

interface EnvelopeProps {
  readonly route: Route;
  readonly share: number;
  readonly stages: readonly Stage[];
  /** Its colour after an Ingress controller has read it. */
  readonly openColour: string | undefined;
}

/** It stops short of the Pod, where it would cover the arrow. */
export function Envelope({ route, share, stages, openColour }: EnvelopeProps) {
  const reached = ({ near }: Stage) => ramp(share, shareAt(route, near) - 0.05, shareAt(route, near) - 0.01);
  return (
    <>
      {stages.map((stage, i) => (
        <Badge key={i} at={stage.badge} number={i + 1} shown={reached(stage)} colour={PACKET} scale={1.35} />
      ))}
      <Place at={route.at(Math.min(share, 1 - 96 / route.length))} scale={ramp(share, 0, 0.04)}>
        <Box
          box={rectAround(point(0, 0), 54, 38)}
          radius={19}
          fill={openColour ?? PACKET}
          stroke="var(--bg)"
          strokeWidth={3}
        />
        <Icon icon={openColour ? MailOpen : Mail} x={0} y={0} size={23} colour="var(--pill-ink)" />
      </Place>
    </>
  );
}

const SAMPLES = 60;

/** `Route.shareNear` knows only corners, and a stage may be in the middle of a straight line. */
export function shareAt(route: Route, { x, y }: Point): number {
  const distances = Array.from({ length: SAMPLES + 1 }, (_, i) => route.at(i / SAMPLES)).map((one) =>
    Math.hypot(one.x - x, one.y - y),
  );
  return distances.indexOf(Math.min(...distances)) / SAMPLES;
}

interface LetterProps {
  readonly entrance: Entrance;
  readonly geometry: Geometry;
  /** 0 to 1, as the letter comes out. */
  readonly read: number;
  /** The controller's number on the trail. The node port has the one before. */
  readonly lastStage: number;
}

export function Letter({
  entrance: { address, controller },
  geometry: { outside, clients },
  read,
  lastStage,
}: LetterProps) {
  const t = useText();
  const { method = '', path = '', host = '', headers = [] } = controller?.request ?? {};
  // A header that the rule matches on says more than the host.
  const conditions = controller?.rule?.conditions.map((one) => one.toLowerCase()) ?? [];
  const matched = headers.find(([name]) =>
    conditions.some((one) => one.startsWith(`${name.toLowerCase()}:`)),
  );
  const cover = rect(outside.x + outside.width - 320, clients.y - 158, 320, 116);
  const { x } = centreOf(cover);
  const top = lerp(cover.y + 4, cover.y - 122, ease(read, 0, 1));
  const sheet = rect(cover.x + 14, top, cover.width - 28, cover.y + 60 - top);
  const mouth = point(clients.x - 22, centreOf(clients).y);
  const bottom = cover.y + cover.height;
  return (
    <>
      <path
        d={`M${cover.x + 8} ${bottom}L${mouth.x} ${mouth.y}L${cover.x + cover.width - 8} ${bottom}Z`}
        fill={PACKET}
        opacity={0.1}
      />
      <Box box={cover} radius={10} fill={mix(PACKET, 'var(--bg)', 0.5)} />
      <Box box={sheet} fill="white" stroke="var(--t2)" strokeWidth={1.5} />
      <Fade opacity={ramp(read, 0.6, 1)}>
        <Label x={sheet.x + 16} y={top + 26} size={TEXT_SIZE} weight={700} fill="black">
          {t('entrance.layer7')}
        </Label>
        {[`${method} ${path}`, (matched ?? ['Host', host]).join(': ')].map((line, i) => (
          <Label
            key={line}
            x={sheet.x + 14}
            y={top + 64 + i * 30}
            size={TEXT_SIZE}
            weight={600}
            fill="black"
            isMono
          >
            {fitText(line, sheet.width - 20, TEXT_SIZE)}
          </Label>
        ))}
      </Fade>
      <path
        d={`M${cover.x} ${cover.y}L${x} ${cover.y + 34}L${cover.x + cover.width} ${cover.y}V${bottom - 10}q0 10-10 10H${cover.x + 10}q-10 0-10-10Z`}
        fill={PACKET}
      />
      <Label x={x} y={cover.y + 58} size={TEXT_SIZE} weight={700} anchor="middle" fill="var(--pill-ink)">
        {t('entrance.layer4')}
      </Label>
      <Label
        x={x}
        y={cover.y + 91}
        size={TEXT_SIZE}
        weight={600}
        anchor="middle"
        fill="var(--pill-ink)"
        isMono
      >
        {`→ ${address}`}
      </Label>
      <circle cx={cover.x} cy={cover.y + 58} r={21} fill="var(--bg)" />
      <Badge
        at={point(cover.x, cover.y + 58)}
        number={lastStage - 1}
        shown={1}
        colour={PACKET}
        scale={1.35}
      />
      <Badge
        at={point(cover.x, top + 26)}
        number={lastStage}
        shown={ramp(read, 0.6, 1)}
        colour={PACKET}
        scale={1.35}
      />
    </>
  );
}
