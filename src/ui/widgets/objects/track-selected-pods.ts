import { jsonEqual } from '../../../kube/json/value.ts';
import type { Session } from '../../session/session.ts';
import { podsOf } from '../../trace/pods-of.ts';
import { type RelatedObjects, relationsAt } from '../../trace/relations-at.ts';

/** Keeps `state.selectedPods` up to date for one object. Returns a function that stops and clears it. */
export function trackSelectedPods(session: Session, key: string): () => void {
  let known: RelatedObjects | undefined;
  const update = () => {
    const related = relationsAt(session.trace, session.state.playheadUs);
    if (related === known) return;
    known = related;
    const selectedPods = podsOf(key, related.index, related.relations);
    if (!jsonEqual(selectedPods, session.state.selectedPods)) session.set({ selectedPods });
  };
  update();
  const unsubscribe = session.store.subscribe(update);
  return () => {
    unsubscribe();
    session.set({ selectedPods: [] });
  };
}
