/** How many Pods a ReplicaSet wants at each step of a rollout, as stacks of blocks. */
import { type Box, column, row } from '../../diagram/box.ts';
import type { Size } from '../../diagram/geometry.ts';
import { LINE, surface } from '../../shapes/basics.ts';
import type { Steps } from './entry.ts';

const [GAP, BLOCK_GAP, BASE_HEIGHT] = [4, 1.5, 1.5];
/** Thinner blocks cannot be counted, so they become one bar. */
const BLOCK_HEIGHT_MIN = 3.5;
const BLOCK_HEIGHT_MAX = 12;

export function stepsBox({ counts, max, evidence }: Steps, colour: string, room: Size): Box {
  const width = (room.width + GAP) / counts.length - GAP;
  const unit = Math.min(BLOCK_HEIGHT_MAX, (room.height - BASE_HEIGHT) / max);
  const block = (height: number) => row({ width, height, paint: surface(colour, { radius: 1.5 }) });
  const isCountable = unit - BLOCK_GAP >= BLOCK_HEIGHT_MIN;
  const stackOf = (n: number) =>
    column(
      { gap: isCountable ? BLOCK_GAP : 0, height: unit * max + BASE_HEIGHT, justify: 'end' },
      ...(isCountable
        ? Array.from({ length: n }, () => block(unit - BLOCK_GAP))
        : [n > 0 && block(unit * n)]),
      row({ width, height: BASE_HEIGHT, paint: surface(LINE, { radius: 0 }) }),
    );
  return row({ gap: GAP, evidence }, ...counts.map(stackOf));
}
