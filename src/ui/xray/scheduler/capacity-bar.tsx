/** A bar of the resources requested on a node, with this Pod's request overlaid. */
import { useText } from '../../kit/i18n.ts';
import type { DecidedNode } from '../../narration/decision/checks.ts';
import { milliCpuToCores, formatMemory, shownResourceOf } from '../../narration/decision/captions.ts';
import css from './decision-story.module.css';
import { type DecisionProgress, checkProgressOf } from './story-model.ts';

interface Amounts {
  readonly all: number;
  readonly used: number;
  readonly asked: number;
}

function amountsOf(node: DecidedNode, { cycle: { decision } }: DecisionProgress): Amounts {
  const memory = shownResourceOf(decision) === 'memory';
  const all = memory ? node.capacity.memoryInBytes : node.capacity.milliCpu;
  const free = memory ? node.freeMemoryInBytes : node.freeMilliCpu;
  return { all, used: all - free, asked: memory ? decision.asks.memoryInBytes : decision.asks.milliCpu };
}

/** A Pod that asks for a hundred CPUs must not make the nodes invisible: it is cut off there. */
const STICKS_OUT_MAX = 1.5;

const share = (part: number, whole: number): string => `${(100 * part) / whole}%`;

const MARKS_MAX = 16;

/** A mark between two CPUs, where they can be told apart. */
function marksOf(milliCpu: number): readonly number[] {
  const count = Math.ceil(milliCpu / 1000) - 1;
  return count < MARKS_MAX ? Array.from({ length: Math.max(0, count) }, (_, i) => (i + 1) * 1000) : [];
}

/** What Pods have asked for on a node, with the outline of this Pod laid over what is free; what does not fit sticks out. */
export function CapacityBar({
  node,
  shown,
}: {
  readonly node: DecidedNode;
  readonly shown: DecisionProgress;
}) {
  const t = useText();
  const { decision } = shown.cycle;
  const { all, used, asked } = amountsOf(node, shown);
  // One scale for all nodes: the same Pod is as long on each of them.
  const amounts = decision.nodes.map((other) => amountsOf(other, shown));
  const longest = Math.max(1, ...amounts.map((one) => Math.max(one.all, one.used + one.asked)));
  const whole = Math.min(longest, STICKS_OUT_MAX * Math.max(1, ...amounts.map((one) => one.all)));
  const stand = checkProgressOf(shown, 'filter', 'NodeResourcesFit', node.name);
  const over = Math.max(0, used + asked - all);
  const memory = shownResourceOf(decision) === 'memory';
  const label = memory
    ? t('decision.bar.memory', { used: formatMemory(used), all: formatMemory(all) })
    : t('decision.bar.cpu', { used: milliCpuToCores(used), all: milliCpuToCores(all) });
  return (
    <span className={css.bar} role="img" aria-label={label} title={label}>
      <i className={css.all} style={{ width: share(all, whole) }} />
      <i className={css.used} style={{ width: share(used, whole) }} />
      {!memory &&
        marksOf(all).map((mark) => (
          <i key={mark} className={css.mark} style={{ left: share(mark, whole) }} />
        ))}
      {asked > 0 && (
        <i
          className={css.pod}
          data-fits={stand === 'later' ? undefined : over === 0}
          style={{ left: share(used, whole), width: share(asked, whole) }}
        />
      )}
      {stand !== 'later' && over > 0 && (
        <i
          className={css.over}
          style={{ left: share(Math.max(all, used), whole), width: share(Math.min(over, asked), whole) }}
        />
      )}
    </span>
  );
}
