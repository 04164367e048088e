import { lazy } from 'react';
import type { Addon } from '../../widgets/addon-registry.ts';
import en from './i18n/en/addon.json';
import zhCN from './i18n/zh-CN/addon.json';
import { useHasPrometheus } from './panel/use-has-prometheus.ts';

declare module '../../kit/catalog.ts' {
  interface AddonTexts {
    monitoring: typeof en;
  }
}

export const monitoring: Addon = {
  presets: ['prometheus', 'prometheus-operator'],
  texts: { en, 'zh-CN': zhCN },
  panel: {
    id: 'metrics',
    label: 'shell.tab.metrics',
    useIsInstalled: useHasPrometheus,
    View: lazy(async () => ({ default: (await import('./panel/metrics-panel.tsx')).MetricsPanel })),
  },
};
