import type { ViewState } from '../../../protocol/view-state.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { isHighlighted } from '../../session/highlight.ts';
import { useAtPlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import { partFaultOn, type PartFault } from '../view/part-fault.ts';
import { captionFocusAt } from '../view/caption-focus.ts';

/** Of several replicas, the one that a card shows: who works or leads, else the first that runs. */
export function useShownPart(parts: readonly PartId[]): PartId {
  return useAtPlayhead(
    (trace, us) =>
      parts.find((part) => isBusy(trace.viewStateAt(part, us))) ??
      parts.find((part) => trace.viewStateAt(part, us)?.status !== 'stopped') ??
      parts[0] ??
      '',
  );
}

function isBusy(viewState: ViewState | undefined): boolean {
  if (viewState?.status === 'stopped') return false;
  const detail = viewState?.detail;
  if (detail?.kind === 'kube-scheduler' || detail?.kind === 'kube-controller-manager') return detail.leader;
  return detail?.kind === 'kube-apiserver' && detail.requests.length > 0;
}

export function useIsSelected(parts: readonly PartId[]): boolean {
  return useSessionState((state) => state.selection?.kind === 'part' && parts.includes(state.selection.id));
}

export function useIsHighlighted(keys: readonly string[]): boolean {
  return useSessionState((state) => keys.some((key) => isHighlighted(state, key)));
}

/** True while the caption speaks of one of these: part ids, object keys, `a~b`. */
export function useIsCaptionFocus(keys: readonly string[]): boolean {
  const session = useSession();
  return useAtPlayhead((_, us) => keys.includes(captionFocusAt(session, us)));
}

const ofThese = (keys: readonly string[], key: string): string => (keys.includes(key) ? key : '');

/** That of these which the caption speaks of; empty if none. */
export function useCaptionFocus(keys: readonly string[]): string {
  const session = useSession();
  return useAtPlayhead((_, us) => ofThese(keys, captionFocusAt(session, us)));
}

export function usePartFault(part: PartId): PartFault | null {
  return useAtPlayhead((trace, us) => partFaultOn(trace, us, part));
}
