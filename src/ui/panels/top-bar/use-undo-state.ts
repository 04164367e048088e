import { useSessionState } from '../../session/hooks.ts';
import { containsMove } from '../../storage/card-arrangement.ts';

/** Whether there is an action or a moved card to undo, and to redo. */
export function useUndoState(): { readonly canUndo: boolean; readonly canRedo: boolean } {
  const branch = useSessionState((state) => state.branches.find((entry) => entry.id === state.branch));
  const hasMove = useSessionState((state) => containsMove(state.arrangement.done));
  const hasUndoneMove = useSessionState((state) => containsMove(state.arrangement.undone));
  return { canUndo: hasMove || branch?.canUndo === true, canRedo: hasUndoneMove || branch?.canRedo === true };
}
