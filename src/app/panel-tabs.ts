/** Distributes the tabs over one or two panes. */
import type { BottomTab, SessionState } from '../ui/session/state.ts';

export interface TabOffer {
  readonly permanent: readonly BottomTab[];
  /** These have a tab once they were opened. */
  readonly optional: readonly BottomTab[];
}

export interface PaneTabs {
  readonly tabs: readonly BottomTab[];
  readonly shown: BottomTab;
  /** The second pane's tab, which is not among `tabs`. */
  readonly second: BottomTab | null;
}

type TabState = Pick<SessionState, 'bottomTab' | 'splitTab' | 'openTabs'> & { readonly hasFaults: boolean };

export function arrangeTabs(
  { permanent, optional }: TabOffer,
  { bottomTab, splitTab, openTabs, hasFaults }: TabState,
): PaneTabs {
  const open = [...openTabs, bottomTab, splitTab, ...(hasFaults ? ['faults'] : [])];
  const all = [...permanent, ...optional.filter((tab) => open.includes(tab))];
  const second = all.find((tab) => tab === splitTab) ?? null;
  const tabs = all.filter((tab) => tab !== second);
  return { tabs, shown: tabs.includes(bottomTab) ? bottomTab : 'terminal', second };
}

/** The terminal stays in the first pane. The tab in front moves to the second, or else the second terminal opens there. */
export const splitChange = (shown: BottomTab): Partial<SessionState> => ({
  bottomTab: 'terminal',
  splitTab: shown === 'terminal' ? 'terminal-2' : shown,
});

export const closeChange = (
  { openTabs }: Pick<SessionState, 'openTabs'>,
  tab: BottomTab,
): Partial<SessionState> => ({
  bottomTab: 'terminal',
  openTabs: openTabs.filter((one) => one !== tab),
});
