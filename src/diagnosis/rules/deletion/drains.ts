/** `kubectl drain` that a PodDisruptionBudget blocks. */
import { matchesLabelSelector } from '../../../kube/notation/labels.ts';
import { isPodActive } from '../../../kube/pods/pod-status.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { PodDisruptionBudget } from '../../../kube/types/policy.ts';
import type { Link } from '../../chain.ts';
import { causeAt, excerpt, linkAt, linkTo } from '../../findings.ts';
import { jsonPatch, kubectl, titleOf } from '../../objects.ts';
import type { Finding, Rule } from '../../rule.ts';
import type { Snapshot } from '../../snapshot.ts';
import { text } from '../../texts.ts';

function blockedBy(
  budget: KeyedObject<PodDisruptionBudget>,
  covered: readonly KeyedObject<Pod>[],
  symptom: Link,
): Finding {
  const { spec, status } = budget.object;
  const { currentHealthy: healthy = 0, desiredHealthy: required = 0, expectedPods = 0 } = status ?? {};
  const title = titleOf(budget.object);
  const evidence = [{ text: text('budget.counts', { healthy, required }) }];
  const links = [
    symptom,
    linkTo(budget, text('budget.exhausted', { object: title }), evidence, kubectl('get', budget.object)),
  ];
  // The budget would allow an eviction if all its Pods were healthy.
  if (required < expectedPods) return { links, next: covered.map(({ key }) => key) };
  const field = spec.minAvailable === undefined ? 'maxUnavailable' : 'minAvailable';
  const params = { object: title, field: `spec.${field}`, value: spec[field] ?? 0, count: expectedPods };
  const patch = jsonPatch(budget.object, [
    { op: 'remove', path: `/spec/${field}` },
    { op: 'add', path: '/spec/maxUnavailable', value: 1 },
  ]);
  return {
    links,
    rootCause: causeAt(budget.key, text('cause.budget', params)),
    fix: { title: text('fix.budget'), note: text('fix.budget-note'), actions: [patch] },
  };
}

const drainsIn = ({ trace }: Snapshot) =>
  (trace?.commands ?? []).filter(({ line, exit }) => /\bdrain\b/.test(line) && exit?.code !== 0);

const blockedDrain: Rule = {
  resource: 'commands',
  subjects: (snapshot) => drainsIn(snapshot).map(({ key }) => key),
  check: (key, snapshot) => {
    const { objects } = snapshot;
    const command = drainsIn(snapshot).find((one) => one.key === key);
    const message = command?.stderr.findLast((line) => line.includes('disruption budget'));
    if (command === undefined || message === undefined) return undefined;
    const claim = text('drain.blocked', { line: excerpt(command.line, 60) });
    const symptom = linkAt(key, claim, 'kubectl get pdb -A', { label: 'Error', quote: message });
    const isToBeEvicted = ({ object }: KeyedObject<Pod>) =>
      objects.get<Node>(`nodes/${object.spec.nodeName}`)?.spec.unschedulable === true &&
      command.stderr.some((line) => line.includes(`"${object.metadata.name}"`));
    return objects.list<PodDisruptionBudget>('poddisruptionbudgets.policy').flatMap((budget) => {
      const { metadata, spec, status } = budget.object;
      const covered = objects
        .list<Pod>('pods', metadata.namespace)
        .filter(
          ({ object }) => isPodActive(object) && matchesLabelSelector(spec.selector, object.metadata.labels),
        );
      return status?.disruptionsAllowed === 0 && covered.some(isToBeEvicted)
        ? blockedBy(budget, covered, symptom)
        : [];
    });
  },
};

export const drainRules: readonly Rule[] = [blockedDrain];
