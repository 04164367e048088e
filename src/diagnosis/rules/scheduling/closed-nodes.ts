/** Root causes in taints and cordons. */
import type { Taint } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { NodeObstacles } from '../../../scheduling/explanation.ts';
import { taintText } from '../../../scheduling/nodes.ts';
import { ofKind } from '../../../scheduling/obstacles.ts';
import type { Text } from '../../../protocol/text.ts';
import type { Link } from '../../chain.ts';
import { causeAt, linkTo } from '../../findings.ts';
import { titleOf } from '../../objects.ts';
import { specField } from '../../pod-rule.ts';
import type { PodSource } from '../../pod-source.ts';
import type { Finding } from '../../rule.ts';
import type { Snapshot } from '../../snapshot.ts';
import { text } from '../../texts.ts';
import { type Blockage, keyedNode } from './blockage.ts';
import { nodeList } from './evidence.ts';

export const taintsOf = (node: NodeObstacles): readonly Taint[] =>
  ofKind('taint', node).map(({ taint }) => taint);

function linkToAll([first, ...others]: readonly NodeObstacles[], claim: Text, command?: string): Link {
  const link = linkTo(keyedNode(first as NodeObstacles), claim, [], command);
  return others.length === 0 ? link : { ...link, alike: others.map((one) => keyedNode(one).key) };
}

export function explainCordons({ nodes, first }: Blockage): Finding {
  const params = { nodes: nodeList(nodes), count: nodes.length, field: 'spec.unschedulable', value: 'true' };
  return {
    links: [linkToAll(nodes, text('node.cordoned', { object: titleOf(first.node) }), 'kubectl get nodes')],
    rootCause: causeAt(keyedNode(first).key, text('cause.cordoned', params)),
  };
}

export function explainTaints(source: PodSource, { nodes, first }: Blockage): Finding {
  const taint = taintText(taintsOf(first)[0] as Taint);
  const tainted = nodes.filter((node) => taintsOf(node).map(taintText).includes(taint));
  const params = { ...specField(source, 'tolerations', taint), nodes: nodeList(tainted) };
  return {
    links: [linkToAll(tainted, text('node.tainted', { object: titleOf(first.node), taint }))],
    rootCause: causeAt(source.key, text('cause.taint', params)),
  };
}

/** The rules for nodes explain these, and say nothing while a node is recovering. */
const EXPLAINED_ELSEWHERE = /\/(not-ready|unreachable|disk-pressure|unschedulable|network-unavailable)$/;

/** A node keeps its memory-pressure taint for minutes after it has evicted the Pods that caused it. */
function evictedFrom(nodes: readonly NodeObstacles[], { objects }: Snapshot): readonly string[] {
  const names = new Set(
    nodes
      .filter((node) => taintsOf(node).some(({ key }) => key.endsWith('/memory-pressure')))
      .map(({ name }) => name),
  );
  return objects
    .list<Pod>('pods')
    .filter(({ object: { spec, status } }) => status?.reason === 'Evicted' && names.has(spec.nodeName ?? ''))
    .map(({ key }) => key);
}

export function explainConditions({ nodes, first }: Blockage, snapshot: Snapshot): Finding {
  const next = [...nodes.map((one) => keyedNode(one).key), ...evictedFrom(nodes, snapshot)];
  const finding = { links: [], next };
  const taint = taintsOf(first).find(({ key }) => !EXPLAINED_ELSEWHERE.test(key));
  if (taint === undefined) return finding;
  const params = { object: titleOf(first.node), field: 'spec.taints', value: taintText(taint) };
  return { ...finding, rootCause: causeAt(keyedNode(first).key, text('cause.condition-taint', params)) };
}
