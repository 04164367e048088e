/** The frame of a component or a node, and the chips inside it. */
import { Zap } from 'lucide-react';
import type { ReactNode } from 'react';
import { bottomOf, centreOf, inflate, type Rect, rightOf } from '../../../diagram/geometry.ts';
import { fitText, textWidth } from '../../../diagram/text-width.ts';
import { iconOf } from '../../../kit/part-icon.tsx';
import { Box, Icon, Label, mix } from '../../shapes/basics.tsx';
import { FAILED } from '../../shapes/block.tsx';
import { type Detail, isFar } from '../model/detail.ts';

/** Diagonal lines over something that is not running. They are paths, because exports drop patterns. */
export function Hatch({ box }: { readonly box: Rect }) {
  const { x, y, width, height } = inflate(box, -3);
  const lines = Array.from({ length: Math.floor((width + height) / 12) }, (_, i) => {
    const d = (i + 1) * 12;
    return `M${x + Math.max(0, d - height)} ${y + Math.min(d, height)}L${x + Math.min(d, width)} ${y + Math.max(0, d - width)}`;
  });
  return <path d={lines.join('')} stroke="var(--line2)" strokeWidth={1.25} opacity={0.6} />;
}

export interface Note {
  readonly text: string;
  readonly colour: string;
}

interface CardFrameProps {
  readonly box: Rect;
  readonly kind: string;
  readonly title: string;
  readonly detail: Detail;
  readonly isBroken?: boolean;
  readonly isDown?: boolean;
  /** It stands for several replicas. */
  readonly isStack?: boolean;
  readonly titleWidthMax?: number;
}

export const titleSizeOf = (box: Rect, { textSize, nameSize = 0 }: Detail): number =>
  Math.max(box.width < 300 ? 17.5 : 20, textSize, nameSize);

const titleIconOf = ({ kind, isBroken }: CardFrameProps) =>
  isBroken ? { icon: Zap, colour: FAILED } : { icon: iconOf(kind), colour: 'var(--t2)' };

function TitleLine({
  text,
  hasIcon,
  ...props
}: CardFrameProps & { readonly text: string; readonly hasIcon: boolean }) {
  const { box, detail } = props;
  const size = titleSizeOf(box, detail);
  return (
    <>
      {hasIcon && <Icon {...titleIconOf(props)} x={box.x + 26} y={box.y + 25} size={20} />}
      <Label x={box.x + (hasIcon ? 44 : 16)} y={box.y + Math.max(25, 8 + size / 2)} size={size} weight={600}>
        {text}
      </Label>
    </>
  );
}

function NodeTitle(props: CardFrameProps) {
  const { box, title, detail, titleWidthMax = box.width } = props;
  const size = titleSizeOf(box, detail);
  return (
    <TitleLine
      {...props}
      text={fitText(title, isFar(detail) ? box.width - 80 : titleWidthMax, size)}
      hasIcon={detail.textSize <= 20}
    />
  );
}

/** A name that is too long for its card loses its prefix, and then gives way to the icon. */
function ComponentTitle(props: CardFrameProps) {
  const { box, title, detail, isBroken } = props;
  const size = titleSizeOf(box, detail);
  const text = [title, title.replace('kube-', '')].find((one) => textWidth(one, size) <= box.width - 22);
  if (text === undefined)
    return <Icon {...titleIconOf(props)} {...centreOf(box)} size={Math.min(box.height - 12, size * 1.5)} />;
  if (!isFar(detail))
    return <TitleLine {...props} text={text} hasIcon={textWidth(text, size) <= box.width - 56} />;
  return (
    <Label {...centreOf(box)} size={size} weight={600} anchor="middle" fill={isBroken ? FAILED : undefined}>
      {text}
    </Label>
  );
}

export function CardFrame(props: CardFrameProps) {
  const { box, isBroken = false, isDown = false, isStack = false } = props;
  const stroke = isBroken ? mix('var(--line2)', FAILED, 0.75) : 'var(--line2)';
  return (
    <>
      {isStack &&
        [2, 1].map((i) => (
          <Box
            key={i}
            box={{ ...box, x: box.x + i * 7, y: box.y - i * 4, width: box.width - i * 14 }}
            radius={14}
            fill="var(--s1)"
            stroke="var(--line2)"
          />
        ))}
      <Box
        box={box}
        radius={14}
        fill={isDown ? 'var(--bg)' : 'var(--s2)'}
        stroke={stroke}
        strokeWidth={isBroken ? 2 : 1.25}
      />
      {props.kind === 'node' ? <NodeTitle {...props} /> : <ComponentTitle {...props} />}
    </>
  );
}

interface CornerNoteProps {
  readonly box: Rect;
  readonly note: Note;
  readonly size: number;
  /** The width that the title leaves. Without it, the note is below the title. */
  readonly width?: number;
}

export function CardNote({ box, note: { text, colour }, size, width }: CornerNoteProps) {
  const place =
    width === undefined
      ? { x: box.x + 16, y: Math.min(box.y + 49, bottomOf(box) - 13) }
      : ({ x: rightOf(box) - 16, y: box.y + 25, anchor: 'end' } as const);
  return (
    <Label {...place} size={size} weight={colour === 'var(--t3)' ? 500 : 600} fill={colour}>
      {fitText(text, width ?? box.width - 24, size)}
    </Label>
  );
}

interface ChipProps {
  readonly box: Rect;
  readonly kind?: string | undefined;
  readonly text: string;
  /** In Present: the name fills the chip, and the icon stays only if there is room. */
  readonly isLarge?: boolean;
  readonly isBroken?: boolean;
  readonly isMuted?: boolean;
  readonly children?: ReactNode;
}

const LARGE_CHIP_SIZE = 22;

const largeChipOf = ({ width }: Rect, text: string) => ({
  size: Math.min(LARGE_CHIP_SIZE, (width - 14) / textWidth(text, 1)),
  hasIcon: textWidth(text, LARGE_CHIP_SIZE) <= width - 32,
});

const chipIconOf = (kind: string | undefined, isBroken: boolean) => (isBroken ? Zap : kind && iconOf(kind));

/** A part inside a card. */
export function Chip({
  box,
  kind,
  text,
  isLarge = false,
  isBroken = false,
  isMuted = false,
  children,
}: ChipProps) {
  const y = box.y + Math.min(15, box.height / 2);
  const { size, hasIcon } = isLarge ? largeChipOf(box, text) : { size: 15, hasIcon: true };
  const icon = hasIcon ? chipIconOf(kind, isBroken) : undefined;
  const inset = text !== '' && box.width < 64 ? 11 : 15;
  const x = box.x + (icon ? 2 * inset - 2 : 8);
  return (
    <>
      <Box
        box={box}
        fill={isBroken || isMuted ? 'var(--bg)' : 'var(--s3)'}
        stroke={isBroken ? FAILED : 'var(--line2)'}
      />
      {icon && (
        <Icon icon={icon} x={box.x + inset} y={y} size={15} colour={isBroken ? FAILED : 'var(--t2)'} />
      )}
      <Label x={x} y={y} size={size} fill={isBroken ? FAILED : isMuted ? 'var(--t2)' : 'var(--t1)'}>
        {fitText(text, rightOf(box) - x, 14)}
      </Label>
      {children}
    </>
  );
}
