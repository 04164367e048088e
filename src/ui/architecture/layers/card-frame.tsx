/** The frame and the title of a component or a node. */
import { Zap } from 'lucide-react';
import { mix } from '../../diagram/frame.ts';
import { centreOf, type Rect } from '../../diagram/geometry.ts';
import { textWidth } from '../../diagram/text-width.ts';
import { iconOf } from '../../kit/part-icon.tsx';
import { Box, Icon, Label } from '../../scene/shapes/basics.tsx';
import { FAILED } from '../../scene/shapes/block.tsx';

interface CardFrameProps {
  readonly box: Rect;
  readonly kind: string;
  readonly title: string;
  readonly titleSize?: number;
  readonly isBroken?: boolean;
  /** It stands for several replicas. */
  readonly isStack?: boolean;
}

const TITLE_SIZE_MIN = 20;

/** A name that is too long for its card loses its prefix, and then gives way to the icon. */
function Title({ box, kind, title, titleSize = 0, isBroken }: CardFrameProps) {
  const size = Math.max(TITLE_SIZE_MIN, titleSize);
  const symbol = isBroken ? { icon: Zap, colour: FAILED } : { icon: iconOf(kind), colour: 'var(--t2)' };
  const text = [title, title.replace('kube-', '')].find((one) => textWidth(one, size) <= box.width - 22);
  if (text === undefined)
    return <Icon {...symbol} {...centreOf(box)} size={Math.min(box.height - 12, size * 1.5)} />;
  const hasIcon = textWidth(text, size) <= box.width - 56;
  return (
    <>
      {hasIcon && <Icon {...symbol} x={box.x + 26} y={box.y + 25} size={20} />}
      <Label x={box.x + (hasIcon ? 44 : 16)} y={box.y + Math.max(25, 8 + size / 2)} size={size} weight={600}>
        {text}
      </Label>
    </>
  );
}

export function CardFrame(props: CardFrameProps) {
  const { box, isBroken = false, isStack = false } = props;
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
      <Box box={box} radius={14} fill="var(--s2)" stroke={stroke} strokeWidth={isBroken ? 2 : 1.25} />
      <Title {...props} />
    </>
  );
}
