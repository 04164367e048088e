import { permits } from '../../ui/session/permissions.ts';
import type { SessionState } from '../../ui/session/state.ts';

/** A lab has keys for its map and timeline, and in exam mode only those for its tabs. */
const IN_EXAM = /^(?:terminal|manifest|shortcuts)$/;
const IN_LAB =
  /^(?:terminal|manifest|shortcuts|undo|redo|play|(?:hop|request|bookmark)-.*|home|end|slower|faster|view|follow|zoom-.*|fit|filter|up)$/;

export const isKeyAvailable = (id: string, state: SessionState): boolean =>
  permits(state, 'allKeys') || (permits(state, 'map') ? IN_LAB : IN_EXAM).test(id);
