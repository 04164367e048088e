/** Pods on nodes are blocks: solid if they run, dashed if they are only tried or reserved. */
import { centreOf, type Rect, rect, rightOf } from '../../diagram/geometry.ts';
import { MONO_ADVANCE_IN_EM } from '../../diagram/text-width.ts';
import { shortName } from '../../widgets/objects/short-name.ts';
import { Box, Fade, Label, mix } from './basics.tsx';

export const WELL = 'var(--bg)';
export const FAILED = 'var(--st-failed)';
export const OVERFLOW_FILL = 'url(#scene-overflow)';

export function OverflowPattern() {
  return (
    <pattern
      id="scene-overflow"
      width={9}
      height={9}
      patternUnits="userSpaceOnUse"
      patternTransform="rotate(45)"
    >
      <rect width={9} height={9} fill={mix('var(--bg)', FAILED, 0.16)} />
      <rect width={3} height={9} fill={mix('var(--bg)', FAILED, 0.6)} />
    </pattern>
  );
}

interface NameProps {
  readonly box: Rect;
  readonly name: string;
  /** Never shortened, such as a count. */
  readonly suffix?: string;
  readonly fill: string;
}

const LETTERS_MIN = 3;

/** The largest size at which the name fits. If it fits at none, it is shortened, or left out. */
export function BlockName({ box, name, suffix = '', fill }: NameProps) {
  const lettersAt = (size: number) =>
    Math.floor((box.width - 6) / (size * MONO_ADVANCE_IN_EM)) - suffix.length;
  const sizes = box.height < 30 ? [15, 14] : [20, 17, 15];
  const size = sizes.find((one) => lettersAt(one) >= name.length) ?? (sizes.at(-1) as number);
  if (lettersAt(size) < Math.min(name.length, LETTERS_MIN + 1)) return null;
  return (
    <Label {...centreOf(box)} size={size} weight={600} anchor="middle" fill={fill} isMono>
      {shortName(name, lettersAt(size)) + suffix}
    </Label>
  );
}

interface BlockProps extends Omit<NameProps, 'fill'> {
  readonly colour: string;
  /** 0 to 1. Muted blocks step back behind the subject. */
  readonly muted?: number;
}

export function Block({ colour, muted = 0, ...name }: BlockProps) {
  return (
    <>
      <Box
        box={name.box}
        radius={name.box.height < 30 ? 5 : 8}
        fill={mix(colour, 'var(--s2)', muted * 0.66)}
      />
      <BlockName
        {...name}
        fill={mix('var(--pill-ink)', mix(colour, 'var(--t1)', 0.55), (muted - 0.4) / 0.3)}
      />
    </>
  );
}

/** Overflow is drawn to scale up to this width. A longer one ends in a break. */
const OVERFLOW_MAX = 150;

/** A block, cut off if it reaches far past the end of its track. */
export const clippedTo = (box: Rect, endX: number, overflowMax = OVERFLOW_MAX): Rect => ({
  ...box,
  width: Math.max(0, Math.min(rightOf(box), endX + overflowMax) - box.x),
});

interface GhostProps {
  readonly box: Rect;
  readonly name: string;
  readonly colour: string;
  /** 0 to 1. It turns red, and what reaches past `endX` is hatched. */
  readonly rejected?: number;
  readonly endX?: number;
  readonly overflowMax?: number | undefined;
}

export function Ghost({
  box: whole,
  name,
  colour,
  rejected = 0,
  endX = Number.POSITIVE_INFINITY,
  overflowMax,
}: GhostProps) {
  const box = clippedTo(whole, endX, overflowMax);
  const overflow = rightOf(box) - Math.max(endX, box.x);
  const inside = overflow > 0 && rejected > 0.5 ? { ...box, width: box.width - overflow } : box;
  const [top, right] = [box.y - 6, rightOf(box) - 16];
  return (
    <>
      <Box box={box} fill={mix(WELL, colour, 0.18)} />
      {overflow > 0 && (
        <Fade opacity={rejected}>
          <Box
            box={rect(rightOf(box) - overflow, box.y, overflow, box.height)}
            radius={4}
            fill={OVERFLOW_FILL}
          />
          <path d={`M${endX} ${top}v${box.height + 14}`} stroke={FAILED} strokeWidth={3} />
        </Fade>
      )}
      <Box box={box} stroke={mix(colour, FAILED, rejected)} strokeWidth={2} strokeDasharray="6 6" />
      {whole.width - box.width > 1 && (
        <path d={`M${right} ${top}l-8 15 8 15-8 15 8 15`} stroke="var(--s1)" strokeWidth={7} />
      )}
      <BlockName box={inside} name={name} fill={colour} />
    </>
  );
}

const FRAYS = [0, 1, 2, 3, 4] as const;

/** A Pod that is being deleted: faint, and dissolving at its right end. */
export function TerminatingBlock({ box, name, suffix = '', colour }: Omit<BlockProps, 'muted'>) {
  const fill = mix(WELL, colour, 0.24);
  const hasWord = box.height >= 40 && box.width >= 96;
  const nameBox = hasWord ? { ...box, y: centreOf(box).y - 22, height: 26 } : box;
  return (
    <>
      <Box box={{ ...box, width: box.width * 0.76 }} radius={5} fill={fill} />
      {FRAYS.map((i) => (
        <Box
          key={i}
          box={{ ...box, x: box.x + box.width * (0.775 + i * 0.05), width: box.width * (0.036 - i * 0.007) }}
          radius={0}
          fill={fill}
        />
      ))}
      <BlockName box={nameBox} name={name} suffix={suffix} fill={mix(colour, 'var(--t2)', 0.5)} />
      {hasWord && (
        <Label
          x={centreOf(box).x}
          y={centreOf(box).y + 11}
          size={15}
          weight={600}
          anchor="middle"
          fill="var(--st-terminating)"
        >
          Terminating
        </Label>
      )}
    </>
  );
}
