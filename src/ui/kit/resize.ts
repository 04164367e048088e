import { type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react';

/** Calls `onResize` after the first layout and whenever an element changes size. Returns the cleanup. */
export function observeResize(
  elements: readonly (Element | null)[],
  onResize: (entry: ResizeObserverEntry) => void,
): () => void {
  const observer = new ResizeObserver(([entry]) => entry && onResize(entry));
  for (const element of elements) if (element !== null) observer.observe(element);
  return () => observer.disconnect();
}

/**
 * Tracks the content box of the element that gets `ref`. `measure` picks what the component needs, so that it
 * renders again only when that changes; define it outside the component. With `isImmediate`, an element without
 * padding is also measured before the first paint.
 */
export function useSize<E extends HTMLElement, Size>(
  initial: Size,
  measure: (box: DOMRectReadOnly) => Size,
  isImmediate = false,
): { readonly ref: RefObject<E | null>; readonly size: Size } {
  const ref = useRef<E>(null);
  const [size, setSize] = useState(initial);
  useEffect(() => observeResize([ref.current], (entry) => setSize(measure(entry.contentRect))), [measure]);
  useLayoutEffect(() => {
    if (isImmediate && ref.current) setSize(measure(ref.current.getBoundingClientRect()));
  }, [isImmediate, measure]);
  return { ref, size };
}

const wholeWidth = (box: DOMRectReadOnly): number => Math.floor(box.width);

/** The element's width in whole pixels; `initial` until it has been measured. */
export function useWidth<E extends HTMLElement>(
  initial: number,
): { readonly ref: RefObject<E | null>; readonly width: number } {
  const { ref, size } = useSize<E, number>(initial, wholeWidth);
  return { ref, width: size };
}
