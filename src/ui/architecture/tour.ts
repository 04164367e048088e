/** The guided tour, which introduces one component at a time. */
import { ARCHITECTURE_LAYERS } from '../../protocol/step-view.ts';
import { isArchitectureAlone, layerOf, tourOf, withArchitecture } from '../session/canvas.ts';
import { setArchitecture } from '../session/change-canvas.ts';
import type { Session } from '../session/session.ts';

/** Each step's subjects show where its component is, before it opens. */
export const TOUR = [
  { id: 'apiserver', subjects: ['kube-apiserver'] },
  { id: 'kubectl', subjects: ['kubectl'] },
  { id: 'etcd', subjects: ['etcd'] },
  { id: 'controller-manager', subjects: ['controller-manager'] },
  { id: 'scheduler', subjects: ['scheduler'] },
  { id: 'kubelet', subjects: ['kubelet'] },
  { id: 'runtime', subjects: ['runtime'] },
  { id: 'kube-proxy', subjects: ['kube-proxy', 'kernel'] },
  { id: 'dashboard', subjects: ['dashboard', 'browser'] },
  { id: 'coredns', subjects: ['coredns'] },
  { id: 'ingress', subjects: ['ingress', 'users'] },
  { id: 'metrics-server', subjects: ['metrics-server'] },
  { id: 'prometheus', subjects: ['prometheus', 'alertmanager'] },
  { id: 'filebeat', subjects: ['filebeat'] },
  { id: 'elasticsearch', subjects: ['logstash', 'elasticsearch', 'kibana'] },
  { id: 'karmada', subjects: ['karmada', 'member'] },
  { id: 'all', subjects: [] },
] as const;

export function showTourStep(session: Session, step: number): void {
  session.set({
    canvas: withArchitecture(session.state.canvas, { tour: step, layer: 'control' }),
    selection: null,
  });
}

/** Goes to the next or previous step. Returns false if no tour is on screen. */
export function stepTour(session: Session, direction: 1 | -1): boolean {
  const tour = tourOf(session.state);
  if (tour === null || !isArchitectureAlone(session.state)) return false;
  if (tour + direction < TOUR.length) showTourStep(session, Math.max(0, tour + direction));
  else setArchitecture(session, { tour: null });
  return true;
}

/** For the clicker: the tour's next step or, without a tour, the next layer. Returns false in other views. */
export function stepArchitecture(session: Session, direction: 1 | -1): boolean {
  if (!isArchitectureAlone(session.state)) return false;
  if (stepTour(session, direction)) return true;
  const layer = ARCHITECTURE_LAYERS[ARCHITECTURE_LAYERS.indexOf(layerOf(session.state)) + direction];
  if (layer !== undefined) setArchitecture(session, { layer });
  return true;
}
