/** What a storyline, a tour step or a lesson's subjects light, and what the camera shows. */
import { boundsOf, inflate, type Rect } from '../diagram/geometry.ts';
import { APISERVER } from '../scene/cluster/model/topology.ts';
import { PLACES } from '../scene/layout.ts';
import type { ArchitectureLayer } from '../session/state.ts';
import { type Card, extentOf, type Layout } from './layout.ts';
import { type Link, linksOf } from './model/links.ts';
import { cardsAlong } from './routes.ts';
import type { Step } from './storylines/step.ts';
import { revealedAt, TOUR } from './tour.ts';

export interface FocusInput {
  readonly layer: ArchitectureLayer;
  readonly tour: number | null;
  readonly subjects: readonly string[];
  readonly steps: readonly Step[];
  /** See `seenPairsAt`. */
  readonly seen: readonly string[];
  /** While a fault is narrated: what is broken, and what the sentence is about. */
  readonly affected: readonly string[] | null;
}

export interface Wire extends Link {
  readonly subjects: readonly string[];
}

export interface Focus {
  /** The lit connections. A storyline draws its own. */
  readonly wires: readonly Wire[];
  readonly lit: ReadonlySet<Card>;
  readonly area: Rect;
}

/** A card answers to its IDs and to its kind, so that `coredns` names all of its Pods. */
export function subjectsOfCard({ id, aliases, kind, name, isReplica }: Card): readonly string[] {
  if (kind === 'apiserver') return isReplica ? [id] : [id, APISERVER, 'request-pipeline'];
  const layers = kind === 'etcd' ? ETCD_LAYERS.flatMap((layer) => etcdSubjectsOf(id, layer)) : [];
  return [id, ...aliases, kind, ...layers, ...(kind === 'node' ? [name] : [])];
}

export const ETCD_LAYERS = ['server', 'raft', 'wal', 'store'] as const;
export const etcdSubjectsOf = (id: string, layer: string): readonly string[] => [
  `etcd-${layer}`,
  `${id}/${layer}`,
];

const isInControlPlane = ({ kind }: Card): boolean =>
  ['apiserver', 'etcd', 'scheduler', 'controller-manager'].includes(kind);

function wiresOf(layout: Layout, input: FocusInput, named: readonly Card[]): readonly Wire[] {
  const { layer, tour, subjects, steps, seen } = input;
  if (steps.length > 0) return [];
  const links = linksOf(layout.cards, seen).map((link) => ({ ...link, subjects: [`${link.flow}-wires`] }));
  const isNamed = (card: Card) => named.includes(card);
  if (tour === 0) return [];
  if (subjects.length === 0)
    return links.filter(
      (link) => link.layer === layer && (named.length === 0 || isNamed(link.from) || isNamed(link.to)),
    );
  const pairs = subjects.flatMap((subject): readonly Wire[] => {
    const ends = subject.split('~').map((id) => cardsAlong(layout, [id])[0]);
    const [from, to] = ends;
    if (from === undefined || to === undefined || from === to) return [];
    const known = links.filter((link) => ends.includes(link.from) && ends.includes(link.to));
    const link = known.find((one) => one.from === from) ?? known[0] ?? { flow: 'api', layer, from, to };
    return [{ ...link, subjects: [subject, `${link.flow}-wires`] }];
  });
  const isListed = ({ from, to }: Link) => pairs.some((pair) => pair.from === from && pair.to === to);
  const isMeant = (link: Wire) =>
    subjects.includes(`${link.flow}-wires`) ||
    (isNamed(link.from) && isNamed(link.to) && link.flow !== 'raft');
  return [...pairs, ...links.filter((link) => isMeant(link) && !isListed(link))];
}

function namedCardsOf({ cards }: Layout, { tour, subjects }: FocusInput): readonly Card[] {
  const added = TOUR[tour ?? -1]?.adds ?? [];
  const isNamed = (card: Card) =>
    added.includes(card.kind) ||
    subjectsOfCard(card).some((name) => subjects.includes(name)) ||
    (subjects.includes('control-plane') && isInControlPlane(card));
  return cards.filter(isNamed);
}

/** A close-up keeps its neighbors in view. */
const SHOT_MARGIN = 40;

function areaOf(layout: Layout, { layer, tour, subjects, affected }: FocusInput, lit: readonly Card[]): Rect {
  const extent = extentOf(layout);
  const boxes = lit.map(({ box, kind, node }) =>
    kind === 'etcd' ? PLACES.etcd : (layout.index.get(node)?.box ?? box),
  );
  const isCloseUp = subjects.length > 0 || (TOUR[tour ?? -1]?.adds.length ?? 0) > 0;
  if (isCloseUp && boxes.length > 0) {
    const area = inflate(boundsOf(boxes), SHOT_MARGIN);
    // A shot of all nodes leaves out the headings, so that its labels are larger.
    const { y, height } = PLACES.controlPlane;
    return area.height > height ? { ...area, y, height } : area;
  }
  if (layer === 'federation') return boundsOf([{ ...extent, width: 0 }, layout.nodesArea, ...boxes]);
  const isOverview = layer === 'control' || affected !== null || boxes.length === 0;
  return isOverview
    ? extent
    : boundsOf([{ ...extent, x: layout.nodesArea.x, width: 0 }, layout.outsideArea, ...boxes]);
}

export function focusOf(layout: Layout, input: FocusInput): Focus {
  const { steps, affected } = input;
  const named = namedCardsOf(layout, input);
  const wires = affected === null ? wiresOf(layout, input, named) : [];
  const paths = [
    ...steps.map(({ stops, about = [] }) => [...stops, ...about]),
    ...wires.map(({ from, to }) => [from.id, to.id]),
  ];
  const hit = (affected ?? []).flatMap((id) => layout.index.get(id) ?? []);
  // A node affects all that runs on it, and an etcd member its peers.
  const isHit = (card: Card) =>
    hit.some((one) => one === card || one.id === card.node || (one.kind === 'etcd' && card.kind === 'etcd'));
  const own = [
    ...named,
    ...paths.flatMap((stops) => cardsAlong(layout, stops)),
    ...layout.cards.filter(isHit),
  ];
  const isAllLit = own.length === 0;
  const isPart = (card: Card) =>
    own.includes(card) ||
    (card.isReplica === true && own.some(({ id }) => id === APISERVER)) ||
    (card.kind === 'node' && own.some(({ node }) => node === card.id));
  return {
    wires,
    lit: new Set(layout.cards.filter((card) => isAllLit || isPart(card))),
    area: areaOf(layout, input, own),
  };
}

const OPACITIES = { poster: 0.6, dimmed: 0.38, later: 0.14 } as const;

/** Outside a tour or a lesson, the rest stays legible. The tour only hints at what it has not introduced. */
export function opacityOf(card: Card, { lit }: Focus, tour: number | null, isCloseUp: boolean): number {
  if (lit.has(card)) return 1;
  if (tour !== null && !revealedAt(tour).has(card.kind)) return OPACITIES.later;
  return isCloseUp ? OPACITIES.dimmed : OPACITIES.poster;
}
