/** What is emphasized in a scene: the selection, its diagnosis, and what the control plane just touched. */
import type { Chain, Link } from '../../diagnosis/chain.ts';
import type { Scene } from './scene.ts';
import type { Activity } from './strip/activity.ts';

export interface CardMarks {
  readonly isSelected: boolean;
  readonly isHighlighted: boolean;
  readonly isLit: boolean;
  readonly isRootCause: boolean;
  /** The card's number in the selected object's chain. */
  readonly step?: number;
}

export interface Emphasis {
  readonly selected: string | null;
  readonly highlighted: readonly string[];
  readonly activity: Activity | null;
  /** The subjects of the current lesson step. */
  readonly subjects?: readonly string[];
  /** The chain of the selected object. */
  readonly chain: Chain | undefined;
  readonly rootCauses: readonly string[];
}

export interface Marks {
  readonly ofCard: (id: string) => CardMarks;
  /** The ids of the edges that are drawn heavier. */
  readonly litEdges: ReadonlySet<string>;
}

/** The object that is missing, or else the one whose field is at fault, such as the Service with a wrong port. */
export function rootOf({ links, rootCause }: Chain): string {
  const last = links.at(-1);
  const isLinked = links.some(({ subject }) => subject === rootCause.subject);
  return last === undefined || (isLinked && last.isMissing !== true) ? rootCause.subject : last.subject;
}

/** An object's extra card in another lane has the id `KEY@LANE`. */
export const keyOfCard = (id: string): string => id.split('@')[0] ?? id;

export function marksOf({ cardOf, edges }: Scene, emphasis: Emphasis): Marks {
  const { selected, highlighted, activity, chain, rootCauses, subjects = [] } = emphasis;
  const cardsOf = (keys: readonly (string | null | undefined)[]) =>
    new Set(keys.flatMap((key) => cardOf.get(key ?? '') ?? []));
  const subjectsOf = ({ subject, alike = [] }: Link) => [subject, ...alike];
  const links = chain?.links ?? [];
  const steps = new Map<string | undefined, number>();
  for (const [i, link] of links.entries()) {
    const id = cardOf.get(selected !== null && subjectsOf(link).includes(selected) ? selected : link.subject);
    if (!steps.has(id)) steps.set(id, i + 1);
  }
  const inChain = cardsOf(links.flatMap(subjectsOf));
  // The ReplicaSet between a Deployment and its Pods belongs to the path, even if the chain skips it.
  const owning = edges.filter(({ type }) => type === 'owns');
  const owners = new Set(owning.filter(({ to }) => inChain.has(to)).map(({ from }) => from));
  for (const { from, to } of owning) if (inChain.has(from) && owners.has(to)) inChain.add(to);

  // A write that failed or is under way may have no card yet. Then its owner is lit.
  const touched = cardOf.get(activity?.key ?? '');
  const reconciled = cardOf.get(activity?.reconciled ?? '');
  const isSubject = (from: string, to: string) =>
    subjects.includes(`${from}~${to}`) ||
    subjects.includes(`${to}~${from}`) ||
    (subjects.includes(from) && subjects.includes(to));
  const lit = edges.filter(
    ({ from, to }) =>
      isSubject(from, keyOfCard(to)) ||
      (inChain.has(from) && inChain.has(to)) ||
      (from === reconciled && to === touched),
  );
  const [highlights, roots] = [cardsOf(highlighted), cardsOf(rootCauses)];
  return {
    ofCard: (id) => ({
      isSelected: id === cardOf.get(selected ?? ''),
      isHighlighted: highlights.has(id),
      isLit: id === (touched ?? reconciled),
      isRootCause: roots.has(id),
      step: steps.get(id),
    }),
    litEdges: new Set(lit.map(({ id }) => id)),
  };
}
