/** The shapes of a packet's path: the packet, a pill with a label, and a numbered mark. */
import { type LucideIcon, Mail } from 'lucide-react';
import { lerp, type Point, point, rectAround } from '../../../../diagram/geometry.ts';
import { monoWidth, textWidth } from '../../../../diagram/text-width.ts';
import { Box, Fade, Icon, Label, mix, Place } from '../../../shapes/basics.tsx';
import { WELL } from '../../../shapes/block.tsx';
import { Badge } from '../../../shapes/component.tsx';
import { TEXT } from '../model/stage.ts';

export const PACKET = 'var(--w-packet)';
export const INK = 'var(--pill-ink)';
const ORIGIN = point(0, 0);

interface CapsuleProps {
  readonly at: Point;
  /** The packet stays between these, so that it never hangs out of the picture. */
  readonly span: readonly [left: number, right: number];
  readonly word?: string;
  readonly address: string;
  /** The label turns over to this while `flip` goes from 0 to 1. */
  readonly newAddress?: string;
  readonly flip?: number;
  /** A request is filled and a reply is outlined. A ghost keeps an earlier address in the still. */
  readonly look?: 'request' | 'reply' | 'ghost';
  readonly colour?: string;
  readonly icon?: LucideIcon;
  readonly scale?: number;
}

/** A Chinese character takes two columns. */
const addressWidthOf = (text: string): number => monoWidth(text.replaceAll(/\p{Script=Han}/gu, '00'), TEXT);

export function Capsule(props: CapsuleProps) {
  const { at, span, word = '', address, newAddress = address, flip = 0 } = props;
  const { look = 'request', colour = PACKET, icon = Mail, scale = 1 } = props;
  const wordWidth = word === '' ? 0 : textWidth(word, TEXT) + 8;
  const addressWidth = lerp(addressWidthOf(address), addressWidthOf(newAddress), flip);
  const width = 46 + wordWidth + addressWidth;
  const [left, turning] = [34 - width / 2, Math.sin(flip * Math.PI)];
  const ink = { request: INK, reply: colour, ghost: mix(colour, 'var(--s2)', 0.2) }[look];
  const x = Math.max(span[0] + width / 2, Math.min(span[1] - width / 2, at.x));
  return (
    <Place at={point(x, at.y)} scale={scale}>
      <Box box={rectAround(ORIGIN, width + 5, 36)} radius={18} fill={WELL} />
      <Box
        box={rectAround(ORIGIN, width, 31)}
        radius={16}
        fill={mix(WELL, colour, { request: 1, reply: 0.13, ghost: 0.03 }[look])}
        stroke={look === 'request' ? 'none' : ink}
        strokeWidth={look === 'ghost' ? 1.25 : 2}
        strokeDasharray={look === 'ghost' ? '3 4' : undefined}
      />
      <Icon icon={icon} x={left - 15} y={0} size={18} colour={ink} />
      <Label x={left} y={0} size={TEXT} fill={ink}>
        {word}
      </Label>
      <g transform={`scale(1 ${Math.abs(Math.cos(flip * Math.PI)).toFixed(2)})`}>
        <Fade opacity={turning * 3}>
          <rect
            x={left + wordWidth - 3}
            y={-19}
            width={addressWidth + 6}
            height={38}
            rx={4}
            fill="var(--now)"
          />
        </Fade>
        <Label
          x={left + wordWidth}
          y={0}
          size={TEXT}
          weight={700}
          fill={turning > 0.2 ? 'var(--nowink)' : ink}
          isMono
        >
          {flip < 0.5 ? address : newAddress}
        </Label>
      </g>
    </Place>
  );
}

interface PillProps {
  readonly at: Point;
  readonly text: string;
  readonly width?: number;
  readonly height?: number;
  readonly fill?: string;
  readonly ink?: string;
  readonly stroke?: string;
  readonly isDashed?: boolean;
  readonly isMono?: boolean;
}

export function Pill({ at, text, height = 30, fill = 'var(--s3)', ink = 'var(--t1)', ...props }: PillProps) {
  const { stroke = 'none', isDashed = false, isMono = false } = props;
  const natural = (isMono ? monoWidth : textWidth)(text, TEXT);
  const width = props.width ?? natural + 20;
  const size = TEXT * Math.min(1, (width - 6) / natural);
  return (
    <>
      <Box
        box={rectAround(at, width, height)}
        radius={6}
        fill={fill}
        stroke={stroke}
        strokeWidth={1.5}
        strokeDasharray={isDashed ? '5 4' : undefined}
      />
      <Label {...at} size={size} weight={600} anchor="middle" fill={ink} isMono={isMono}>
        {text}
      </Label>
    </>
  );
}

interface MarkProps {
  readonly at: Point;
  readonly number: number;
  readonly shown: number;
  readonly text?: string;
  readonly colour?: string;
}

export const Mark = ({ colour = PACKET, ...badge }: MarkProps) => <Badge {...badge} colour={colour} />;
