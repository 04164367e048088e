import { useMediaQuery } from '../../kit/use-media-query.ts';

const QUERY = '(max-width: 899px)';

/** Whether there is no room for the chosen lesson beside the others. */
export const useIsNarrow = (): boolean => useMediaQuery(QUERY);
