import { useCallback, useState } from 'react';

const FIRST_ROWS = 60;

export interface RowLimit {
  readonly limit: number;
  /** For a marker below the rendered rows. The limit doubles when it scrolls into view. */
  readonly endRef: (element: Element | null) => (() => void) | undefined;
}

/** Renders a long table in portions: laying out hundreds of rows whenever an age changes drops frames. */
export function useRowLimit(selectedIndex: number): RowLimit {
  const [wanted, setWanted] = useState(FIRST_ROWS);
  const limit = selectedIndex < wanted ? wanted : selectedIndex + FIRST_ROWS;
  const endRef = useCallback(
    (element: Element | null) => {
      if (element === null) return undefined;
      const observer = new IntersectionObserver((entries) => {
        if (entries.some(({ isIntersecting }) => isIntersecting)) setWanted(limit * 2);
      });
      observer.observe(element);
      return () => observer.disconnect();
    },
    [limit],
  );
  return { limit, endRef };
}
