/** The wires of the picture, and what a layer, a lesson step or the tour lights. */
import type { Fault } from '../../protocol/fault.ts';
import { isSevered, type Pair } from '../scene/cluster/model/severed.ts';
import type { ArchitectureLayer } from '../session/state.ts';
import type { Card, Point } from './layout/geometry.ts';
import type { Layout } from './layout/layout.ts';
import { routeOf } from './layout/routes.ts';
import { type ComponentKind, FLOW_LAYERS } from './model/components.ts';
import { API_GROUP, type Link, legsBetween, linkId, standingLinks } from './model/links.ts';

export interface Wire extends Link {
  readonly id: string;
  readonly points: readonly Point[];
  /** The IDs that each end stands for. */
  readonly ends: readonly [readonly string[], readonly string[]];
  readonly subjects: readonly string[];
}

export interface Focus {
  readonly layer: ArchitectureLayer;
  readonly subjects: readonly string[];
  /** The tour hides what it has not introduced yet. */
  readonly isShown: (card: Card) => boolean;
  /** The kinds that the tour's step introduces; empty outside the tour. */
  readonly added: readonly ComponentKind[];
}

export interface Scene {
  readonly cards: readonly Card[];
  readonly nodes: Layout['nodes'];
  readonly wires: readonly Wire[];
  readonly litWires: ReadonlyMap<string, Wire>;
  readonly litCards: ReadonlySet<string>;
}

/** The IDs that a wire's end stands for. The load balancer passes on what kubectl and the replicas exchange. */
function namesOf(id: string, side: 'from' | 'to', { index, cards }: Layout): readonly string[] {
  const replicas = cards.filter(({ kind }) => kind === 'apiserver').map((card) => card.id);
  if (id === API_GROUP) return [id, ...replicas];
  if (id === 'load-balancer') return side === 'from' ? [id, 'kubectl'] : [id, API_GROUP, ...replicas];
  if (id === 'cloud-load-balancer' && side === 'from') return [id, 'clients'];
  return [id, ...(replicas.includes(id) ? [API_GROUP] : (index.get(id)?.aliases ?? []))];
}

/** Without traffic from outside, the picture shows where it could enter. */
function idleEntries({ cards, index }: Layout): readonly Link[] {
  const hasIngress = cards.some(({ kind }) => kind === 'ingress');
  const isTarget = ({ kind }: Card) => kind === (hasIngress ? 'ingress' : 'app');
  return cards
    .filter(({ kind }) => kind === 'kernel')
    .flatMap((kernel) => [
      ['clients', kernel.id],
      ...cards.filter((pod) => pod.node === kernel.node && isTarget(pod)).map(({ id }) => [kernel.id, id]),
    ])
    .flatMap((ends) => legsBetween(ends, 'request', index));
}

/** kubectl and its load balancer are wired to each replica, and those wires also answer to the group's name. */
const isCoveredByReplicaWires = ({ from, to }: Link): boolean =>
  to === API_GROUP && (from === 'kubectl' || from === 'load-balancer');

/** `observed` are the links on which messages have traveled lately. A subject's wire is always drawn. */
export function wiresOf(layout: Layout, observed: readonly Link[], subjects: readonly string[]): Wire[] {
  const { index } = layout;
  const links = [
    ...standingLinks(index, (id) => index.get(id)?.node ?? ''),
    ...observed,
    ...(observed.some(({ flow }) => flow === 'entry') ? [] : idleEntries(layout)),
    ...subjects
      .flatMap((subject) => legsBetween(subject.split('~'), 'request', index))
      .filter((link) => !isCoveredByReplicaWires(link)),
  ];
  return [...new Map(links.map((link) => [linkId(link), link]))]
    .map(([id, { flow, from, to }]): Wire => {
      const ends = [namesOf(from, 'from', layout), namesOf(to, 'to', layout)] as const;
      const pairs = ends[0].flatMap((a) => ends[1].flatMap((b) => [`${a}~${b}`, `${b}~${a}`]));
      const points = routeOf({ flow, from, to }, layout);
      return { id, flow, from, to, points, ends, subjects: [`${flow}-wires`, ...pairs] };
    })
    .filter(({ points }) => points.length > 0);
}

/** Whether faults leave the wire no working link. Clients of the API servers reach them through the balancer. */
export function isWireCut({ flow, to, ends }: Wire, faults: readonly Fault[]): boolean {
  const isApiClient = to === API_GROUP && FLOW_LAYERS[flow] === 'control';
  const receivers = isApiClient ? [...ends[1], 'load-balancer'] : ends[1];
  const pairs = ends[0].flatMap((a) => receivers.map((b): Pair => [a, b]));
  return isSevered(
    pairs.filter((pair) => !pair.includes(API_GROUP)),
    faults,
  );
}

/** A card answers to its IDs and to its kind, so that `coredns` names all of its Pods. */
export const subjectsOfCard = ({ id, aliases, kind }: Card): readonly string[] =>
  kind === 'apiserver' ? [id] : [...new Set([id, ...aliases, kind])];

function isLit(wire: Wire, { layer, subjects, added }: Focus, { index }: Layout): boolean {
  // Control has so many wires that a tour step lights only its own.
  const isNew = (id: string) => added.some((kind) => kind === index.get(id)?.kind);
  if (layer === 'control' && added.length > 0)
    return FLOW_LAYERS[wire.flow] === layer && (isNew(wire.from) || isNew(wire.to));
  if (subjects.length === 0) return FLOW_LAYERS[wire.flow] === layer;
  const isSubject = (id: string) => subjects.includes(id) || subjects.includes(index.get(id)?.kind ?? '');
  return (
    wire.subjects.some((name) => subjects.includes(name)) || wire.ends.every((end) => end.some(isSubject))
  );
}

export function sceneOf(layout: Layout, allWires: readonly Wire[], focus: Focus): Scene {
  const { isShown, subjects, layer, added } = focus;
  const cards = layout.cards.filter(isShown);
  const nodes = layout.nodes.filter(({ frame }) => isShown(frame));
  const shown = new Set([API_GROUP, ...[...cards, ...nodes.map(({ frame }) => frame)].map(({ id }) => id)]);
  // The tour keeps the control wires as a skeleton, and draws other layers only while it is about them.
  const isTold = ({ flow }: Wire) => added.length === 0 || [layer, 'control'].includes(FLOW_LAYERS[flow]);
  const wires = allWires.filter((wire) => shown.has(wire.from) && shown.has(wire.to) && isTold(wire));
  const lit = wires.filter((wire) => isLit(wire, focus, layout));
  const isFederated = layer === 'federation' && layout.index.get('karmada')?.isAbsent === false;
  const lightsApps = added.length === 0 && (layer === 'control' || isFederated);
  const isAbout = (card: Card) =>
    subjects.length === 0
      ? added.includes(card.kind) || (lightsApps && card.kind === 'app')
      : subjectsOfCard(card).some((name) => subjects.includes(name));
  return {
    cards,
    nodes,
    wires,
    litWires: new Map(lit.map((wire) => [wire.id, wire])),
    litCards: new Set([
      ...lit
        .flatMap(({ from, to }) => [from, to])
        .flatMap((id) => (id === API_GROUP ? namesOf(id, 'to', layout) : id)),
      ...layout.cards.filter(isAbout).map(({ id }) => id),
    ]),
  };
}
