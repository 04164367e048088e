/** The guided tour, which introduces one component at a time. */
import { FULL_PRESET } from '../../protocol/default-world.ts';
import { ARCHITECTURE_LAYERS } from '../../protocol/step-view.ts';
import { isArchitectureAlone } from '../session/mode.ts';
import type { Session } from '../session/session.ts';
import type { ArchitectureLayer } from '../session/state.ts';
import type { ComponentKind } from './model/components.ts';

interface TourStep {
  readonly id: string;
  readonly layer: ArchitectureLayer;
  readonly adds: readonly ComponentKind[];
  /** The storyline, if it is not the layer's, and the part of it that this step plays. */
  readonly storyline?: 'raft' | 'rules' | 'dashboard' | 'usage';
  readonly plays?: readonly string[];
  /** Gives a component that is otherwise idle something to do. */
  readonly command?: string;
}

export const TOUR: readonly TourStep[] = [
  { id: 'apiserver', layer: 'control', adds: ['apiserver'], plays: [] },
  { id: 'kubectl', layer: 'control', adds: ['kubectl', 'load-balancer'], plays: ['submit'] },
  { id: 'etcd', layer: 'control', adds: ['etcd'], storyline: 'raft' },
  { id: 'controller-manager', layer: 'control', adds: ['controller-manager'], plays: ['notice', 'create'] },
  { id: 'scheduler', layer: 'control', adds: ['scheduler', 'unscheduled'], plays: ['queue', 'bind'] },
  { id: 'kubelet', layer: 'control', adds: ['node', 'kubelet', 'more-nodes'], plays: ['assign'] },
  {
    id: 'runtime',
    layer: 'control',
    adds: ['runtime', 'app', 'more-pods'],
    plays: ['start'],
    command: 'kubectl scale deployment web --replicas=3',
  },
  {
    id: 'kube-proxy',
    layer: 'control',
    adds: ['kube-proxy', 'kernel'],
    storyline: 'rules',
    command: 'kubectl scale deployment web --replicas=2',
  },
  { id: 'dashboard', layer: 'control', adds: ['dashboard', 'browser'], storyline: 'dashboard' },
  { id: 'coredns', layer: 'traffic', adds: ['coredns'], plays: ['lookup', 'call'] },
  {
    id: 'ingress',
    layer: 'traffic',
    adds: ['ingress', 'users', 'cloud-load-balancer'],
    plays: ['enter', 'ingress', 'route'],
  },
  { id: 'metrics-server', layer: 'metrics', adds: ['metrics-server'], storyline: 'usage' },
  { id: 'prometheus', layer: 'metrics', adds: ['prometheus', 'alertmanager', 'prometheus-operator'] },
  { id: 'filebeat', layer: 'logs', adds: ['filebeat'], plays: ['print', 'read'] },
  {
    id: 'elasticsearch',
    layer: 'logs',
    adds: ['logstash', 'elasticsearch', 'kibana'],
    plays: ['ship', 'index', 'search'],
  },
  { id: 'karmada', layer: 'federation', adds: ['karmada', 'member'] },
  { id: 'all', layer: 'control', adds: [] },
];

export const revealedAt = (step: number): ReadonlySet<ComponentKind> =>
  new Set(TOUR.slice(0, step + 1).flatMap(({ adds }) => adds));

export function showTourStep(session: Session, step: number): void {
  const { layer = 'control', command } = TOUR[step] ?? {};
  session.set({ tour: step, layer, selection: null });
  // While paused or rewound, a command would resume playback or start a branch.
  const isLive = session.state.pace === 'live' && session.playhead.playing && !session.playhead.isInPast;
  if (command !== undefined && isLive && session.state.world === FULL_PRESET) void session.kubectl(command);
}

/** Goes to the next or previous step. Returns false if no tour is on screen. */
export function stepTour(session: Session, direction: 1 | -1): boolean {
  const { tour } = session.state;
  if (tour === null || !isArchitectureAlone(session.state)) return false;
  if (tour + direction < TOUR.length) showTourStep(session, Math.max(0, tour + direction));
  else session.set({ tour: null });
  return true;
}

/** For the clicker: the tour's next step or, without a tour, the next layer. Returns false in other views. */
export function stepArchitecture(session: Session, direction: 1 | -1): boolean {
  if (!isArchitectureAlone(session.state)) return false;
  if (stepTour(session, direction)) return true;
  const layer = ARCHITECTURE_LAYERS[ARCHITECTURE_LAYERS.indexOf(session.state.layer) + direction];
  if (layer !== undefined) session.set({ layer });
  return true;
}
