/** The things that travel, centred on the origin. */
import { Mail, X } from 'lucide-react';
import { point, rectAround, type Size } from '../../diagram/geometry.ts';
import { monoWidth } from '../../diagram/text-width.ts';
import { Box, Icon, Label } from './basics.tsx';
import { FAILED } from './block.tsx';

const ORIGIN = point(0, 0);

/** A Chinese character is 6 units wider than a monospaced letter. */
export const pillSizeOf = (text: string): Size => ({
  width: monoWidth(text, 15) + 6 * (text.match(/\p{Script=Han}/gu)?.length ?? 0) + 20,
  height: 28,
});

/** A message that carries no object. A response is outlined. */
export function Pill({
  text,
  colour,
  isFilled,
}: {
  readonly text: string;
  readonly colour: string;
  readonly isFilled: boolean;
}) {
  const { width, height } = pillSizeOf(text);
  return (
    <>
      <Box
        box={rectAround(ORIGIN, width, height)}
        radius={14}
        fill={isFilled ? colour : 'var(--bg)'}
        stroke={colour}
        strokeWidth={1.6}
      />
      <Label
        {...ORIGIN}
        size={15}
        weight={700}
        anchor="middle"
        fill={isFilled ? 'var(--pill-ink)' : colour}
        isMono
      >
        {text}
      </Label>
    </>
  );
}

export function Envelope({ hasFailed }: { readonly hasFailed: boolean }) {
  return (
    <>
      <Box
        box={rectAround(ORIGIN, 32, 22)}
        radius={11}
        fill={hasFailed ? FAILED : 'var(--w-packet)'}
        stroke="var(--bg)"
        strokeWidth={2}
      />
      <Icon icon={hasFailed ? X : Mail} {...ORIGIN} size={15} colour="var(--pill-ink)" />
    </>
  );
}
