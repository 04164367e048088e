/** Hooks for the window size and selection state that decide the panel layout. */
import { useEffect, useState, useSyncExternalStore } from 'react';
import { useSessionState } from '../ui/session/hooks.ts';
import { type PanelPosition, panelPositionFor, type WindowSize } from './panel-layout.ts';

export const currentWindowSize = (): WindowSize => ({
  widthInPx: window.innerWidth,
  heightInPx: window.innerHeight,
});

function onResize(listen: () => void): () => void {
  window.addEventListener('resize', listen);
  return () => window.removeEventListener('resize', listen);
}

/** Where the panels stand on this window; renders again only when that changes. */
export function usePanelPosition(): PanelPosition {
  return useSyncExternalStore(onResize, () => panelPositionFor(currentWindowSize()));
}

/** A second click within this time opens what was clicked: the page must not move under the pointer before it. */
const DOUBLE_CLICK_IN_MS = 300;

/** Something is selected, and stays so. */
export function useHasSelection(): boolean {
  const selected = useSessionState((state) => state.selection !== null);
  const [settled, setSettled] = useState(selected);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(selected), selected ? DOUBLE_CLICK_IN_MS : 0);
    return () => clearTimeout(timer);
  }, [selected]);
  return selected && settled;
}
