/** `kubectl drain` that a PodDisruptionBudget blocks, or that refuses to evict a Pod. */
import { lookupTable } from '../../../base/lookup.ts';
import { matchesLabelSelector } from '../../../kube/notation/labels.ts';
import { isPodActive } from '../../../kube/pods/pod-status.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { PodDisruptionBudget } from '../../../kube/types/policy.ts';
import type { Link } from '../../chain.ts';
import { causeAt, excerpt, linkAt, linkTo } from '../../findings.ts';
import { jsonPatch, kubectl, run, titleOf } from '../../objects.ts';
import type { Finding, Rule } from '../../rule.ts';
import type { Snapshot, TerminalCommand } from '../../snapshot.ts';
import { text, type TextCode } from '../../texts.ts';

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
  const params = {
    object: title,
    field: `spec.${field}`,
    value: spec[field] ?? 0,
    count: expectedPods,
    // These two allow no eviction with any number of replicas.
    isAbsolute: Number(field === 'maxUnavailable' || spec.minAvailable === '100%'),
  };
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

const isOnCordonedNode = ({ spec }: Pod, { objects }: Snapshot): boolean =>
  objects.get<Node>(`nodes/${spec.nodeName}`)?.spec.unschedulable === true;

const blockedDrain: Rule = {
  resource: 'commands',
  subjects: (snapshot) => drainsIn(snapshot).map(({ key }) => key),
  check: (key, snapshot) => {
    const { objects } = snapshot;
    const command = drainsIn(snapshot).find((one) => one.key === key);
    const message = command?.stderr.findLast((line) => line.includes('disruption budget'));
    if (command === undefined || message === undefined) return undefined;
    const claim = text('drain.blocked', { line: excerpt(command.line, 44) });
    const symptom = linkAt(key, claim, 'kubectl get pdb -A', { label: 'Error', quote: message });
    const isToBeEvicted = ({ object }: KeyedObject<Pod>) =>
      isOnCordonedNode(object, snapshot) &&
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

const REFUSAL = /^cannot delete .*\(use (--[\w-]+) to \w+\): (.*)/gm;
const REFUSAL_CAUSES: Readonly<Record<string, TextCode>> = lookupTable({
  '--force': 'cause.drain-unmanaged',
  '--ignore-daemonsets': 'cause.drain-daemon-set',
  '--delete-emptydir-data': 'cause.drain-empty-dir',
});

/** The flags that the command had, and those that it asked for. */
function flagsFor({ line, stderr }: TerminalCommand): string {
  const output = stderr.join('\n');
  return Object.keys(REFUSAL_CAUSES)
    .filter((flag) => line.includes(flag) || output.includes(flag))
    .join(' ');
}

/** kubectl evicts nothing if it finds a Pod that needs a flag. Only the last drain counts, which may have had it. */
const refusedDrain: Rule = {
  ...blockedDrain,
  check: (key, snapshot) => {
    const { objects, trace } = snapshot;
    const command = trace?.commands.findLast(({ line }) => /\bdrain\b/.test(line));
    if (command?.key !== key) return undefined;
    return [...command.stderr.join('\n').matchAll(REFUSAL)].flatMap(([message, flag = '', names = '']) => {
      const code = REFUSAL_CAUSES[flag];
      const [pod] = names.split(', ').flatMap((name) => {
        const object = objects.get<Pod>(`pods/${name}`);
        return object && isOnCordonedNode(object, snapshot) ? [{ key: `pods/${name}`, object }] : [];
      });
      if (code === undefined || pod === undefined) return [];
      const claim = text('drain.blocked', { line: excerpt(command.line, 44) });
      const params = { object: titleOf(pod.object), node: pod.object.spec.nodeName ?? '', value: flag };
      return {
        links: [linkAt(key, claim, command.line, { label: 'Error', quote: message })],
        rootCause: causeAt(pod.key, text(code, params)),
        fix: {
          title: text('fix.drain', params),
          actions: [run(`kubectl drain ${params.node} ${flagsFor(command)}`)],
        },
      };
    });
  },
};

export const drainRules: readonly Rule[] = [blockedDrain, refusedDrain];
