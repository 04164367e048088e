/** Labels of nodes that have newer names. Models pkg/api/node/util.go. */
import { labelValueErrors } from '../../../../kube/notation/names.ts';
import type { NodeSelectorTerm } from '../../../../kube/types/pod.ts';

const renamed = (since: string, label: string) => `deprecated since ${since}; use "${label}" instead`;

const OLD_LABELS: ReadonlyMap<string, string> = new Map([
  ['beta.kubernetes.io/arch', renamed('v1.14', 'kubernetes.io/arch')],
  ['beta.kubernetes.io/os', renamed('v1.14', 'kubernetes.io/os')],
  ['failure-domain.beta.kubernetes.io/region', renamed('v1.17', 'topology.kubernetes.io/region')],
  ['failure-domain.beta.kubernetes.io/zone', renamed('v1.17', 'topology.kubernetes.io/zone')],
  ['beta.kubernetes.io/instance-type', renamed('v1.17', 'node.kubernetes.io/instance-type')],
  ['app.kubernetes.io/created-by', 'deprecated since v1.9'],
  [
    'scheduler.alpha.kubernetes.io/preferAvoidPods',
    'deprecated since v1.22; use Taints and Tolerations instead',
  ],
  ['node-role.kubernetes.io/master', 'use "node-role.kubernetes.io/control-plane" instead'],
]);

export function oldLabelWarnings(
  field: string,
  label: string | undefined,
  isNamed = false,
): readonly string[] {
  const message = OLD_LABELS.get(label ?? '');
  return message === undefined ? [] : [`${field}: ${isNamed ? `${label} is ` : ''}${message}`];
}

/** A preference, unlike a condition, may name values that no label can have. */
export function nodeTermWarnings(
  field: string,
  { matchExpressions = [] }: NodeSelectorTerm,
  isPreference = false,
): readonly string[] {
  return matchExpressions.flatMap(({ key, values = [] }, i) => {
    const at = `${field}.matchExpressions[${i}]`;
    const invalid = isPreference
      ? values.flatMap((value, j) =>
          labelValueErrors(value).map((error) => `${at}.values[${j}]: ${value} is invalid, ${error}`),
        )
      : [];
    return [...oldLabelWarnings(`${at}.key`, key, true), ...invalid];
  });
}
