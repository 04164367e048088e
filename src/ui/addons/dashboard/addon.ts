import { AppWindow, LayoutDashboard } from 'lucide-react';
import { lazyView } from '../../kit/lazy-view.ts';
import { useSessionState } from '../../session/hooks.ts';
import type { Addon } from '../../widgets/addon-registry.ts';
import en from './i18n/en/addon.json';
import zhCN from './i18n/zh-CN/addon.json';

declare module '../../kit/catalog.ts' {
  interface AddonTexts {
    dashboard: typeof en;
  }
}

const useHasBrowser = (): boolean =>
  useSessionState((state) => state.roster.some(({ kind }) => kind === 'browser'));

const DashboardXray = lazyView(async () => ({
  default: (await import('./xray/dashboard-xray.tsx')).DashboardXray,
}));

export const dashboard: Addon = {
  presets: ['dashboard'],
  texts: { en, 'zh-CN': zhCN },
  icons: {
    dashboard: { icon: LayoutDashboard, wire: 'packet' },
    browser: { icon: AppWindow, wire: 'packet' },
  },
  xrays: { dashboard: DashboardXray, browser: DashboardXray },
  panel: {
    id: 'dashboard',
    label: 'shell.tab.dashboard',
    useIsInstalled: useHasBrowser,
    View: lazyView(async () => ({ default: (await import('./panel/dashboard-panel.tsx')).DashboardPanel })),
  },
};
