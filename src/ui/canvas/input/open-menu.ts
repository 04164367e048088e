/** Which objects and components have actions, and what a click on one opens. */
import { isPodTerminal } from '../../../kube/pods/pod-status.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Evidence } from '../../../protocol/evidence.ts';
import { isArchitectureAlone, isOpenOnCanvas, viewOf, withOverlay } from '../../session/canvas.ts';
import { setInside } from '../../session/change-canvas.ts';
import { citeShape, selectionFor } from '../../session/citation.ts';
import { closeCard } from '../../session/close-card.ts';
import { offersGestures } from '../../session/gesture.ts';
import type { Session } from '../../session/session.ts';
import type { Selection, SessionState } from '../../session/state.ts';

const WITH_ACTIONS =
  /^(?:pods|nodes|replicationcontrollers|(?:deployments|statefulsets|daemonsets|replicasets)\.apps|(?:cron)?jobs\.batch)\//;

export const hasActions = (key: string): boolean => WITH_ACTIONS.test(key);

/** Whether the cluster's picture has its controls. */
export const isHandsOn = (state: SessionState): boolean =>
  offersGestures(state) &&
  state.replay === null &&
  !isOpenOnCanvas(state, 'inside') &&
  state.clusters.length === 0;

/** Clients and kernels are parts too, but no programs of the cluster that could crash or stop. */
const WITHOUT_MENU: ReadonlySet<string> = new Set([
  'kubectl',
  'browser',
  'external-program',
  'clients',
  'node-kernel',
  'dockershim',
]);

const hasComponentMenu = (state: SessionState, part: string): boolean =>
  isHandsOn(state) &&
  !state.pinned &&
  (state.canvas.kind === 'cluster' || state.canvas.kind === 'form') &&
  state.roster.some(({ id, kind }) => id === part && !WITHOUT_MENU.has(kind));

export const isWaiting = (pod: Pod): boolean =>
  !pod.spec.nodeName && !isPodTerminal(pod) && !pod.metadata.deletionTimestamp;

export function openPlacing(session: Session, pod: string): void {
  session.select(null);
  session.set({ canvas: withOverlay(session.state.canvas, { kind: 'pending', pod }), menu: null });
}

export function lookInside(session: Session, part: string): void {
  if (session.state.menu !== null) closeCard(session);
  setInside(session, { part });
}

/** A target's evidence, and its item's id. */
export interface CitedTarget {
  readonly evidence: Evidence;
  readonly shape: string;
}

/** Selects a shape. Its actions open beside it, in place of the Evidence panel. */
export function selectOnScene(session: Session, selection: Selection, target?: CitedTarget): void {
  const { state, trace, playhead } = session;
  if (selection.kind === 'part' && hasComponentMenu(state, selection.id)) {
    session.set({ menu: selection.id });
    return session.select(selection);
  }
  const object =
    isHandsOn(state) && viewOf(state) !== 'architecture' && !state.pinned && hasActions(selection.id)
      ? trace.objectAt(selection.id, playhead.us)?.object
      : undefined;
  if (object && selection.kind === 'pod' && isWaiting(object as Pod))
    return openPlacing(session, selection.id);
  session.set({ menu: object ? selection.id : null });
  // The map describes a card in place.
  if (target === undefined || isArchitectureAlone(state)) return session.select(selection);
  const cited = citeShape(session, target.evidence, { shape: target.shape });
  const own = selectionFor(trace, cited);
  // A menu belongs to the target's object, whatever else its shape cites.
  session.select(object && own.id !== selection.id ? selection : own);
}
