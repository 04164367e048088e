/** Components, and the wires and trails between them. */
import type { ReactNode } from 'react';
import { clamp, lerp, type Point, type Rect, rightOf } from '../../diagram/geometry.ts';
import { type Route } from '../../diagram/route.ts';
import { textWidth } from '../../diagram/text-width.ts';
import { iconOf } from '../../kit/part-icon.tsx';
import { Box, Fade, Icon, Label, mix, Place } from './basics.tsx';

const DIMMED_OPACITY = 0.42;

/** The opacity for a light level: 0 is dimmed, and 1 or more is normal. */
export const opacityOf = (light: number): number => lerp(DIMMED_OPACITY, 1, clamp(light));

interface PanelProps {
  readonly box: Rect;
  /** A part kind, for the icon. */
  readonly kind: string;
  readonly title: string;
  readonly titleSize?: number;
  /** 0 is dimmed, 1 is normal and 2 is the subject. */
  readonly light: number;
  readonly frameOpacity?: number;
  /** The camera's left edge. The title of a half-visible component stays in view. */
  readonly visibleX?: number;
  readonly children?: ReactNode;
}

export function Panel({
  box,
  kind,
  title,
  titleSize = 20,
  light,
  frameOpacity = 1,
  visibleX = box.x,
  children,
}: PanelProps) {
  const x = Math.max(box.x, Math.min(visibleX, rightOf(box) - textWidth(title, titleSize) - 56));
  const focus = clamp(light - 1);
  return (
    <g data-part={title}>
      <Fade opacity={frameOpacity}>
        <Box box={box} radius={14} fill="var(--bg)" />
      </Fade>
      <Fade opacity={opacityOf(light)}>
        <Fade opacity={frameOpacity}>
          <Box
            box={box}
            radius={14}
            fill="var(--s2)"
            stroke={mix('var(--line2)', 'var(--t2)', focus)}
            strokeWidth={1.25 + focus * 0.35}
          />
        </Fade>
        <Icon icon={iconOf(kind)} x={x + 26} y={box.y + 25} size={20} />
        <Label x={x + 44} y={box.y + 25} size={titleSize} weight={600}>
          {title}
        </Label>
        {children}
      </Fade>
    </g>
  );
}

interface TrailProps {
  readonly route: Route;
  /** How much of the route the message has covered. */
  readonly share: number;
  readonly colour: string;
  readonly isWatch?: boolean;
  readonly hasHead?: boolean;
  readonly width?: number;
}

/** What a message leaves behind: a solid line for a request, a dotted one for a watch event. */
export function Trail({ route, share, colour, isWatch = false, hasHead = true, width = 3 }: TrailProps) {
  if (share <= 0) return null;
  const end = clamp(share);
  const [tip, before] = [route.at(end), route.at(end - 3 / route.length)];
  const angle = (Math.atan2(tip.y - before.y, tip.x - before.x) * 180) / Math.PI;
  return (
    <g stroke={colour}>
      <path
        d={route.pathTo(end - 4 / route.length)}
        strokeWidth={isWatch ? width * 1.25 : width}
        strokeDasharray={isWatch ? `0.1 ${width * 2.6}` : undefined}
      />
      {hasHead && (
        <Place at={tip} scale={width / 3}>
          <path
            d="M-1 0-10-5.5V5.5Z"
            transform={`rotate(${angle.toFixed(1)})`}
            fill={colour}
            strokeWidth={1.5}
          />
        </Place>
      )}
    </g>
  );
}

interface BadgeProps {
  readonly at: Point;
  readonly number: number;
  /** 0 to 1, as it appears. */
  readonly shown: number;
  readonly text?: string;
  readonly side?: 'left' | 'right' | 'above';
  readonly colour?: string;
  readonly scale?: number;
}

const TEXT_PLACES = {
  left: { x: -21, y: 0, anchor: 'end' },
  right: { x: 21, y: 0, anchor: 'start' },
  above: { x: 0, y: -27, anchor: 'middle' },
} as const;

/** Numbers a trail, so that a still frame shows the order. */
export function Badge({
  at,
  number,
  shown,
  text,
  side = 'right',
  colour = 'var(--now)',
  scale = 1,
}: BadgeProps) {
  return (
    <Fade opacity={shown}>
      <Place at={at} scale={scale}>
        <circle r={13 * shown} fill={colour} />
        <Label x={0} y={0} size={16} weight={700} anchor="middle" fill="var(--nowink)">
          {number}
        </Label>
        {text !== undefined && (
          <Label {...TEXT_PLACES[side]} size={20} weight={600}>
            {text}
          </Label>
        )}
      </Place>
    </Fade>
  );
}
