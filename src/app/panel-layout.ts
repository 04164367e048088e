/** Sizes of the panels, which are beside or below the canvas. */
import type { BottomTab } from '../ui/session/state.ts';

/** Below this window width the panels are a sheet. */
export const NARROW_BELOW_IN_PX = 1200;
export const PANEL_SIZE_MIN_IN_PX = { height: 96, width: 360 } as const;
/** 80 columns, the padding and the scrollbar. */
const EIGHTY_COLUMNS_IN_PX = 616;
/** A command, a table header and ten rows. */
const TEN_ROWS_IN_PX = 324;
/** The Architecture view at its smallest, with the bars above and below it. */
const ARCHITECTURE_HEIGHT_MIN_IN_PX = 584;

/** The width of the panels beside the canvas, until the user resizes them. */
export const defaultPanelWidth = (windowWidthInPx: number): number =>
  Math.max(EIGHTY_COLUMNS_IN_PX, Math.round(windowWidthInPx * 0.42));

export interface PanelContext {
  readonly hasStoryLayout: boolean;
  readonly tab: BottomTab;
  readonly isDrawer: boolean;
  readonly hasTransport: boolean;
  readonly isNarrow: boolean;
  readonly isArchitecture: boolean;
}

/** These are useful with a few rows. An editor or a chart is not. */
const LIST_TABS: ReadonlySet<BottomTab> = new Set(['terminal', 'terminal-2', 'events', 'resources']);

/** The height of the panels until the user resizes them. It leaves the map enough height to be legible. */
export function defaultPanelHeight(windowHeightInPx: number, context: PanelContext): number {
  const { hasStoryLayout, tab, isDrawer, hasTransport, isNarrow } = context;
  const share = (fraction: number) => Math.round(windowHeightInPx * fraction);
  if (isNarrow) return share(!hasStoryLayout || isDrawer ? 0.22 : 0.17);
  // A comparison in Learn has the transport too.
  const at720 = hasStoryLayout && hasTransport ? 112 : 156;
  const list = Math.round(at720 + Math.max(0, windowHeightInPx - 720) * 0.48);
  const limit = context.isArchitecture
    ? Math.max(PANEL_SIZE_MIN_IN_PX.height, windowHeightInPx - ARCHITECTURE_HEIGHT_MIN_IN_PX)
    : Infinity;
  return Math.min(TEN_ROWS_IN_PX, limit, LIST_TABS.has(tab) ? list : Math.max(list, share(0.33)));
}
