/** A packet that TCP keeps retransmitting. Each dropped copy is a tick on a time axis, so the back-off is visible. */
import { bottomOf, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import { textWidth } from '../../../diagram/text-width.ts';
import { type Translate, useText } from '../../../kit/i18n.ts';
import { Label } from '../../shapes/basics.tsx';
import { FAILED } from '../../shapes/block.tsx';
import type { DroppedPacket } from '../model/dropped-packets.ts';

const timeOf = (t: Translate, offsetInUs: number): string =>
  t('traffic.dropped.at', { seconds: (offsetInUs / 1e6).toFixed(1) });

interface RetransmissionsProps {
  readonly packet: DroppedPacket;
  /** The users' card. */
  readonly card: Rect;
  readonly size: number;
}

export function Retransmissions({ packet: { verb, offsetsInUs }, card, size }: RetransmissionsProps) {
  const t = useText();
  const isOneRow = card.width > 300;
  const [x, y] = [card.x + 16, bottomOf(card) - 13];
  const count = t('traffic.dropped', { n: offsetsInUs.length });
  const text = textWidth(`${verb} ${count}`, size) <= 200 ? `${verb} ${count}` : count;
  const lastInUs = Math.max(1, ...offsetsInUs);
  const time = timeOf(t, lastInUs);
  const left = isOneRow ? x + 204 : x + 1;
  const axis = rect(left, y - 6, rightOf(card) - 20 - textWidth(time, size) - left, 12);
  const ticks = offsetsInUs.map((us) => `M${axis.x + (axis.width * us) / lastInUs} ${axis.y}v${axis.height}`);
  return (
    <g data-subject="dropped-packets">
      <Label x={x} y={isOneRow ? y : y - 21} size={size}>
        {text}
      </Label>
      <path d={`M${axis.x} ${y}h${axis.width}`} stroke="var(--line3)" strokeWidth={1.25} />
      <path d={ticks.join('')} stroke={FAILED} strokeWidth={2.5} />
      <Label x={rightOf(card) - 14} y={y} size={size} anchor="end" fill="var(--t3)">
        {time}
      </Label>
    </g>
  );
}
