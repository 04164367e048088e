/** Sizes of the panels below the canvas. */
import type { BottomTab } from '../ui/session/state.ts';

/** Below this window width the panels are a sheet, and the inspector is its first tab. */
export const NARROW_BELOW_IN_PX = 1200;
export const PANEL_HEIGHT_MIN_IN_PX = 96;
/** A command, a table header and ten rows. */
const TEN_ROWS_IN_PX = 324;
/** 100 columns of 7.2 px, the padding, the scrollbar and the buttons at the side. */
export const TERMINAL_WIDTH_MIN_IN_PX = 800;
/** The Architecture view at its smallest, with the bars above and below it. */
const ARCHITECTURE_HEIGHT_MIN_IN_PX = 584;
const SECOND_PANE_WIDTH_MIN_IN_PX = 460;

/** Whether a second pane leaves the terminal 100 columns. */
export const canSplit = (widthInPx: number): boolean =>
  widthInPx >= TERMINAL_WIDTH_MIN_IN_PX + SECOND_PANE_WIDTH_MIN_IN_PX;

export interface PanelContext {
  readonly hasStoryLayout: boolean;
  readonly tab: BottomTab;
  readonly isWire: boolean;
  readonly isDrawer: boolean;
  readonly hasTransport: boolean;
  readonly isNarrow: boolean;
  readonly isLargeText: boolean;
  readonly isArchitecture: boolean;
}

/** These are useful with a few rows. An editor or a chart is not. */
const LIST_TABS: ReadonlySet<BottomTab> = new Set([
  'terminal',
  'pods',
  'nodes',
  'events',
  'resources',
  'inspector',
]);

/** The height of the panels until the user resizes them. It leaves the map enough height to be legible. */
export function defaultPanelHeight(windowHeightInPx: number, context: PanelContext): number {
  const { hasStoryLayout, tab, isWire, isDrawer, hasTransport, isNarrow, isLargeText } = context;
  const share = (fraction: number) => Math.round(windowHeightInPx * fraction);
  if (isWire) return share(isLargeText ? 0.24 : 0.38);
  if (isNarrow) return share(!hasStoryLayout || isDrawer ? 0.22 : 0.17);
  // Below Story depth, Learn has both the caption and the transport.
  const at720 = hasStoryLayout && hasTransport ? 112 : 156;
  const list = Math.round(at720 + Math.max(0, windowHeightInPx - 720) * 0.48);
  const limit = context.isArchitecture
    ? Math.max(PANEL_HEIGHT_MIN_IN_PX, windowHeightInPx - ARCHITECTURE_HEIGHT_MIN_IN_PX)
    : Infinity;
  return Math.min(TEN_ROWS_IN_PX, limit, LIST_TABS.has(tab) ? list : Math.max(list, share(0.33)));
}
