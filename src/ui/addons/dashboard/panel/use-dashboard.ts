import type { DashboardClick, DashboardPage } from '../../../../protocol/addons/dashboard.ts';
import { useViewState, useSession } from '../../../session/hooks.ts';

/** The part of the world in which the page is open. */
const BROWSER = 'browser';

/** The page as it was at the playhead; undefined before the world has told of it. */
export function useDashboardPage(): DashboardPage | undefined {
  const detail = useViewState(BROWSER)?.detail;
  return detail?.kind === 'browser' ? detail.page : undefined;
}

export type DashboardClickHandler = (deed: DashboardClick['do'], on?: string, value?: string) => void;

/** Clicks on the page: acts of the world, like lines for kubectl. */
export function useDashboardClick(): DashboardClickHandler {
  const session = useSession();
  return (deed, on = '', value = '') =>
    void session.act({ kind: 'dashboard', click: { do: deed, on, value } });
}
