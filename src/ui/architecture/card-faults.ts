/** What is wrong with a card, and the faults that stop it. */
import { type Fault, faultTargetOf } from '../../protocol/fault.ts';
import {
  machineFaultOn,
  type MachineFault,
  type PartFault,
  partFaultOn,
} from '../cluster-model/components/part-fault.ts';
import type { Session } from '../session/session.ts';
import { cardOfPart } from '../trace/hop-search.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { type ComponentKind, isPodKind } from './model/components.ts';
import { type Card, findCard, inventoryAt, selectionOf } from './model/inventory.ts';

/** The simulated parts behind a card: none for Kibana, several for a Pod with several containers. */
export function partsOf(trace: TraceWindow, us: number, { id, kind }: Card): readonly string[] {
  if (isPodKind(kind)) return trace.dynamicComponents.inPod(id, us);
  return trace.viewStateAt(id, us) === undefined ? [] : [id];
}

export const canBreak = ({ trace, playhead }: Session, card: Card): boolean =>
  selectionOf(card).kind !== 'part' || partsOf(trace, playhead.us, card).length > 0;

export function faultOn(trace: TraceWindow, us: number, card: Card): PartFault | MachineFault | null {
  const isOff = trace
    .faultsAt(us)
    .some(({ fault }) => fault.kind === 'power-off' && fault.machine === card.node);
  if (isOff) return 'power-off';
  if (card.kind === 'node') return machineFaultOn(trace, us, card.name);
  const [part] = partsOf(trace, us, card);
  if (part === undefined) return null;
  return partFaultOn(trace, us, part) ?? (trace.viewStateAt(part, us)?.status === 'stopped' ? 'stop' : null);
}

const cardsOf = ({ state, trace, playhead }: Session, pinned: readonly string[]): readonly Card[] =>
  inventoryAt({ ...state, trace }, playhead.us, pinned).cards;

/** The parts that must all stop for a card to be down: its replicas, its standbys, or an add-on's Pods. */
export function allPartsOf(session: Session, card: Card): readonly string[] {
  const { trace, playhead } = session;
  const { id, kind, aliases } = card;
  if (kind === 'runtime') return [id];
  const cards = isPodKind(kind) ? cardsOf(session, []).filter((one) => one.kind === kind) : [card];
  const parts = [
    ...cards.flatMap((one) => partsOf(trace, playhead.us, one)),
    ...(isPodKind(kind) ? [] : aliases),
  ];
  return [...new Set(parts)].filter((part) => trace.viewStateAt(part, playhead.us) !== undefined);
}

/** Clients, and what is not part of the simulation, cannot be stopped. An app's Pod is deleted instead. */
const UNSTOPPABLE: ReadonlySet<ComponentKind> = new Set(['kubectl', 'users', 'app', 'cloud-load-balancer']);

/**
 * What Stop it does. It is empty for a card that is already down. An add-on's process is paused, because the kubelet
 * would restart a stopped one at once.
 */
export function stopFaultsOf(session: Session, card: Card): readonly Fault[] {
  const { trace, playhead } = session;
  if (UNSTOPPABLE.has(card.kind)) return [];
  if (card.kind === 'node' || card.kind === 'kernel')
    return faultOn(trace, playhead.us, card) === 'power-off'
      ? []
      : [{ kind: 'power-off', machine: card.node }];
  return allPartsOf(session, card)
    .filter((part) => partFaultOn(trace, playhead.us, part) === null)
    .map((part) => ({ kind: isPodKind(card.kind) ? 'pause' : 'stop', part }));
}

/** Whether Stop it causes faults like this one on a component. */
export const isStop = (fault: Fault): boolean =>
  fault.kind === 'stop' || (fault.kind === 'pause' && cardOfPart(fault.part) !== fault.part);

/** A slow part has a fault, but it still works. */
function isDown(session: Session, card: Card): boolean {
  const { trace, playhead } = session;
  const isSlow = (part: string) => partFaultOn(trace, playhead.us, part) === 'slow';
  return stopFaultsOf(session, card).length === 0 && !allPartsOf(session, card).some(isSlow);
}

/** The card of the latest stopped part: the whole component if all its replicas are stopped. */
export function lastStoppedCard(session: Session): Card | undefined {
  const fault = session.trace.faultsAt(session.playhead.us).at(-1)?.fault;
  if (fault === undefined || !(isStop(fault) || fault.kind === 'power-off')) return undefined;
  const id = 'part' in fault ? cardOfPart(fault.part) : `nodes/${faultTargetOf(fault)}`;
  const cards = cardsOf(session, [id]);
  const card = findCard(cards, id);
  const whole = cards.find(({ kind }) => card?.isReplica && kind === card.kind) ?? card;
  if (whole && isDown(session, whole)) return whole;
  // The card may have the name of a component that still works.
  return card && { ...card, id, name: card.pod?.name ?? id, isReplica: true };
}
