import { useMediaQuery } from './use-media-query.ts';

/** The style sheets use the same query. */
const QUERY = '(pointer: coarse)';

export const isTouchScreen = (): boolean => globalThis.matchMedia?.(QUERY).matches === true;

/** Whether the main pointer is a finger. */
export const useIsTouch = (): boolean => useMediaQuery(QUERY);
