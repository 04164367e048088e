import { useSession, useSessionState } from '../../session/hooks.ts';
import { type RelatedObjects, relationsAt } from '../../trace/relations-at.ts';

/** Follows the store's playhead, which moves about ten times a second. */
export function useRelations(): RelatedObjects {
  const { trace } = useSession();
  return useSessionState((state) => relationsAt(trace, state.playheadUs));
}
