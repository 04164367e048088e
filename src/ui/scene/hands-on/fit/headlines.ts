/** The sentence above the nodes. */
import { appOf } from '../../../../kube/relations/app.ts';
import type { Text } from '../../../../protocol/text.ts';
import type { Explanation } from '../../../../scheduling/explanation.ts';
import { elide } from '../../../diagram/measure-text.ts';
import type { TextCode } from '../../../kit/catalog.ts';
import { podNamesOf, namesOf } from './obstacles.ts';

const say = (code: TextCode, { pod }: Explanation, params: Text['params'] = {}): Text => ({
  code,
  params: { pod: elide(appOf(pod).name, 26), ...params },
});

export function destinationHeadline(explanation: Explanation): Text {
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

export function pendingHeadline(explanation: Explanation): Text {
  const { held, best, preemption, nodes, pod } = explanation;
  if (held !== null) return say(`hands.head.${held}`, explanation, { name: pod.spec.schedulerName ?? '' });
  if (preemption) return destinationHeadline(explanation);
  return say(
    best.length > 0 ? 'hands.head.queued' : nodes.length > 0 ? 'hands.head.pending' : 'hands.head.noNodes',
    explanation,
  );
}

/** `explanation` is from just before the user's Binding. */
export function choiceHeadline(explanation: Explanation, node: string): Text {
  const { best } = explanation;
  const verdict = best.includes(node)
    ? best.length > 1
      ? 'tied'
      : 'same'
    : best.length > 0
      ? 'other'
      : 'none';
  return say(`hands.head.choice.${verdict}`, explanation, { node, best: namesOf(best) });
}
