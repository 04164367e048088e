import { type ActiveFault, ANYONE, endsOfFault, type Fault } from '../../protocol/fault.ts';
import type { EventId, PartId, Wire } from '../../protocol/ids.ts';
import type { Part } from './part.ts';
import type { DeliverItem } from './queue-item.ts';

/** What is wrong with one direction of a link. */
export interface LinkImpairment {
  readonly cut: boolean;
  readonly delayInUs: number;
  readonly lossShare: number;
}

/** By sender, then by receiver; either may be `ANYONE`. */
export type LinkImpairments = ReadonlyMap<PartId, ReadonlyMap<PartId, LinkImpairment>>;

/** Every fault that is on, as immutable data. `held` are messages that TCP keeps sending over a cut link until it heals, by `directedLinkKey`. */
export interface FaultState {
  readonly nextId: number;
  readonly active: readonly ActiveFault[];
  readonly links: LinkImpairments;
  /** Whether packets between nodes, or from and to people outside, may get lost now. */
  readonly losesPackets: boolean;
  /**
   * Pairs of parts (`directedLinkKey` in both directions) that closed their connection while a cut lay on one direction of it. To open another takes both, so nothing passes between
   * them until the cut is healed.
   */
  readonly unconnected: ReadonlySet<string>;
  readonly messages: ReadonlyMap<number, Fault>;
  readonly held: ReadonlyMap<string, readonly DeliverItem[]>;
  /** Parts that were asked to end and have last things to do, with the event in which they were asked. */
  readonly retiring: ReadonlyMap<number, EventId>;
  /** Parts that are started again when they have ended, and the event in which that was asked for. */
  readonly restarting: ReadonlyMap<number, EventId>;
  /** Every time that a clock was set: what was stamped by it before stays as it is. Absent while none ever was. */
  readonly clockSteps?: readonly {
    readonly machine: string;
    readonly atUs: number;
    readonly byInSeconds: number;
  }[];
}

export const NO_FAULTS: FaultState = {
  nextId: 1,
  active: [],
  links: new Map(),
  losesPackets: false,
  unconnected: new Set(),
  messages: new Map(),
  held: new Map(),
  retiring: new Map(),
  restarting: new Map(),
};

/** Name of one direction of a link. */
export const directedLinkKey = (from: PartId, to: PartId): string => `${from}|${to}`;

/** The directions on which a fault lies. The wires of a machine without power are whole: it is their end that does not answer. */
function waysOf(fault: Fault): readonly (readonly [from: PartId, to: PartId])[] {
  const ends = fault.kind === 'isolate' ? { a: fault.part, b: ANYONE, isOneWay: false } : endsOfFault(fault);
  if (ends === null) return [];
  const { a, b, isOneWay } = ends;
  return isOneWay
    ? [[a, b]]
    : [
        [a, b],
        [b, a],
      ];
}

/** The troubles of all links under these faults; delays add up, the greater loss counts. */
function impairmentsOf(active: readonly ActiveFault[]): LinkImpairments {
  const links = new Map<PartId, Map<PartId, LinkImpairment>>();
  for (const { fault } of active) {
    const trouble: LinkImpairment = {
      cut: fault.kind === 'cut' || fault.kind === 'isolate',
      delayInUs: fault.kind === 'delay' ? fault.delayInUs : 0,
      lossShare: fault.kind === 'loss' ? fault.share : 0,
    };
    for (const [from, to] of waysOf(fault)) {
      const own = links.get(from) ?? new Map<PartId, LinkImpairment>();
      own.set(to, both(own.get(to), trouble));
      links.set(from, own);
    }
  }
  return links;
}

const both = (one: LinkImpairment | undefined, other: LinkImpairment): LinkImpairment =>
  one === undefined
    ? other
    : {
        cut: one.cut || other.cut,
        delayInUs: one.delayInUs + other.delayInUs,
        lossShare: Math.max(one.lossShare, other.lossShare),
      };

/** Programs call the kernel of their own machine on these: that is no network, and who cuts a kernel off from everyone means its packets. */
const isCall = (wire: Wire): boolean => wire === 'syscall' || wire === 'netlink';
const isKernel = ({ kind }: Part): boolean => kind === 'node-kernel';

/** What is wrong with the way of a message; undefined when it is whole. */
export function impairmentOn(
  links: LinkImpairments,
  from: Part,
  to: Part,
  wire: Wire,
): LinkImpairment | undefined {
  const [own, others] = [links.get(from.id), links.get(ANYONE)];
  if (own === undefined && others === undefined) return undefined;
  const calls = isCall(wire);
  let found = own?.get(to.id);
  const sent = calls && isKernel(from) ? undefined : own?.get(ANYONE);
  if (sent !== undefined) found = both(found, sent);
  const heard = calls && isKernel(to) ? undefined : others?.get(to.id);
  return heard === undefined ? found : both(found, heard);
}

/** Whether a fault lies on the way of messages from one part to another, a machine without power at one of its ends included. */
export function affectsLink(fault: Fault, from: Part, to: Part, wire: Wire): boolean {
  if (fault.kind === 'power-off') return from.machine === fault.machine || to.machine === fault.machine;
  return waysOf(fault).some(([sender, receiver]) => {
    if (sender !== from.id && sender !== ANYONE) return false;
    if (receiver !== to.id && receiver !== ANYONE) return false;
    const isPair = sender !== ANYONE && receiver !== ANYONE;
    return isPair || !isCall(wire) || !isKernel(sender === ANYONE ? to : from);
  });
}

/** The state with exactly these faults active. */
export function withActiveFaults(
  state: FaultState,
  active: readonly ActiveFault[],
  sendsPackets: (part: PartId) => boolean,
): FaultState {
  const isOnNetwork = (part: PartId) => part === ANYONE || sendsPackets(part);
  const losesPackets = active.some(
    ({ fault }) =>
      fault.kind === 'power-off' ||
      (fault.kind !== 'delay' && waysOf(fault).some(([from, to]) => isOnNetwork(from) && isOnNetwork(to))),
  );
  return { ...state, active, links: impairmentsOf(active), losesPackets };
}

/** The state with one more message counted as lost to the faults on its way. */
export function countLost(state: FaultState, from: Part, to: Part, wire: Wire): FaultState {
  const active = state.active.map((known) =>
    affectsLink(known.fault, from, to, wire) ? { ...known, lost: known.lost + 1 } : known,
  );
  return { ...state, active };
}

/** The faults that are still on when a part has left the world: what was wrong with it, and with the way to it, is no more. */
export function withoutPart(active: readonly ActiveFault[], id: PartId): readonly ActiveFault[] {
  const isAbout = (fault: Fault) => {
    const ends = endsOfFault(fault);
    return ('part' in fault && fault.part === id) || ends?.a === id || ends?.b === id;
  };
  return active.some(({ fault }) => isAbout(fault)) ? active.filter(({ fault }) => !isAbout(fault)) : active;
}
