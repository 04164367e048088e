/** The scheduling rules in a Pod's spec, and what they mean for a node. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { matchesRequiredNodeAffinity } from '../../../kube/pods/node-selector.ts';
import { tolerates } from '../../../kube/pods/tolerations.ts';
import type { Node, Taint } from '../../../kube/types/node.ts';
import type { PodSpec } from '../../../kube/types/pod.ts';
import { CORDON_TAINT, isConditionTaint } from '../../../scheduling/nodes.ts';
import { shortLabelKey } from '../../story/poses/constraints.ts';

export const CORDON: Taint = { key: CORDON_TAINT, effect: 'NoSchedule' };

export const templateSpecOf = (workload: KubeObject | undefined): PodSpec | undefined =>
  (workload?.['spec'] as { template?: { spec?: PodSpec } } | undefined)?.template?.spec;

/** Those that keep a Pod off the node. A cordon counts before the controller has added its taint. */
export const hardTaintsOf = ({ spec: { taints = [], unschedulable } }: Node): readonly Taint[] => [
  ...(unschedulable ? [CORDON] : []),
  ...taints.filter(({ key, effect }) => effect !== 'PreferNoSchedule' && key !== CORDON_TAINT),
];

export const isTolerated = ({ tolerations = [] }: PodSpec, taint: Taint): boolean =>
  tolerations.some((toleration) => tolerates(toleration, taint));

/** The key of a taint that it tolerates on one of the nodes, or would on a cordoned one. Otherwise empty. */
export const toleratedKeyOf = (spec: PodSpec, nodes: readonly Node[]): string =>
  shortLabelKey(
    [...nodes.flatMap(hardTaintsOf), CORDON].find((taint) => isTolerated(spec, taint))?.key ?? '',
  );

/** The DaemonSet controller adds tolerations for the taints that report a node's condition. */
export const isEligible = (spec: PodSpec, node: Node): boolean =>
  matchesRequiredNodeAffinity(spec, node) &&
  hardTaintsOf(node).every((taint) => isConditionTaint(taint) || isTolerated(spec, taint));

interface NodeRule {
  readonly field: 'nodeSelector' | 'nodeAffinity';
  /** Empty if the rule names a node. */
  readonly labelKey: string;
  readonly text: string;
}

const expressionRuleOf = (
  rule: Readonly<{ key: string; operator: string; values?: readonly string[] }> | undefined,
): NodeRule | undefined =>
  rule && {
    field: 'nodeAffinity',
    labelKey: rule.key,
    text: [shortLabelKey(rule.key), rule.operator, rule.values?.join()].join(' ').trim(),
  };

/** The first rule that restricts it to certain nodes. */
export function nodeRuleOf({ nodeSelector = {}, affinity }: PodSpec): NodeRule | undefined {
  const [[labelKey, value] = []] = Object.entries(nodeSelector);
  if (labelKey) return { field: 'nodeSelector', labelKey, text: `${shortLabelKey(labelKey)}=${value}` };
  const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  const term = required?.nodeSelectorTerms[0];
  const byName = term?.matchFields?.[0];
  if (byName?.operator === 'In') return { field: 'nodeAffinity', labelKey: '', text: String(byName.values) };
  return expressionRuleOf(term?.matchExpressions?.[0]);
}

/** Its first preference for certain nodes. */
export const preferredRuleOf = ({ affinity }: PodSpec): NodeRule | undefined =>
  expressionRuleOf(
    affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution?.[0]?.preference
      .matchExpressions?.[0],
  );

/** Its affinity and anti-affinity to other Pods, the required terms first. */
export function podRulesOf({ affinity }: PodSpec) {
  const fields = ['podAntiAffinity', 'podAffinity'] as const;
  return [
    ...fields.flatMap((field) =>
      (affinity?.[field]?.requiredDuringSchedulingIgnoredDuringExecution ?? []).map((term) => ({
        field,
        term,
        isRequired: true,
      })),
    ),
    ...fields.flatMap((field) =>
      (affinity?.[field]?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(
        ({ podAffinityTerm: term }) => ({ field, term, isRequired: false }),
      ),
    ),
  ];
}

/** All of its rules about nodes, Pods and topology. */
export function ruleCountOf(spec: PodSpec): number {
  const { nodeSelector = {}, affinity: { nodeAffinity } = {}, topologySpreadConstraints = [] } = spec;
  return [
    Object.keys(nodeSelector),
    (nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? []).flatMap(
      ({ matchFields = [], matchExpressions = [] }) => [...matchFields, ...matchExpressions],
    ),
    nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [],
    podRulesOf(spec),
    topologySpreadConstraints,
  ].reduce((sum, { length }) => sum + length, 0);
}
