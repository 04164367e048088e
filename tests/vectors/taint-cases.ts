/** Adapter of taints: the scheduler says what is tolerated, kubectl reads them from words. */
import { parseTaints } from '../../src/engine/cli/kubectl/commands/taint-spec.ts';
import { tolerates, untolerated } from '../../src/scheduling/framework/plugins/tolerations.ts';
import { differing } from '../../src/kube/testing/vectors.ts';
import type { Taint } from '../../src/kube/types/node.ts';
import type { Toleration } from '../../src/kube/types/pod.ts';

interface Input {
  readonly op: string;
  readonly taint: Taint;
  readonly toleration: Toleration;
  readonly taints: readonly Taint[];
  readonly tolerations: readonly Toleration[];
  readonly text: readonly string[];
}

function ofNode({ taints, tolerations }: Input): object {
  const first = (counts: (taint: Taint) => boolean) => untolerated(taints, tolerations, counts);
  const any = first(() => true);
  return {
    allTolerated: any === undefined,
    firstUntolerated: any,
    firstUntoleratedForScheduling: first(({ effect }) => effect !== 'PreferNoSchedule'),
    firstUntoleratedNoExecute: first(({ effect }) => effect === 'NoExecute'),
  };
}

function parsed(words: readonly string[]): object {
  const result = parseTaints(words);
  if (typeof result === 'string') return { add: null, error: result, remove: null };
  const listed = (list: readonly Taint[]) => (list.length === 0 ? null : list);
  return { add: listed(result.add), error: null, remove: listed(result.remove) };
}

/** The operators Lt and Gt are alpha and off; which tolerations were used only the eviction of running Pods asks. */
const LEFT_OUT = ['toleratesWithComparison', 'usedTolerations'];

export function taints(input: Input, out: object): unknown {
  if (input.op === 'parse') return differing(parsed(input.text), out);
  return input.op === 'node'
    ? differing(ofNode(input), out, LEFT_OUT)
    : differing({ tolerates: tolerates(input.toleration, input.taint) }, out, LEFT_OUT);
}
