/** Opens what a picture cites in the Evidence panel, and closes it again. */
import type { Evidence } from '../../protocol/evidence.ts';
import { motionSecondsOf, storyStepAt } from '../narration/story-step.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { objectSelection } from './inspection.ts';
import type { Session } from './session.ts';
import type { Citation, Selection, SessionState } from './state.ts';

/** Evidence selects its object or its first event, so that the other views point at it too. */
export function selectionFor(trace: TraceWindow, cited: Citation): Selection {
  const { evidence } = cited;
  if (evidence.kind === 'object' || evidence.kind === 'absent')
    return { ...objectSelection(evidence.key), cited };
  if (evidence.kind !== 'observed') return { kind: 'evidence', id: `evidence:${evidence.kind}`, cited };
  const [id] = evidence.events;
  return { kind: trace.hopById(id) === undefined ? 'event' : 'hop', id: String(id), cited };
}

/** The selection from which the panel's links have led to this one. */
export const originOf = (selection: Selection): Selection =>
  selection.from === undefined ? selection : originOf(selection.from);

/** The citation of the shape that was clicked, also after links in the panel have been followed. */
export const clickedCitationOf = (selection: Selection | null): Citation | undefined =>
  selection === null ? undefined : originOf(selection).cited;

/** Holds a story at the picture that was clicked, and cites it. Live keeps running. */
export function citeShape(
  session: Session,
  evidence: Evidence,
  shape: Pick<Citation, 'shape' | 'label'>,
): Citation {
  const { playhead, state } = session;
  const step = playhead.isLive ? undefined : storyStepAt(session.storySteps, playhead.us);
  const isOfStep = state.replay !== null || step?.kind === 'motion' || step?.kind === 'lesson';
  if (step !== undefined) {
    playhead.finishMotion();
    playhead.pause();
    if (motionSecondsOf(step) !== undefined && playhead.us < step.standUs) playhead.seek(step.standUs);
  }
  session.set({ inspectorTab: null, isTerminalAside: true });
  return { evidence, atUs: Math.floor(playhead.us), isOfStep, ...shape };
}

export function openEvidence(
  session: Session,
  evidence: Evidence,
  shape: Pick<Citation, 'shape' | 'label'>,
): void {
  session.set({ menu: null });
  session.select(selectionFor(session.trace, citeShape(session, evidence, shape)));
}

/** Whether Escape closes the panel before it leaves a replay or a view. */
export function isPanelInFront({ state: { selection, replay, menu } }: Session): boolean {
  if (selection === null || selection.id === menu) return false;
  return replay !== null || clickedCitationOf(selection) !== undefined;
}

/** The selection, unless it is evidence that nothing can happen to. */
export const faultTargetOf = ({ selection }: SessionState): Selection | null =>
  selection?.kind === 'evidence' ? null : selection;
