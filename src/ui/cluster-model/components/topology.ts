/** Sorts the parts of a cluster into the scene's cards. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { PartId, PartKind } from '../../../protocol/ids.ts';
import { isProgramPart, PROGRAMS_MAX } from '../../../protocol/external-program.ts';
import type { LinkEntry, RosterEntry } from '../../../protocol/update.ts';
import { compareNames } from '../../narration/decision/checks.ts';
import { CLIENTS } from '../../trace/traffic/traffic-log.ts';
import type { Pair } from './severed.ts';

/** Card ids are also the keys of the card positions in links. */
export const APISERVER = 'kube-apiserver';
export const SCHEDULER = 'kube-scheduler';
export const CONTROLLERS = 'kube-controller-manager';
export const ETCD = 'etcd';
export const KUBECTL = 'kubectl';
export const BROWSER = 'browser';
export const USERS = CLIENTS;

export const cardOfNode = (name: string): string => `machine/${name}`;

export const isNodeCard = (id: string): boolean => id.startsWith(cardOfNode(''));

/** The card of one of the user's controllers has the id of its part. */
export const isOwnCard = (id: string | undefined): boolean => id?.startsWith('process/') === true;

const CARD_OF_KIND: Readonly<Partial<Record<PartKind, string>>> = {
  kubectl: KUBECTL,
  browser: BROWSER,
  clients: USERS,
  etcd: ETCD,
  'kube-apiserver': APISERVER,
  'load-balancer': APISERVER,
  'kube-scheduler': SCHEDULER,
  'karmada-scheduler': SCHEDULER,
  'kube-controller-manager': CONTROLLERS,
  'karmada-controller-manager': CONTROLLERS,
};

/** A client, or a component of the control plane with all its replicas. */
export interface Component {
  readonly id: string;
  readonly kind: PartKind;
  readonly parts: readonly PartId[];
}

export interface Machine {
  readonly name: string;
  readonly kubelet: PartId;
  readonly runtime: PartId | undefined;
  readonly proxy: PartId | undefined;
}

export interface Topology {
  readonly components: readonly Component[];
  readonly machines: readonly Machine[];
  readonly balancer: PartId | undefined;
  /** Undefined for a part that is not drawn. */
  readonly cardOf: (part: PartId) => string | undefined;
  /** The links that a card's wire to kube-apiserver stands for, the card's own part first. */
  readonly pairsOf: (card: string) => readonly Pair[];
}

function machinesOf(roster: readonly RosterEntry[]): readonly Machine[] {
  return [...groupBy(roster, ({ machine }) => machine)]
    .flatMap(([name, entries]) => {
      const partOf = (kind: PartKind) => entries.find((entry) => entry.kind === kind)?.id;
      const kubelet = partOf('kubelet');
      return kubelet ? [{ name, kubelet, runtime: partOf('runtime'), proxy: partOf('kube-proxy') }] : [];
    })
    .sort((a, b) => compareNames(a.name, b.name));
}

export function topologyOf(roster: readonly RosterEntry[], links: readonly LinkEntry[]): Topology {
  const machines = machinesOf(roster);
  const names = new Set(machines.map(({ name }) => name));
  const entries = new Map(roster.map((entry) => [entry.id, entry]));
  const programs = roster.flatMap(({ id }) => (isProgramPart(id) ? [id] : [])).slice(0, PROGRAMS_MAX);
  // The user's controllers get the places that are left. Any further one belongs to its node.
  const own = roster
    .flatMap(({ id, kind }) => (kind === 'js-controller' ? [id] : []))
    .slice(0, PROGRAMS_MAX - programs.length);
  const cardOf = (part: PartId): string | undefined => {
    if (own.includes(part)) return part;
    if (isProgramPart(part)) return programs.includes(part) ? part : programs[PROGRAMS_MAX - 1];
    const entry = entries.get(part);
    // A process in a container is not in the roster, but its id names its node.
    const machine = entry?.machine ?? part.split('/')[1] ?? '';
    return (entry && CARD_OF_KIND[entry.kind]) ?? (names.has(machine) ? cardOfNode(machine) : undefined);
  };
  const pairs = groupBy(
    links
      .map(({ a, b }): Pair => (cardOf(a) === APISERVER ? [b, a] : [a, b]))
      .filter(([a, b]) => cardOf(b) === APISERVER && cardOf(a) !== APISERVER)
      // A click on a node's wire means the kubelet's link.
      .sort(([a], [b]) => Number(b.startsWith('kubelet/')) - Number(a.startsWith('kubelet/'))),
    ([a]) => cardOf(a),
  );
  const drawn = roster.filter(({ kind }) => kind !== 'load-balancer' && kind !== 'clients');
  const components = [
    ...groupBy(drawn, ({ id, kind }) =>
      isProgramPart(id) || own.includes(id) ? cardOf(id) : CARD_OF_KIND[kind],
    ),
  ].flatMap(([id, replicas]) =>
    id && replicas[0] ? [{ id, kind: replicas[0].kind, parts: replicas.map((entry) => entry.id) }] : [],
  );
  return {
    components,
    machines,
    balancer: roster.find(({ kind }) => kind === 'load-balancer')?.id,
    cardOf,
    pairsOf: (card) => pairs.get(card) ?? [],
  };
}
