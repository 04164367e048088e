/** The sentence above the nodes. */
import { appOf } from '../../../kube/relations/app.ts';
import type { Text } from '../../../protocol/text.ts';
import type { Explanation, NodeFit, Obstacle } from '../../../scheduling/explanation.ts';
import { elide } from '../../diagram/measure-text.ts';
import type { TextCode } from '../../kit/catalog.ts';
import { formatMemory, milliCpuToCores } from '../../narration/decision/captions.ts';
import { blockingClaimOf } from './claim.ts';
import { blockingSpreadOf, ROWS_MAX } from './fit-pose.ts';
import { isLackOf } from './measure.ts';
import { podNamesOf, namesOf } from './obstacles.ts';
import { ofKind } from '../../../scheduling/obstacles.ts';
import type { Translate } from '../../kit/i18n.ts';
import { resourceAmountText } from './group-chart.ts';
import { possibleNodesOf } from '../../../scheduling/groups.ts';

const say = (code: TextCode, { pod }: Explanation, params: Text['params'] = {}): Text => ({
  code,
  params: { pod: elide(appOf(pod).name, 26), ...params },
});

function destinationHeadline(explanation: Explanation): Text {
  const { best, preemption } = explanation;
  if (best[0] !== undefined && !preemption)
    return say(best.length > 1 ? 'hands.head.tie' : 'hands.head.would', explanation, {
      node: best[0],
      n: best.length,
    });
  return preemption
    ? say('hands.head.preempt', explanation, {
        node: preemption.node,
        pods: podNamesOf(preemption.victims, explanation),
      })
    : say('hands.head.wouldWait', explanation);
}

export function remedyHeadline(before: Explanation, after: Explanation): Text {
  const limitOf = ({ spread }: Explanation) => {
    const counts = spread.find(({ topologyKey }) => topologyKey === blockingSpreadOf(before));
    return counts ? counts.fewest + counts.maxSkew : 0;
  };
  if (limitOf(after) > limitOf(before)) return say('hands.head.limit', after, { n: limitOf(after) });
  return after.nodes.length > ROWS_MAX && !after.preemption
    ? say('hands.head.fitsMany', after, { n: possibleNodesOf(after).length })
    : destinationHeadline(after);
}

/** `destinations` is undefined if the user is to place the Pods. */
export function draftHeadline(
  explanation: Explanation,
  destinations: readonly (string | null)[] | undefined,
): Text {
  if (destinations === undefined) return say('hands.head.byHand', explanation);
  const placed = destinations.filter((node) => node !== null);
  if (destinations.length === 1 || placed.length === 0) return destinationHeadline(explanation);
  return placed.length < destinations.length
    ? say('hands.head.some', explanation, { n: placed.length, all: destinations.length })
    : say('hands.head.all', explanation, { n: new Set(placed).size, all: placed.length });
}

/** The notes that say in a line why the Pod is Pending. */
const DECIDING_NOTES = [
  'surge',
  'no-preemption',
  'other-namespace',
  'tainted-domain',
  'min-domains',
] as const;

const isDeciding = ({ code }: Text): boolean => DECIDING_NOTES.some((id) => code.endsWith(`note.${id}`));

const isClosing = ({ kind }: Obstacle): boolean => kind === 'taint' || kind === 'cordon';

/** Names an obstacle that every node has, or a resource that the nodes that are open to the Pod all lack. */
function sharedObstacleHeadline(explanation: Explanation): Text | undefined {
  const { nodes, requests } = explanation;
  const share = (fits: readonly NodeFit[], test: (one: Obstacle) => boolean) =>
    fits.every(({ obstacles }) => obstacles.some(test));
  const open = nodes.filter(
    ({ obstacles }) => !obstacles.some((one) => isClosing(one) || one.kind === 'selector'),
  );
  const scope = open.length < nodes.length ? 'eligible' : 'all';
  if (open.length * 2 > nodes.length && share(open, (one) => isLackOf('milliCpu', one)))
    return say(`hands.head.cpu.${scope}`, explanation, { cpu: milliCpuToCores(requests.milliCpu) });
  if (open.length * 2 > nodes.length && share(open, (one) => isLackOf('memoryInBytes', one)))
    return say(`hands.head.memory.${scope}`, explanation, { amount: formatMemory(requests.memoryInBytes) });
  if (share(nodes, isClosing)) return say('hands.head.closed', explanation);
  const kind = (['selector', 'affinity', 'anti-affinity', 'host-port'] as const).find((id) =>
    share(nodes, (one) => one.kind === id),
  );
  return kind && say(`hands.head.${kind}`, explanation);
}

/** In a large cluster, the nodes that lack only one resource often have plenty of it between them. */
function fragmentedHeadline(explanation: Explanation, t: Translate): Text | undefined {
  const { nodes } = explanation;
  const lacks = nodes
    .filter(({ obstacles }) => obstacles.every(({ kind }) => kind === 'resource'))
    .flatMap((node) => ofKind('resource', node));
  const { resource = '', requested = 1 } = lacks[0] ?? {};
  const total = lacks.reduce((sum, { free }) => sum + free, 0);
  if (nodes.length <= ROWS_MAX || total < requested || lacks.some((one) => one.resource !== resource))
    return undefined;
  return say('hands.head.fragmented', explanation, {
    total: resourceAmountText(resource, total, t),
    amount: resourceAmountText(resource, requested, t),
  });
}

export function pendingHeadline(explanation: Explanation, t: Translate): Text {
  const { held, best, preemption, nodes, pod, notes } = explanation;
  if (held !== null) return say(`hands.head.${held}`, explanation, { name: pod.spec.schedulerName ?? '' });
  if (preemption) return destinationHeadline(explanation);
  if (best.length > 0) return say('hands.head.queued', explanation);
  if (nodes.length === 0) return say('hands.head.noNodes', explanation);
  const claim = blockingClaimOf(explanation)?.claim;
  if (claim !== undefined) return say('hands.head.claim', explanation, { claim: elide(claim, 26) });
  return (
    notes.find(isDeciding) ??
    fragmentedHeadline(explanation, t) ??
    sharedObstacleHeadline(explanation) ??
    say('hands.head.pending', explanation)
  );
}

/** `explanation` is from just before the user's Binding. */
export function choiceHeadline(explanation: Explanation, node: string): Text {
  const best = explanation.preemption ? [explanation.preemption.node] : explanation.best;
  const verdict = best.includes(node)
    ? best.length > 1
      ? 'tied'
      : 'same'
    : best.length > 0
      ? 'other'
      : 'none';
  return say(`hands.head.choice.${verdict}`, explanation, { node, best: namesOf(best) });
}
