import { MAX_NODE_SCORE, type ScorePlugin } from '../framework.ts';
import type { NodeInfo } from '../node-info.ts';
import type { PluginArgs } from '../plugin-args.ts';
import { type PodInfo, signatureOfResource } from '../pod-info.ts';
import { amountOf, CPU_AND_MEMORY, resourcesOf, sharesWith } from './resource-shares.ts';

const fraction = (requested: number, capacity: number): number => Math.min(1, requested / capacity);

/** 100 when equal shares of CPU and memory are requested; half the difference is taken off. */
function balance({ allocatable }: NodeInfo, milliCpu: number, memory: number): number {
  if (allocatable.milliCpu === 0 || allocatable.memory === 0) return MAX_NODE_SCORE;
  const difference = Math.abs(
    fraction(milliCpu, allocatable.milliCpu) - fraction(memory, allocatable.memory),
  );
  return Math.trunc((1 - difference / 2) * MAX_NODE_SCORE);
}

/** The same for any number of resources: 100 less their standard deviation. */
function balanceOf(fractions: readonly number[]): number {
  let deviation = 0;
  if (fractions.length === 2) deviation = Math.abs(((fractions[0] ?? 0) - (fractions[1] ?? 0)) / 2);
  else if (fractions.length > 2) {
    const mean = fractions.reduce((sum, one) => sum + one, 0) / fractions.length;
    const squares = fractions.reduce((sum, one) => sum + (one - mean) * (one - mean), 0);
    deviation = Math.sqrt(squares / fractions.length);
  }
  return Math.trunc((1 - deviation) * MAX_NODE_SCORE);
}

/** Nothing changed is 75, better up to 100, worse down to 50. */
const compare = (before: number, after: number): number => 50 + Math.trunc((50 + after - before) / 2);

function scoreOfBoth({ requests }: PodInfo, node: NodeInfo): number {
  const { milliCpu, memory } = node.requested;
  return compare(
    balance(node, milliCpu, memory),
    balance(node, milliCpu + requests.milliCpu, memory + requests.memory),
  );
}

/**
 * The more the Pod would even out the used shares of the resources, the better: a node that it leaves as balanced as it was gets 75.
 * Models noderesources balanced_allocation.go, which since v1.35 compares before and after.
 */
export function nodeResourcesBalancedAllocation(
  args: PluginArgs['NodeResourcesBalancedAllocation'],
): ScorePlugin {
  const resources = resourcesOf(args?.resources);
  return {
    name: 'NodeResourcesBalancedAllocation',
    weight: 1,
    prepare: (pod) => {
      if (resources.every(({ name }) => amountOf(pod.requests, name) === 0)) return null;
      const signature = signatureOfResource(pod.requests);
      if (resources === CPU_AND_MEMORY) return { signature, score: (node) => scoreOfBoth(pod, node) };
      return {
        signature,
        score: (node) => {
          const shares = sharesWith(pod, node, resources, 'requested').filter(({ capacity }) => capacity > 0);
          return compare(
            balanceOf(shares.map(({ before, capacity }) => fraction(before, capacity))),
            balanceOf(shares.map(({ after, capacity }) => fraction(after, capacity))),
          );
        },
      };
    },
  };
}
