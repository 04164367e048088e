import { closestName } from '../../../base/edit-distance.ts';
import { formatLabels } from '../../../kube/notation/labels.ts';
import type { NodeSelector, PodSpec } from '../../../kube/types/pod.ts';
import type { NodeObstacles } from '../../../scheduling/explanation.ts';
import { causeAt, linkAt } from '../../findings.ts';
import { codeList } from '../../objects.ts';
import { specField, templateFix } from '../../pod-rule.ts';
import type { PodSource } from '../../pod-source.ts';
import type { Finding } from '../../rule.ts';
import { text } from '../../texts.ts';

/** `disktype In (ssd,nvme)`. */
export function termsText({ nodeSelectorTerms }: NodeSelector): string {
  return nodeSelectorTerms
    .map(({ matchExpressions = [], matchFields = [] }) =>
      [...matchExpressions, ...matchFields]
        .map(({ key, operator, values }) => `${key} ${operator}${values ? ` (${values.join()})` : ''}`)
        .join(', '),
    )
    .join(' || ');
}

/** For a Pod, or a DaemonSet's template, whose nodeSelector or node affinity matches no node. */
export function explainNodeSelector(
  source: PodSource,
  { nodeSelector = {}, affinity }: PodSpec,
  nodes: readonly NodeObstacles[],
): Finding {
  const labels = nodes.map(({ node }) => node.metadata.labels ?? {});
  const wanted = Object.entries(nodeSelector);
  const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  const isAffinity = required && labels.some((own) => wanted.every(([key, value]) => own[key] === value));
  const [field, value] = isAffinity
    ? ['affinity.nodeAffinity', termsText(required)]
    : ['nodeSelector', formatLabels(nodeSelector)];
  const existing = new Set(labels.flatMap((own) => Object.entries(own).map((pair) => pair.join('='))));
  const missing = wanted.find((pair) => !existing.has(pair.join('=')));
  const sameKey = [...existing].filter((label) => label.startsWith(`${missing?.[0]}=`));
  const near =
    sameKey.length > 0
      ? sameKey
      : [missing && closestName(missing.join('='), existing)].flatMap((one) => one ?? []);
  const evidence = near.length === 0 ? [] : [{ text: text('nodes.labels', { labels: codeList(near) }) }];
  const remove = { op: 'remove', path: `/${field.replace('.', '/')}` } as const;
  return {
    links: [
      linkAt(source.key, text('nodes.no-match', { value }), 'kubectl get nodes --show-labels', ...evidence),
    ],
    rootCause: causeAt(source.key, text('cause.node-selector', specField(source, field, value))),
    ...templateFix({ source }, text('fix.node-selector', { field }), remove),
  };
}
