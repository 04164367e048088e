/** What can be done with a card, and what is wrong with it. */
import {
  machineFaultOn,
  type MachineFault,
  type PartFault,
  partFaultOn,
} from '../cluster-model/components/part-fault.ts';
import { withView } from '../session/canvas.ts';
import { setInside } from '../session/change-canvas.ts';
import { openPanel } from '../session/open-terminal.ts';
import type { Session } from '../session/session.ts';
import type { Selection } from '../session/state.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { type ComponentKind, isPodKind } from './model/components.ts';
import type { Card } from './model/inventory.ts';

export function selectionOf({ id, kind }: Card): Selection {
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
    .some(({ fault }) => fault.kind === 'power-off' && `nodes/${fault.machine}` === card.node);
  if (isOff) return 'power-off';
  if (card.kind === 'node') return machineFaultOn(trace, us, card.name);
  const [part] = partsOf(trace, us, card);
  if (part === undefined) return null;
  return partFaultOn(trace, us, part) ?? (trace.viewStateAt(part, us)?.status === 'stopped' ? 'stop' : null);
}

/** Cards whose inside is a panel. */
const PANELS: Partial<Readonly<Record<ComponentKind, string>>> = {
  kibana: 'logs',
  browser: 'dashboard',
  unscheduled: 'pods',
  'more-nodes': 'nodes',
};

/** Returns the function that opens the card's inside view, if it has one. */
export function lookInside(session: Session, card: Card): (() => void) | undefined {
  const panel = PANELS[card.kind];
  if (panel !== undefined) return () => openPanel(session, panel);
  if (card.isAbsent) return undefined;
  if (card.kind === 'member') return () => session.lookInto(card.name);
  if (card.kind === 'karmada')
    return () => {
      session.lookFromAfar();
      session.set({ canvas: withView(session.state.canvas, 'cluster'), selection: null });
    };
  const [part] =
    card.kind === 'node' ? [`kubelet/${card.name}`] : partsOf(session.trace, session.playhead.us, card);
  return part === undefined ? undefined : () => setInside(session, { part, view: '', about: '' });
}

/** Lesson IDs, the best introduction first. */
export const LESSONS: Partial<Readonly<Record<ComponentKind, readonly string[]>>> = {
  kubectl: ['first-pod', 'power-on'],
  'load-balancer': ['many-api-servers'],
  apiserver: ['between-you-and-etcd', 'how-everyone-knows', 'api-server-dies'],
  etcd: ['when-a-write-is-safe', 'etcd-loses-members', 'a-draw-in-etcd'],
  scheduler: ['how-the-scheduler-chooses', 'fits-nowhere', 'more-important'],
  unscheduled: ['fits-nowhere'],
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
  browser: ['just-a-client'],
  'metrics-server': ['more-people-more-pods'],
  prometheus: ['who-wakes-you', 'monitor-without-targets'],
  'prometheus-operator': ['monitor-without-targets'],
  alertmanager: ['who-wakes-you'],
  filebeat: ['where-logs-live', 'one-on-every-node'],
  logstash: ['where-logs-live'],
  elasticsearch: ['where-logs-live'],
  kibana: ['where-logs-live'],
  karmada: ['one-deployment-three-clusters'],
  member: ['one-deployment-three-clusters'],
};
