/** One line can start several chains, and then a stage's usual place may lie before its cause. */
import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Message } from './messages.ts';

interface Turn {
  readonly kind: 'write' | 'watch' | 'local';
  readonly messages: readonly Message[];
}

/** A watch goes with the work that it announces. */
function withWatches<One extends Turn>(hops: readonly One[]): readonly (readonly One[])[] {
  const ends = [...hops.keys()].filter((i) => hops[i]?.kind !== 'watch' || i === hops.length - 1);
  return ends.map((end, i) => hops.slice((ends[i - 1] ?? -1) + 1, end + 1));
}

/** Keeps the order, except that a hop waits for one that began earlier and has led to it. */
export function causesFirst<One extends Turn>(hops: readonly One[], trace: TraceWindow): readonly One[] {
  const factsOf = memoizeByIdentity((group: readonly One[]) => {
    const messages = group.at(-1)?.messages ?? [];
    return {
      messages,
      firstId: Math.min(...messages.map(({ id }) => id)),
      causes: new Set(messages.flatMap(({ cause }) => trace.causesOf(cause))),
    };
  });
  const leadsTo = (a: readonly One[], b: readonly One[]) =>
    factsOf(a).messages.some((message) => factsOf(b).causes.has(message));
  const waitsFor = (group: readonly One[], other: readonly One[]) =>
    factsOf(other).firstId < factsOf(group).firstId && leadsTo(other, group) && !leadsTo(group, other);
  const left = [...withWatches(hops)];
  const ordered: One[] = [];
  while (left.length > 0) {
    const next = left.findIndex((group) => !left.some((other) => waitsFor(group, other)));
    ordered.push(...left.splice(next, 1).flat());
  }
  return ordered;
}
