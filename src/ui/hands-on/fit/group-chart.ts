/** What the nodes of one group have free, against the Pod's request. */
import type { Explanation, NodeFit } from '../../../scheduling/explanation.ts';
import { ofKind } from '../../../scheduling/obstacles.ts';
import { isInBytes } from '../../../scheduling/requests.ts';
import type { Translate } from '../../kit/i18n.ts';
import { formatMemory } from '../../narration/decision/captions.ts';
import { shortLabelKey } from '../../story/poses/constraints.ts';
import { type Resource, RESOURCES } from './measure.ts';

export interface GroupChart {
  /** Largest first. These and `request` are shares of the chart's height. */
  readonly bars: readonly number[];
  readonly request: number;
  /** The bar of the group's first node. */
  readonly marked: number;
  readonly isShort: boolean;
  readonly words: Readonly<
    Record<'count' | 'lead' | 'legend' | 'needs' | 'request' | 'short' | 'sum' | 'total', string>
  >;
}

export function resourceAmountText(resource: string, amount: number, t: Translate): string {
  if (resource === 'cpu')
    return t('scene.cpus', { cpu: Number((amount / 1000).toFixed(amount < 10_000 ? 3 : 0)) });
  if (resource.endsWith('/gpu')) return t('hands.group.gpus', { n: amount });
  if (resource === 'pods') return t('hands.pods', { n: amount });
  return isInBytes(resource) ? formatMemory(amount) : `${amount} ${shortLabelKey(resource)}`;
}

/** It shows the first resource that the nodes lack, or else `usual`. */
export function groupChartOf(
  nodes: readonly [NodeFit, ...NodeFit[]],
  { requests }: Explanation,
  usual: Resource,
  t: Translate,
): GroupChart {
  const [lack] = ofKind('resource', nodes[0]);
  const { resource = RESOURCES[usual].name, requested = requests[usual] } = lack ?? {};
  const freeOn = (node: NodeFit) => ofKind('resource', node)[0]?.free ?? node.free[usual];
  const free = nodes.map(freeOn).sort((a, b) => b - a);
  const top = Math.max(1, requested, free[0] ?? 0);
  const amount = (value: number) => resourceAmountText(resource, value, t);
  const name = resource === 'cpu' ? 'CPU' : resource === 'memory' ? t('hands.group.memory') : resource;
  return {
    bars: free.map((one) => one / top),
    request: requested / top,
    marked: free.indexOf(freeOn(nodes[0])),
    isShort: lack !== undefined,
    words: {
      count: t('hands.nodes', { n: nodes.length }),
      lead: t(nodes[0].obstacles.length > 0 ? 'hands.group.nearest' : 'hands.group.best'),
      legend: t('hands.group.legend', { resource: name }),
      needs: t('hands.group.needs'),
      request: amount(requested),
      short: lack ? t('hands.group.short', { amount: amount(requested - lack.free) }) : '',
      sum: t('hands.group.sum'),
      total: t('hands.group.total', { amount: amount(free.reduce((a, b) => a + b)) }),
    },
  };
}
