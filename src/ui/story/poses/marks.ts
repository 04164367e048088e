/** A node's labels, taints and cordon, as far as users set them. */
import type { Node, Taint } from '../../../kube/types/node.ts';
import { taintText } from '../../../scheduling/nodes.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Barrier, Mark } from '../../shapes/poses/pose.ts';
import { shortLabelKey } from './constraints.ts';

/** The notes for the cordon and for NotReady already say this. */
export const IMPLIED_TAINT = /^(?:unschedulable|unreachable|not-ready):NoSchedule$/;

const BUILT_IN_LABEL = /^(?:(?:beta\.|node\.|node-role\.)?kubernetes\.io)\//;

export const userLabelsOf = ({ metadata }: Node): readonly (readonly [key: string, value: string])[] =>
  Object.entries(metadata.labels ?? {}).filter(([key]) => !BUILT_IN_LABEL.test(key));

/** The node lifecycle controller owns the others. */
export const userTaintsOf = ({ spec }: Node): readonly Taint[] =>
  (spec.taints ?? []).filter(({ key }) => !key.startsWith('node.kubernetes.io/'));

export const shortTaintText = (taint: Taint): string => shortLabelKey(taintText(taint));

export function marksOf(node: Node, t: Translate): readonly Mark[] {
  const mark = (kind: Mark['kind'], text: string): Mark => ({ kind, text, state: 'set' });
  return [
    ...(node.spec.unschedulable ? [mark('cordon', t('scene.out.cordon'))] : []),
    ...(node.spec.taints ?? [])
      .map(shortTaintText)
      .filter((taint) => !IMPLIED_TAINT.test(taint))
      .map((taint) => mark('taint', taint)),
    ...userLabelsOf(node).map(([key, value]) => mark('label', `${shortLabelKey(key)}=${value}`)),
  ];
}

export function barrierOf({ spec }: Node): Barrier | undefined {
  if (spec.unschedulable) return 'rope';
  return spec.taints?.some(({ effect }) => effect !== 'PreferNoSchedule') ? 'fence' : undefined;
}
