/** What a storyline, a fault or a lesson's subjects light. */
import { APISERVER } from '../cluster-model/components/topology.ts';
import type { ArchitectureLayer } from '../session/state.ts';
import { type Card, cardsAlong, findCard } from './model/inventory.ts';
import { type Link, linksOf } from './model/links.ts';
import type { Step } from './storylines/step.ts';

export interface FocusInput {
  /** Without one, no connections are lit. */
  readonly layer: ArchitectureLayer | undefined;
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
  /** Empty if the picture is about everything. */
  readonly lit: ReadonlySet<Card>;
}

/** A card answers to its IDs and to its kind, so that `coredns` names all of its Pods. */
export function subjectsOfCard({ id, aliases, kind, name, isReplica }: Card): readonly string[] {
  if (kind === 'apiserver') return isReplica ? [id] : [id, APISERVER, 'request-pipeline'];
  const layers = kind === 'etcd' ? ETCD_LAYERS.flatMap((layer) => etcdSubjectsOf(id, layer)) : [];
  return [id, ...aliases, kind, ...layers, ...(kind === 'node' ? [name] : [])];
}

export const ETCD_LAYERS = ['server', 'raft', 'wal', 'store'] as const;
const etcdSubjectsOf = (id: string, layer: string): readonly string[] => [`etcd-${layer}`, `${id}/${layer}`];

export const isInControlPlane = ({ kind }: Card): boolean =>
  ['apiserver', 'etcd', 'scheduler', 'controller-manager'].includes(kind);

function wiresOf(cards: readonly Card[], input: FocusInput, named: readonly Card[]): readonly Wire[] {
  const { layer, subjects, steps, seen } = input;
  if (steps.length > 0 || layer === undefined) return [];
  const links = linksOf(cards, seen).map((link) => ({ ...link, subjects: [`${link.flow}-wires`] }));
  const isNamed = (card: Card) => named.includes(card);
  if (subjects.length === 0) return links.filter((link) => link.layer === layer);
  const pairs = subjects.flatMap((subject): readonly Wire[] => {
    const ends = subject.split('~').map((id) => cardsAlong(cards, [id])[0]);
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

export function focusOf(cards: readonly Card[], input: FocusInput): Focus {
  const { steps, affected, subjects } = input;
  const named = cards.filter(
    (card) =>
      subjectsOfCard(card).some((name) => subjects.includes(name)) ||
      (subjects.includes('control-plane') && isInControlPlane(card)),
  );
  const wires = affected === null ? wiresOf(cards, input, named) : [];
  const paths = [
    ...steps.map(({ stops, about = [] }) => [...stops, ...about]),
    ...wires.map(({ from, to }) => [from.id, to.id]),
  ];
  const hit = (affected ?? []).flatMap((id) => findCard(cards, id) ?? []);
  // A node affects all that runs on it, and an etcd member its peers.
  const isHit = (card: Card) =>
    hit.some((one) => one === card || one.id === card.node || (one.kind === 'etcd' && card.kind === 'etcd'));
  const own = [...named, ...paths.flatMap((stops) => cardsAlong(cards, stops)), ...cards.filter(isHit)];
  const isPart = (card: Card) =>
    own.includes(card) || (card.kind === 'node' && own.some(({ node }) => node === card.id));
  return { wires, lit: new Set(cards.filter(isPart)) };
}
