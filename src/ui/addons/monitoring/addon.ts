import { BellRing, ChartLine, FileCog } from 'lucide-react';
import { lazyView } from '../../kit/lazy-view.ts';
import type { Addon } from '../../widgets/addon-registry.ts';
import en from './i18n/en/addon.json';
import zhCN from './i18n/zh-CN/addon.json';
import { useHasPrometheus } from './panel/use-has-prometheus.ts';

declare module '../../kit/catalog.ts' {
  interface AddonTexts {
    monitoring: typeof en;
  }
}

const Xray = lazyView(async () => ({ default: (await import('./xray/prometheus-xray.tsx')).PrometheusXray }));

export const monitoring: Addon = {
  presets: ['prometheus', 'prometheus-operator'],
  texts: { en, 'zh-CN': zhCN },
  icons: {
    prometheus: { icon: ChartLine, wire: 'http' },
    alertmanager: { icon: BellRing, wire: 'http' },
    'prometheus-operator': { icon: FileCog, wire: 'http' },
  },
  panel: {
    id: 'metrics',
    label: 'shell.tab.metrics',
    useIsInstalled: useHasPrometheus,
    View: lazyView(async () => ({ default: (await import('./panel/metrics-panel.tsx')).MetricsPanel })),
  },
  xrays: { prometheus: Xray, alertmanager: Xray, 'prometheus-operator': Xray },
};
