/** The empty selection, for which the fault menu offers every target. */
import type { Selection } from './state.ts';

/** Nothing in particular: the menu then offers everything there is. */
export const ANY_TARGET: Selection = { kind: 'part', id: '' };
