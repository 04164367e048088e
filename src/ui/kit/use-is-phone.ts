import { useMediaQuery } from './use-media-query.ts';

/** The style sheets use the same width. */
const QUERY = '(max-width: 599px)';

/** Whether the window is as narrow as a phone held upright. */
export const useIsPhone = (): boolean => useMediaQuery(QUERY);
