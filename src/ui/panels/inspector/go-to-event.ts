import { observed } from '../../../protocol/evidence.ts';
import type { TraceEvent } from '../../../protocol/trace.ts';
import { clickedCitationOf, selectionFor } from '../../session/citation.ts';
import type { Session } from '../../session/session.ts';
import { displayTimeOf } from './cause-chain.ts';

/** Chooses an event and puts the playhead where it can be seen. A story's step stays on screen. */
export function goToEvent(session: Session, event: TraceEvent): void {
  const { replay, selection } = session.state;
  const evidence = observed(event);
  const step = clickedCitationOf(selection);
  if (selection !== null && (replay !== null || step?.isOfStep)) {
    const cited = { evidence, atUs: step?.atUs ?? Math.floor(session.playhead.us), isOfStep: true };
    session.set({ inspectorTab: null });
    return session.select({ ...selectionFor(session.trace, cited), from: selection });
  }
  session.playhead.pause();
  session.playhead.seek(displayTimeOf(event));
  session.select({ kind: event.kind === 'hop' ? 'hop' : 'event', id: String(event.id) });
}
