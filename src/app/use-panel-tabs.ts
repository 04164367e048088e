/** Which tabs the panels offer, and which one is in front. */
import { useEffect, useMemo } from 'react';
import { BROWSER_SESSION } from '../protocol/port-forward.ts';
import {
  useAtPlayhead,
  useFaults,
  useObjects,
  usePermits,
  useSession,
  useSessionState,
} from '../ui/session/hooks.ts';
import { openPanel } from '../ui/session/open-terminal.ts';
import type { BottomTab } from '../ui/session/state.ts';
import { permits } from '../ui/session/permissions.ts';
import { isSystemEntry } from '../ui/trace/system-entry.ts';
import { forwardedPortsAt } from '../ui/trace/traffic/forwarded-ports.ts';
import { addonPanels } from '../ui/widgets/addon-registry.ts';
import type { PageLayout } from './page-layout.ts';

const SECOND_PANE_TABS: readonly BottomTab[] = ['nodes', 'pods'];
const DRAWER_TABS: readonly BottomTab[] = ['terminal', 'manifest'];

export interface PaneTabs {
  readonly tabs: readonly BottomTab[];
  readonly shown: BottomTab;
}

/** Distributes the tabs over one or two panes. No tab is in both. */
export function usePanes(
  { isDrawer }: PageLayout,
  isSplittable: boolean,
  hasInspectorTab: boolean,
): { readonly first: PaneTabs; readonly second: PaneTabs | null } {
  const session = useSession();
  const selected = useSessionState((state) => state.bottomTab);
  const splitTab = useSessionState((state) => (isSplittable ? state.splitTab : null));
  const hasStoryLayout = usePermits('story');
  const secondTabs = splitTab === null ? [] : [...new Set([...SECOND_PANE_TABS, splitTab])];
  const tabs = [...(hasInspectorTab ? ['inspector'] : []), ...useInstalledTabs(selected)]
    .filter((tab) => !secondTabs.includes(tab))
    .filter((tab) => !(isDrawer && hasStoryLayout) || DRAWER_TABS.includes(tab) || tab === selected);
  useBrowserOnForward();
  const isInSecond = secondTabs.includes(selected);
  useEffect(() => {
    if (isInSecond) session.set({ splitTab: selected, bottomTab: 'terminal' });
  }, [isInSecond, selected, session]);
  return {
    first: { tabs, shown: tabs.includes(selected) ? selected : 'terminal' },
    second: splitTab === null ? null : { tabs: secondTabs, shown: splitTab },
  };
}

/** The built-in tabs and those of the installed add-ons, in order. */
function useInstalledTabs(selected: BottomTab): readonly BottomTab[] {
  // The list of add-ons is fixed before the first render, so their hooks always run in the same order.
  const ofAddons = addonPanels()
    .filter((panel) => panel.useIsInstalled() || (panel.opensWhenMissing === true && panel.id === selected))
    .map(({ id }) => id);
  const isBrowserUsed = useAtPlayhead(
    (trace, us) => forwardedPortsAt(trace, us).length > 0 || trace.logCount(BROWSER_SESSION, us) > 0,
  );
  const browser = isBrowserUsed || selected === 'browser' ? ['browser'] : [];
  return [
    'terminal',
    ...browser,
    'manifest',
    'pods',
    'nodes',
    'events',
    'resources',
    'trace',
    ...ofAddons,
    'faults',
  ];
}

const useForwardCount = (): number => useAtPlayhead((trace, us) => forwardedPortsAt(trace, us).length);

/** When a port forward starts, the browser opens in the second pane. Without one, its tab appears. */
function useBrowserOnForward(): void {
  const session = useSession();
  const isForwarding = useForwardCount() > 0;
  useEffect(() => {
    if (isForwarding && session.state.splitTab !== null) session.set({ splitTab: 'browser' });
  }, [isForwarding, session]);
}

/** The number of rows in a table: system objects count only while they are shown. */
function useListedCount(prefix: string): number {
  const objects = useObjects(prefix);
  const showSystem = useSessionState((state) => state.showSystem);
  return useMemo(
    () => objects.filter((entry) => showSystem || !isSystemEntry(entry)).length,
    [objects, showSystem],
  );
}

export function useCounts(): Partial<Record<BottomTab, number>> {
  const faults = useFaults().length;
  const pods = useListedCount('pods/');
  const nodes = useObjects('nodes/').length;
  const events = useListedCount('events');
  const browser = useForwardCount();
  const isRestoring = useSessionState((state) => state.isRestoring);
  if (isRestoring) return {};
  return { pods, nodes, events, ...(browser > 0 ? { browser } : {}), ...(faults > 0 ? { faults } : {}) };
}

/** In Learn, Wire depth opens the trace, and leaving it shows the terminal again. */
export function useTraceAtWire(isWire: boolean): void {
  const session = useSession();
  useEffect(() => {
    if (!isWire || !permits(session.state, 'story')) return;
    openPanel(session, 'trace');
    return () => {
      if (session.state.bottomTab === 'trace') session.set({ bottomTab: 'terminal' });
    };
  }, [isWire, session]);
}

/** Where the inspector is a tab, it is in front while something is selected. */
export function useInspectorTab(isTab: boolean): void {
  const session = useSession();
  const selected = useSessionState((state) => state.selection !== null);
  useEffect(() => {
    if (!isTab || !selected) return;
    const { bottomTab } = session.state;
    openPanel(session, 'inspector');
    return () => {
      if (session.state.bottomTab === 'inspector')
        session.set({ bottomTab: bottomTab === 'inspector' ? 'terminal' : bottomTab });
    };
  }, [isTab, selected, session]);
}
