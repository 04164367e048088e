/** The shapes that the forms of the open etcd share. */
import type { KubeObject } from '../../../../../kube/json/value.ts';
import { appOf } from '../../../../../kube/relations/app.ts';
import { ramp } from '../../../../diagram/easing.ts';
import { type Point, point, rectAround } from '../../../../diagram/geometry.ts';
import { routeThrough } from '../../../../diagram/route.ts';
import { monoWidth, textWidth } from '../../../../diagram/text-width.ts';
import { useSession } from '../../../../session/hooks.ts';
import { useAppColours } from '../../../../widgets/objects/app-colour.ts';
import { shortName } from '../../../../widgets/objects/short-name.ts';
import { Box, Fade, Label, mix, Place } from '../../../shapes/basics.tsx';
import { Badge, Trail } from '../../../shapes/component.tsx';
import { Paper } from '../../../shapes/record.tsx';
import { ENTRY } from '../layout.ts';
import { quorumSizeOf } from '../model/members.ts';

export const RAFT = 'var(--w-raft)';
export const GOOD = 'var(--st-ready)';
export const WELL = mix('var(--bg)', 'var(--s3)', 0.25);
const SYSTEM = 'var(--t3)';

/** The app's colour for an object key. */
export function useKeyColours(): (key: string) => string {
  const { trace } = useSession();
  const colours = useAppColours();
  return (key) => {
    const object = trace.objectHistory(key).find((version) => version.object)?.object;
    return object ? colours(appOf(object as KubeObject)) : SYSTEM;
  };
}

export const nameOf = (key: string): string => shortName(key.slice(key.lastIndexOf('/') + 1), 8);

interface EntryProps {
  readonly at: Point;
  readonly colour: string;
  readonly name?: string;
  /** 0 to 1. A committed entry is filled. */
  readonly committed?: number;
  readonly scale?: number;
}

export function Entry({ at, colour, name = '', committed = 0, scale = 1 }: EntryProps) {
  const size = 20 * Math.min(1, (ENTRY.width - 6) / monoWidth(name, 20));
  return (
    <Place at={at} scale={scale}>
      <Paper {...ENTRY} fold={13} colour={colour} />
      <path d="M-34-28H21L34-15V28H-34Z" fill={colour} opacity={0.22 * committed} />
      {name === '' || scale < 0.8 ? (
        <path d="M-19-1H15M-19 12H2" stroke={colour} strokeWidth={3} opacity={0.7} />
      ) : (
        <Label x={0} y={5} size={size} weight={700} anchor="middle" isMono>
          {name}
        </Label>
      )}
    </Place>
  );
}

interface TallyProps extends Point {
  readonly count: number;
  readonly of: number;
  readonly text: string;
  readonly colour?: string;
}

const DOT_PITCH = 22;

/** One dot for each member, and a tick after those that make a quorum. */
export function Tally({ x, y, count, of, text, colour = 'var(--now)' }: TallyProps) {
  const quorum = quorumSizeOf(of);
  return (
    <>
      {Array.from({ length: of }, (_, i) => (
        <circle
          key={i}
          cx={x + i * DOT_PITCH + (i < quorum ? 0 : 6)}
          cy={y}
          r={8}
          fill={i < count ? colour : 'none'}
          stroke={i < count ? colour : 'var(--t3)'}
          strokeWidth={1.6}
        />
      ))}
      <path d={`M${x + quorum * DOT_PITCH - 8} ${y - 13}v26`} stroke="var(--t2)" strokeWidth={1.6} />
      <Label x={x + of * DOT_PITCH + 2} y={y} size={20} weight={600}>
        {text}
      </Label>
    </>
  );
}

export function Pill({
  at,
  text,
  colour,
}: {
  readonly at: Point;
  readonly text: string;
  readonly colour: string;
}) {
  return (
    <>
      <Box
        box={rectAround(at, textWidth(text, 20) + 18, 30)}
        radius={15}
        fill="var(--s2)"
        stroke={colour}
        strokeWidth={2}
      />
      <Label {...at} size={20} weight={700} anchor="middle" fill={colour}>
        {text}
      </Label>
    </>
  );
}

interface ArrowProps {
  readonly points: readonly Point[];
  readonly share: number;
  readonly colour: string;
}

export const Arrow = ({ points, ...trail }: ArrowProps) => (
  <Trail route={routeThrough(points, 12)} {...trail} />
);

interface StepNumberProps extends Point {
  readonly number: number;
  /** How far its message has travelled. */
  readonly share: number;
  readonly colour: string;
  readonly text?: string;
  readonly side?: 'left' | 'right';
}

export function StepNumber({ x, y, number, share, colour, text, side = 'right' }: StepNumberProps) {
  const shown = ramp(share, 0.1, 0.5);
  return (
    <Fade opacity={shown}>
      <Badge at={point(x, y)} {...{ number, shown, colour }} scale={1.1} />
      {text !== undefined && (
        <Label
          x={x + (side === 'right' ? 22 : -22)}
          y={y}
          size={20}
          weight={600}
          fill={colour}
          anchor={side === 'right' ? 'start' : 'end'}
        >
          {text}
        </Label>
      )}
    </Fade>
  );
}
