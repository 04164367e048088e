import { isHighlighted } from '../../session/highlight.ts';
import { useAtPlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import { captionFocusAt } from '../../cluster-model/steps/caption-focus.ts';

export function useIsHighlighted(keys: readonly string[]): boolean {
  return useSessionState((state) => keys.some((key) => isHighlighted(state, key)));
}

/** True while the caption speaks of one of these: part ids, object keys, `a~b`. */
export function useIsCaptionFocus(keys: readonly string[]): boolean {
  const session = useSession();
  return useAtPlayhead((_, us) => keys.includes(captionFocusAt(session, us)));
}
