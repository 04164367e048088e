import type { PageCommandId } from '../../ui/panels/commands/commands.ts';
import { permits } from '../../ui/session/permissions.ts';
import type { SessionState } from '../../ui/session/state.ts';

const setOf = (...ids: readonly PageCommandId[]): ReadonlySet<string> => new Set(ids);

const TABS_AND_HELP = ['terminal', 'manifest', 'shortcuts'] as const;

/** A lab has keys for its map and timeline, and in exam mode only those for its tabs. */
const IN_EXAM = setOf(...TABS_AND_HELP);
const IN_LAB = setOf(
  ...TABS_AND_HELP,
  'undo',
  'redo',
  'play',
  'hop-forward',
  'hop-back',
  'request-forward',
  'request-back',
  'bookmark-forward',
  'bookmark-back',
  'home',
  'end',
  'slower',
  'faster',
  'view',
  'follow',
  'zoom-in',
  'zoom-out',
  'fit',
  'filter',
  'up',
);

export function isKeyAvailable(id: string, state: SessionState): boolean {
  // The list of labs and the teacher's pages have no cluster.
  if (state.place.kind === 'labs') return id === 'shortcuts';
  return permits(state, 'allKeys') || (permits(state, 'map') ? IN_LAB : IN_EXAM).has(id);
}
