/** An arrow ends at the lowest card of its slot, so it is drawn only if it wrote a record on that card. */
import type { Slot } from './entry.ts';
import type { Hop } from './path.ts';
import type { Outcome } from './pieces.ts';
import { isSame } from './result.ts';
import { merged } from './siblings.ts';

function strayHopsOf({ hops, entries }: Slot): readonly Hop[] {
  const lowest = merged(entries, Number.POSITIVE_INFINITY).at(-1) ?? [];
  return hops.filter(
    ({ kind, writes }) =>
      kind === 'write' && !writes.some((write) => lowest.some((one) => isSame(one, write))),
  );
}

export function withoutStrayHops(outcome: Outcome): Outcome {
  const { path, slots } = outcome;
  const stray = new Set(slots.flatMap(strayHopsOf));
  const pruned = <T extends Pick<Slot, 'hops'>>(one: T): T => ({
    ...one,
    hops: one.hops.filter((hop) => !stray.has(hop)),
  });
  return { ...outcome, slots: slots.map(pruned), path: { ...path, stages: path.stages.map(pruned) } };
}
