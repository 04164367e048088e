/** Labels the edges, and prepares them for the layout. */
import type { Translate } from '../kit/i18n.ts';
import type { CardSize, Measure } from './cards/card-size.ts';
import type { CardContent } from './cards/content.ts';
import type { Card, CardEdge } from './graph/fold.ts';
import { type Link, NOTE_OVERHANG } from './layout/types.ts';

export interface SceneCard extends Card {
  readonly content: CardContent;
  readonly size: CardSize;
}

export interface SceneEdge extends CardEdge {
  readonly labelLines: readonly string[];
  readonly link: Link;
}

/** Which labels may widen the gaps between columns. */
export type Labels = 'all' | 'selectors' | 'none';

const LABEL_LENGTH_MAX = 24;
const CLASS_FIELD = 'spec.storageClassName';

function labelLinesOf({ type, label, sharedBy, field, broken }: CardEdge, t: Translate): readonly string[] {
  if (sharedBy !== undefined) return [t('objects.edge.shared', { n: sharedBy })];
  if (broken?.reason === 'no-port') return [`:${broken.port}`];
  if (label === undefined) return field === CLASS_FIELD ? ['storageClassName'] : [];
  if (type !== 'selects') return [label];
  const terms = label.replaceAll('app.kubernetes.io/', '…/').split(/,(?![^(]*\))/);
  const fits = terms.length <= 4 && terms.every((term) => term.length <= LABEL_LENGTH_MAX);
  return fits ? terms : [t('objects.edge.labels', { n: terms.length })];
}

function mayWidenGap({ type, to, field }: CardEdge, labels: Labels): boolean {
  if (to === '') return true;
  if (type === 'selects') return labels !== 'none';
  return labels === 'all' && field !== CLASS_FIELD && !field.endsWith('.claimName');
}

export function sceneEdgeOf(
  edge: CardEdge,
  cards: ReadonlyMap<string, SceneCard>,
  labels: Labels,
  { t, measure }: { readonly t: Translate; readonly measure: Measure },
): SceneEdge {
  const { id, from, to, type, field } = edge;
  const source = cards.get(from) as SceneCard;
  // The path is already written on the row at which its edge starts.
  const row = source.content.paths?.findIndex((path) => field.startsWith(path.field)) ?? -1;
  // References to a stack may be of different sorts.
  const isMixed = type === 'references' && to.startsWith('more ');
  const lines = row >= 0 || isMixed ? [] : labelLinesOf(edge, t);
  const width = Math.max(0, ...lines.map((line) => measure(line, 'mono')));
  // An edge that leads nowhere is short, and its note has the whole selector.
  const isShown = lines.length > 0 && (to !== '' || (lines.length === 1 && width <= NOTE_OVERHANG - 16));
  const at = type === 'selects' ? 'from' : 'to';
  const label = isShown ? ({ width, at, isOptional: !mayWidenGap(edge, labels) } as const) : undefined;
  return {
    ...edge,
    labelLines: isShown ? lines : [],
    link: { id, from, to, type, fromOffset: source.size.pathOffsets[row], label },
  };
}
