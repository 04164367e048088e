/** Changes to nodes. Each starts with one node, and grows if the plan has it already and needs more room. */
import { ownValue } from '../../base/lookup.ts';
import { mergePatch } from '../../kube/patch/merge-patch.ts';
import type { Node, Taint } from '../../kube/types/node.ts';
import type { NodeSelectorRequirement } from '../../kube/types/pod.ts';
import { CORDON_TAINT, taintText } from '../nodes.ts';
import { text } from '../texts.ts';
import { type Change, type Plan, slotOf } from './change.ts';

/** The plan so far, and nodes that have the same obstacles. */
interface Scope {
  readonly plan: Plan;
  readonly nodes: readonly { readonly name: string; readonly node: Node }[];
}

function nodeChange(
  { plan, nodes }: Scope,
  kind: 'uncordon' | 'untaint' | 'label',
  field: string,
  change: Omit<NonNullable<Change['nodes']>, 'names'>,
): Change {
  const subject = change.args.join();
  const before = plan.find((one) => slotOf(one) === slotOf({ kind, subject }))?.nodes?.names ?? [];
  const added = nodes.slice(0, Math.max(1, before.length - 1)).map(({ name }) => name);
  const names = [...new Set([...before, ...added])];
  const count = names.length * (kind === 'untaint' ? change.args.length : 1);
  return {
    kind,
    field,
    subject,
    title: text(`change.${kind}`, { count, node: names[0] ?? '' }),
    nodes: { ...change, names },
  };
}

const withoutTaints = (node: Node, isRemoved: (taint: Taint) => boolean): Node =>
  mergePatch(node, { spec: { taints: node.spec.taints?.filter((taint) => !isRemoved(taint)) } });

export const uncordon = (scope: Scope): Change =>
  nodeChange(scope, 'uncordon', 'unschedulable', {
    verb: 'uncordon',
    args: [],
    edit: (node) =>
      withoutTaints(mergePatch(node, { spec: { unschedulable: null } }), ({ key }) => key === CORDON_TAINT),
  });

export function untaint(scope: Scope, taints: readonly Taint[]): Change {
  const texts = taints.map(taintText);
  return nodeChange(scope, 'untaint', 'taints', {
    verb: 'taint node',
    args: texts.map((taint) => `${taint}-`),
    edit: (node) => withoutTaints(node, (taint) => texts.includes(taintText(taint))),
  });
}

/** A label cannot change a node's name or role. */
const IDENTITY = /^(metadata\.name$|node-role\.kubernetes\.io\/(control-plane|master)$)/;

/** Only adds labels, because other Pods may rely on the existing ones. */
export function label({ plan, nodes }: Scope, unmet: readonly NodeSelectorRequirement[]): readonly Change[] {
  const isAddable = unmet.every(
    ({ key, operator }) => ['In', 'Exists'].includes(operator) && !IDENTITY.test(key),
  );
  const unlabelled = nodes.filter(({ node }) =>
    unmet.every(({ key }) => ownValue(node.metadata.labels, key) === undefined),
  );
  if (!isAddable || unlabelled.length === 0) return [];
  const labels = Object.fromEntries(unmet.map(({ key, values }) => [key, values?.[0] ?? 'true']));
  const args = Object.entries(labels).map((pair) => pair.join('='));
  const edit = (node: Node) => mergePatch(node, { metadata: { labels } });
  return [nodeChange({ plan, nodes: unlabelled }, 'label', 'labels', { verb: 'label node', args, edit })];
}
