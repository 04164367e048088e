/** The row's padding and the menu button, as in `tabs.module.css`. */
const PADDING_IN_PX = 4;
const MENU_IN_PX = 44;

interface MeasuredTab {
  readonly id: string;
  readonly widthInPx: number;
}

/** The ids of the last tabs, as many as must move into a menu for the rest to fit. The selected tab stays. */
export function overflowingTabs(
  tabs: readonly MeasuredTab[],
  selected: string | null,
  rowWidthInPx: number,
): readonly string[] {
  let neededInPx = tabs.reduce((sum, tab) => sum + tab.widthInPx, PADDING_IN_PX);
  if (neededInPx <= rowWidthInPx) return [];
  const overflow: string[] = [];
  for (const { id, widthInPx } of tabs.toReversed()) {
    if (neededInPx + MENU_IN_PX <= rowWidthInPx) break;
    if (id === selected) continue;
    overflow.unshift(id);
    neededInPx -= widthInPx;
  }
  return overflow;
}
