/** A cluster at one instant, with each card assigned to its place on the map. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Service } from '../../../kube/types/service.ts';
import { appOf } from '../../../kube/relations/app.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { LineId } from '../../pictures/map/lines.ts';
import type { StationId } from '../../pictures/map/map-pose.ts';
import type { ComponentKind } from '../model/components.ts';
import { type Card, findCard, type Inventory, inventoryAt, type World } from '../model/inventory.ts';
import { recentCallsAt } from '../model/recent-calls.ts';

/** These have no station, and appear only on their nodes. */
const UNPLACED = ['app', 'node', 'more-nodes', 'alertmanager', 'prometheus-operator'] as const;
const AGENTS: ReadonlySet<ComponentKind> = new Set(['kubelet', 'runtime', 'kube-proxy', 'kernel']);

type PlacedKind = Exclude<ComponentKind, (typeof UNPLACED)[number]>;

export const hasStation = (kind: ComponentKind): kind is PlacedKind => !UNPLACED.some((one) => one === kind);

export const isUsersPod = ({ kind, pod }: Card): boolean => kind === 'app' && pod?.isSystem === false;

export const isUnstarted = ({ pod }: Card): boolean =>
  /^(?:Pending|ContainerCreating|PodInitializing|Init:\d)/.test(pod?.word ?? '');

/** The replicas of an app share a shape, but those that have not started have their own. */
export const shapeKeyOf = (card: Card): string => `${card.pod?.app.id} ${isUnstarted(card)}`;

const appIdOf = ({ pod }: Card): string => pod?.app.id ?? '';

export class Reading {
  readonly world: World;
  readonly us: number;
  readonly t: Translate;
  readonly inventory: Inventory;
  readonly openNode: string;
  /** The Pods in the open node's two slots. The replicas of an app share one. */
  readonly slots: Readonly<Record<'front' | 'back', readonly Card[]>>;
  /** Recent requests as `from~to`, where a Pod is named by its app, and anything else by its kind. */
  readonly #calls: ReadonlySet<string>;
  readonly #byStation: ReadonlyMap<StationId | undefined, readonly Card[]>;

  /** Pods among `pinned` get the slots, from `first` on, if they are on the open node. `omitted` ones are not drawn. */
  constructor(
    world: World,
    us: number,
    t: Translate,
    pinned: readonly string[],
    first: 'front' | 'back',
    omitted: readonly string[] = [],
  ) {
    this.world = world;
    this.us = us;
    this.t = t;
    const inventory = inventoryAt(world, us, pinned);
    this.inventory = { ...inventory, cards: inventory.cards.filter(({ id }) => !omitted.includes(id)) };
    this.openNode = this.inventory.shownNodes[0] ?? '';
    const pairs = new Map(recentCallsAt(world.trace, us).map((pair) => [pair.join(), pair]));
    this.#calls = new Set(
      [...pairs.values()].map((pair) => pair.map((id) => this.#nameInCalls(id)).join('~')),
    );
    const [front = [], back = []] = this.#slotsFor(pinned);
    const isSwapped = first === 'back' && pinned.includes(front[0]?.id ?? '');
    this.slots = isSwapped ? { front: back, back: front } : { front, back };
    this.#byStation = groupBy(this.cards, (card) => this.stationOf(card));
  }

  get cards(): readonly Card[] {
    return this.inventory.cards;
  }

  find(id: string): Card | undefined {
    return findCard(this.cards, id);
  }

  cardsAt(station: StationId): readonly Card[] {
    return this.#byStation.get(station) ?? [];
  }

  /** Undefined for what is only a chip on a node. */
  stationOf(card: Card | undefined): StationId | undefined {
    if (card === undefined) return undefined;
    if (!hasStation(card.kind))
      return (['front', 'back'] as const).find((slot) => this.slots[slot].includes(card));
    return AGENTS.has(card.kind) && card.node !== this.openNode ? undefined : card.kind;
  }

  /** Whether a Service lets users in. */
  get isExposed(): boolean {
    return this.world.trace
      .objectsAt(this.us, 'services/')
      .some(({ object }) => ['NodePort', 'LoadBalancer'].includes((object as Service).spec.type ?? ''));
  }

  /** The lines between Pods that recent requests have taken, by any replica of their apps. */
  get usedLines(): readonly LineId[] {
    const [front, back] = [this.slots.front, this.slots.back].map(([card]) => card && appIdOf(card));
    const has = (from: string | undefined, to: string | undefined) => this.#calls.has(`${from}~${to}`);
    const hasIngress = this.cards.some(({ kind }) => kind === 'ingress');
    const isEntered = has('users', front);
    const lines: readonly (readonly [LineId, boolean])[] = [
      ['route', has('ingress', front)],
      ['dns', has(front, 'coredns')],
      ['call', has(front, back)],
      ['deliver', has(front, back)],
      ['entry', !hasIngress && this.isExposed],
      ['forward', isEntered && !hasIngress],
    ];
    return lines.flatMap(([id, isUsed]) => (isUsed ? id : []));
  }

  #nameInCalls(id: string): string {
    const card = this.find(id);
    if (card !== undefined) return card.kind === 'app' ? appIdOf(card) : card.kind;
    const pod = this.world.trace.objectAt(id, this.us)?.object as Pod | undefined;
    return pod ? appOf(pod).id : id;
  }

  /** The app that gets requests from outside is in front, and the one that it calls is behind it. */
  #slotsFor(pinned: readonly string[]): readonly (readonly Card[])[] {
    const pods = this.cards.filter((card) => isUsersPod(card) && card.node === this.openNode);
    const own = [...new Set(pinned)].flatMap((id) => pods.find((card) => card.id === id) ?? []);
    const rankOf = ([card]: readonly Card[]) => {
      const app = card && appIdOf(card);
      const isEntered = ['ingress', 'users'].some((from) => this.#calls.has(`${from}~${app}`));
      const isCalled = [...this.#calls].some(
        (call) => call.endsWith(`~${app}`) && !call.startsWith('prometheus~'),
      );
      return 2 * Number(isEntered) + Number(isCalled) - Number(card?.pod?.owner.startsWith('Job/'));
    };
    const others = pods.filter((card) => !own.includes(card));
    const isSibling = ([card]: readonly Card[]) =>
      Number(own.some((one) => card && appIdOf(one) === appIdOf(card)));
    const apps = [...groupBy(others, shapeKeyOf).values()].toSorted(
      (a, b) =>
        Number(a.some(isUnstarted)) - Number(b.some(isUnstarted)) ||
        isSibling(a) - isSibling(b) ||
        rankOf(b) - rankOf(a),
    );
    return [...own.map((card) => [card]), ...apps];
  }
}
