import { useState } from 'react';
import { clamp } from '../ui/diagram/geometry.ts';
import { PANEL_SIZE_MIN_IN_PX } from './panel-layout.ts';
import { readPanelSize, writePanelSize } from './preferences.ts';
import type { PanelSize } from './resize-handle.tsx';
import { useWindowHeight, useWindowWidth } from './use-page-layout.ts';

const WINDOW_SHARE_MAX = { height: 0.6, width: 0.7 } as const;

/** The size that the user chose, or else the default. With `isSaved`, the choice holds for the next visit. */
export function usePanelSize(axis: PanelSize['axis'], defaultInPx: number, isSaved: boolean): PanelSize {
  const room = { height: useWindowHeight(), width: useWindowWidth() }[axis];
  const [chosen, setChosen] = useState(() =>
    isSaved ? { height: readPanelSize('height'), width: readPanelSize('width') } : {},
  );
  const [min, max] = [PANEL_SIZE_MIN_IN_PX[axis], Math.round(room * WINDOW_SHARE_MAX[axis])];
  const onResize = (wanted: number) => {
    const value = clamp(wanted, min, max);
    setChosen({ ...chosen, [axis]: value });
    if (isSaved) writePanelSize(axis, value);
  };
  return { axis, value: clamp(chosen[axis] ?? defaultInPx, min, max), min, max, onResize };
}
