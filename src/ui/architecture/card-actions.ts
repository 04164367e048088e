/** What can be done with a card, and what is wrong with it. */
import type { Deployment } from '../../kube/types/workload.ts';
import { type Fault, faultTargetOf } from '../../protocol/fault.ts';
import {
  machineFaultOn,
  type MachineFault,
  type PartFault,
  partFaultOn,
} from '../cluster-model/components/part-fault.ts';
import { withArchitecture, withView } from '../session/canvas.ts';
import { setArchitecture, setInside } from '../session/change-canvas.ts';
import { openPanel } from '../session/open-terminal.ts';
import type { Session } from '../session/session.ts';
import { cardOfPart } from '../trace/hop-search.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { type ComponentKind, isPodKind } from './model/components.ts';
import { type Card, findCard, inventoryAt, isLeader } from './model/inventory.ts';
import { SAMPLE_APP_KEY } from './sample-app.ts';

export function selectionOf({ id, kind }: Card): {
  readonly kind: 'pod' | 'object' | 'part';
  readonly id: string;
} {
  return { kind: isPodKind(kind) ? 'pod' : kind === 'node' ? 'object' : 'part', id };
}

/** The simulated parts behind a card: none for Kibana, several for a Pod with several containers. */
function partsOf(trace: TraceWindow, us: number, { id, kind }: Card): readonly string[] {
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
function allPartsOf(session: Session, card: Card): readonly string[] {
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

/** How many Pods the sample app gets after these stop, so that something needs them. On a node, one must land there. */
const ADDED_REPLICAS: Partial<Readonly<Record<ComponentKind, number>>> = {
  'load-balancer': 2,
  apiserver: 2,
  etcd: 2,
  'controller-manager': 2,
  scheduler: 2,
  kubelet: 3,
  runtime: 3,
};

/** In the user's own cluster, it runs no command. */
export async function stop(session: Session, card: Card): Promise<void> {
  const { trace, playhead, state } = session;
  const app = trace.objectAt(SAMPLE_APP_KEY, playhead.us)?.object as Deployment | undefined;
  const isSample = state.place.kind === 'architecture' && state.place.cluster === 'sample';
  const added = ADDED_REPLICAS[card.kind];
  const faults = stopFaultsOf(session, card);
  session.select(null);
  if (state.place.kind !== 'lesson') setArchitecture(session, { layer: 'overview' });
  await session.act({ kind: 'faults', begin: faults, heal: [] });
  if (!isSample || app === undefined || added === undefined) return;
  const line = `kubectl scale deployment web --replicas=${(app.spec.replicas ?? 0) + added}`;
  await session.act({ kind: 'kubectl', session: 't1', line });
}

export const startAll = (session: Session): Promise<void> => session.act({ kind: 'heal-all' });

/** Whether Stop it causes faults like this one on a component. */
export const isStop = (fault: Fault): boolean =>
  fault.kind === 'stop' || (fault.kind === 'pause' && cardOfPart(fault.part) !== fault.part);

/** The card of the latest stopped part: the whole component if all its replicas are stopped. */
export function lastStoppedCard(session: Session): Card | undefined {
  const fault = session.trace.faultsAt(session.playhead.us).at(-1)?.fault;
  if (fault === undefined || !(isStop(fault) || fault.kind === 'power-off')) return undefined;
  const id = 'part' in fault ? cardOfPart(fault.part) : `nodes/${faultTargetOf(fault)}`;
  const cards = cardsOf(session, [id]);
  const card = findCard(cards, id);
  const whole = cards.find(({ kind }) => card?.isReplica && kind === card.kind) ?? card;
  return whole && stopFaultsOf(session, whole).length === 0 ? whole : card && { ...card, isReplica: true };
}

/** Cards whose inside is a panel. */
const PANELS: Partial<Readonly<Record<ComponentKind, string>>> = { kibana: 'logs', 'more-nodes': 'nodes' };

/** Returns the function that opens the card's inside view, if it has one. */
export function lookInside(session: Session, card: Card): (() => void) | undefined {
  const { trace, playhead, state } = session;
  const panel = PANELS[card.kind];
  if (panel !== undefined) return () => openPanel(session, panel);
  if (card.kind === 'karmada')
    return () => {
      if (state.clusters.length > 0) session.lookFromAfar();
      const canvas =
        state.clusters.length > 0
          ? withView(state.canvas, 'cluster')
          : withArchitecture(state.canvas, { layer: 'federation', stop: 1 });
      session.set({ canvas, selection: null });
    };
  const parts = [...partsOf(trace, playhead.us, card), ...allPartsOf(session, card)];
  const part =
    card.kind === 'etcd' && !card.isReplica
      ? (parts.find((id) => isLeader(trace, playhead.us, id)) ?? parts[0])
      : parts[0];
  return part === undefined ? undefined : () => setInside(session, { part, view: '', about: '' });
}

/** Lesson IDs, the best introduction first. */
export const LESSONS: Partial<Readonly<Record<ComponentKind, readonly string[]>>> = {
  kubectl: ['first-pod', 'power-on'],
  'load-balancer': ['many-api-servers'],
  apiserver: ['between-you-and-etcd', 'how-everyone-knows', 'api-server-dies'],
  etcd: ['when-a-write-is-safe', 'etcd-loses-members', 'a-draw-in-etcd'],
  scheduler: ['how-the-scheduler-chooses', 'fits-nowhere', 'more-important'],
  'controller-manager': ['it-comes-back', 'why-three-objects', 'rolling-update'],
  node: ['node-unplugged', 'drain-and-budget'],
  kubelet: ['two-probes', 'restart-or-replace', 'static-pods'],
  runtime: ['what-a-container-is', 'is-docker-gone', 'image-pull-back-off'],
  'kube-proxy': ['kube-proxy-stopped', 'readiness-takes-a-pod-out'],
  kernel: ['ping-a-service', 'one-long-connection', 'default-denied'],
  users: ['api-server-dies', 'node-unplugged'],
  'cloud-load-balancer': ['service-types'],
  app: ['first-pod', 'it-comes-back'],
  ingress: ['an-ingress-and-nobody', 'canary', 'gateway-api'],
  coredns: ['name-of-another-namespace', 'an-outside-name'],
  dashboard: ['just-a-client'],
  'metrics-server': ['more-people-more-pods'],
  prometheus: ['who-wakes-you', 'monitor-without-targets'],
  'prometheus-operator': ['monitor-without-targets'],
  alertmanager: ['who-wakes-you'],
  filebeat: ['where-logs-live', 'one-on-every-node'],
  logstash: ['where-logs-live'],
  elasticsearch: ['where-logs-live'],
  kibana: ['where-logs-live'],
  karmada: ['one-deployment-three-clusters'],
};
