/** Hooks for the window size and the state that decide the layout. */
import { useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { type ScreenScale, screenScaleOf } from '../ui/kit/screen-scale.ts';
import { useIsPhone } from '../ui/kit/use-is-phone.ts';
import { isInspecting } from '../ui/session/close-card.ts';
import { useSessionState } from '../ui/session/hooks.ts';
import { type PageLayout, pageLayoutOf } from './page-layout.ts';
import { NARROW_BELOW_IN_PX } from './panel-layout.ts';

function onResize(listen: () => void): () => void {
  window.addEventListener('resize', listen);
  return () => window.removeEventListener('resize', listen);
}

export const useIsNarrow = (): boolean =>
  useSyncExternalStore(onResize, () => window.innerWidth < NARROW_BELOW_IN_PX);

export const useWindowWidth = (): number => useSyncExternalStore(onResize, () => window.innerWidth);

const useInnerHeight = (): number => useSyncExternalStore(onResize, () => window.innerHeight);

/** A lower window scrolls, so its panels need not shrink any further. */
const HEIGHT_MIN_IN_PX = 600;

export const useWindowHeight = (): number => Math.max(HEIGHT_MIN_IN_PX, useInnerHeight());

export function useWindowScale(): ScreenScale {
  const width = useWindowWidth();
  const height = useInnerHeight();
  return useMemo(() => screenScaleOf(width, height), [width, height]);
}

export function usePageLayout(): PageLayout {
  const input = { isNarrow: useIsNarrow(), isPhone: useIsPhone(), hasSelection: useHasSelection() };
  return useSessionState(useShallow((state) => pageLayoutOf(state, input)));
}

/** For a card, the Evidence panel opens after this delay, so that the picture does not move during a double click. */
const DOUBLE_CLICK_IN_MS = 300;

export function useHasSelection(): boolean {
  const selected = useSessionState(isInspecting);
  const isCard = useSessionState(
    ({ selection }) => !['hop', 'event', 'evidence'].includes(selection?.kind ?? ''),
  );
  const [settled, setSettled] = useState(selected);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(selected), selected && isCard ? DOUBLE_CLICK_IN_MS : 0);
    return () => clearTimeout(timer);
  }, [selected, isCard]);
  return selected && (settled || !isCard);
}
