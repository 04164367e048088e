/** Pods on nodes are blocks: solid if they run, dashed if they are only tried or reserved. */
import { centreOf, type Rect } from '../../diagram/geometry.ts';
import { MONO_ADVANCE_IN_EM } from '../../diagram/text-width.ts';
import { shortName } from '../../widgets/objects/short-name.ts';
import { Box, Label, mix } from './basics.tsx';

export const WELL = 'var(--bg)';
export const FAILED = 'var(--st-failed)';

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
