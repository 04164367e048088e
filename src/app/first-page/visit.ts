/** Decides when the page shows the first Pod's scene instead of the user's own cluster. */
import { DEFAULT_WORLD } from '../../protocol/default-world.ts';
import { hasCanvasMoved } from '../../ui/session/canvas.ts';
import type { SessionState } from '../../ui/session/state.ts';
import { leadsToFirstPage, type Visit } from './first-visit.ts';

/** Opens the first page for anybody, whatever they have saved. */
export const FIRST_PAGE_HASH = '#intro';

/** Whether a visit begins there. Saved work that turns up later ends it. */
export function beginsOnFirstPage(state: SessionState, visit: Visit): boolean {
  const isDefault = state.depth === 1 && state.presenting === null;
  return isDefault && leadsToFirstPage(visit);
}

/** Each of these changes is about the user's own cluster, which must then be shown. */
const OWN_CLUSTER = [
  'hasActed',
  'lesson',
  'mode',
  'isInLabs',
  'depth',
  'selection',
  'drawerOpen',
  'faultMenu',
  'podFilter',
  'presenting',
] as const satisfies readonly (keyof SessionState)[];

const OVERLAYS_OF_MAP: ReadonlySet<SessionState['overlay']> = new Set([
  'lesson-maker',
  'lab-maker',
  'arrange',
] as const);

export function leavesFirstPage(state: SessionState, before: SessionState): boolean {
  const isOtherWorld = state.world !== before.world && state.world !== DEFAULT_WORLD.preset;
  return (
    isOtherWorld ||
    hasCanvasMoved(state, before) ||
    OVERLAYS_OF_MAP.has(state.overlay) ||
    OWN_CLUSTER.some((name) => state[name] !== before[name])
  );
}

export const SAMPLE_APPS_FILE = 'sample-apps.yaml';

/** Whether the current branch began with the first page's cluster. */
export function hasSampleApps({ branches, branch }: SessionState): boolean {
  const first = branches.find(({ id }) => id === branch)?.journal[0]?.action;
  return first?.kind === 'kubectl' && first.files?.[SAMPLE_APPS_FILE] !== undefined;
}
