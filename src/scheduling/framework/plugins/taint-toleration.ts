import type { Node, Taint } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { jsonEqual } from '../../../kube/json/value.ts';
import { defaultNormalizeScore, type FilterPlugin, type ScorePlugin } from '../framework.ts';
import type { PodInfo } from '../pod-info.ts';
import { isDoNotScheduleTaint, tolerates, untolerated } from './tolerations.ts';

const UNTOLERATED = { resolvable: false, reasons: ['node(s) had untolerated taint(s)'] };

/** The first taint of the node that keeps the Pod away. */
export function untoleratedTaint({ pod }: PodInfo, node: Node | null): Taint | undefined {
  const taints = node?.spec.taints;
  if (taints === undefined || taints.length === 0) return undefined;
  return untolerated(taints, pod.spec.tolerations ?? [], isDoNotScheduleTaint);
}

function signatureOf({ spec }: Pod): string {
  let text = '';
  for (const { key = '', operator = '', value = '', effect = '' } of spec.tolerations ?? [])
    text += `${key} ${operator} ${value} ${effect},`;
  return text;
}

/** Models plugins/tainttoleration taint_toleration.go, Filter. */
export const taintTolerationFilter: FilterPlugin = {
  name: 'TaintToleration',
  prepare: (pod) => ({
    signature: signatureOf(pod.pod),
    check: ({ node, hasTaints }) => (hasTaints && untoleratedTaint(pod, node) ? UNTOLERATED : null),
  }),
  mayHelp: (pod, event) => {
    if (event.on === 'itself') return !jsonEqual(event.old.spec.tolerations, event.now.spec.tolerations);
    if (event.on !== 'node' || event.now === null || untoleratedTaint(pod, event.now)) return false;
    return event.old === null || untoleratedTaint(pod, event.old) !== undefined;
  },
};

/** Counts the taints that would rather not have the Pod: fewer is better. Models taint_toleration.go, Score. */
export const taintTolerationScore: ScorePlugin = {
  name: 'TaintToleration',
  weight: 3,
  prepare: ({ pod }) => {
    const preferring = (pod.spec.tolerations ?? []).filter(
      ({ effect }) => !effect || effect === 'PreferNoSchedule',
    );
    return {
      signature: signatureOf(pod),
      score: ({ node, hasTaints }) => {
        if (!hasTaints) return 0;
        return (node?.spec.taints ?? []).filter(
          (taint) =>
            taint.effect === 'PreferNoSchedule' &&
            !preferring.some((toleration) => tolerates(toleration, taint)),
        ).length;
      },
      normalize: (scores) => defaultNormalizeScore(scores, true),
    };
  },
};
