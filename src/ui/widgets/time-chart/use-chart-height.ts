import { type RefObject, useEffect, useRef, useState } from 'react';
import { observeResize } from '../../kit/resize.ts';

const TOOLBAR_IN_PX = 44;
const MIN_IN_PX = 86;
const MAX_IN_PX = 190;

/** The height at which a chart fits below the toolbar of the panel that gets `ref`, without scrolling. */
export function useChartHeight(): {
  readonly ref: RefObject<HTMLElement | null>;
  readonly heightInPx: number;
} {
  const ref = useRef<HTMLElement>(null);
  const [heightInPx, setHeight] = useState(150);
  useEffect(
    () =>
      observeResize([ref.current?.parentElement ?? null], ({ target }) =>
        setHeight(Math.min(MAX_IN_PX, Math.max(MIN_IN_PX, target.clientHeight - TOOLBAR_IN_PX))),
      ),
    [],
  );
  return { ref, heightInPx };
}
