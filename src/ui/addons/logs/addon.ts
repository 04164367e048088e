import { FileSearch, Funnel, ScrollText } from 'lucide-react';
import { lazyView } from '../../kit/lazy-view.ts';
import type { Addon } from '../../widgets/addon-registry.ts';
import en from './i18n/en/addon.json';
import zhCN from './i18n/zh-CN/addon.json';
import { useHasElasticsearch } from './panel/use-has-elasticsearch.ts';

declare module '../../kit/catalog.ts' {
  interface AddonTexts {
    logs: typeof en;
  }
}

const Xray = lazyView(async () => ({ default: (await import('./xray/logs-xray.tsx')).LogsXray }));

export const logs: Addon = {
  presets: ['logs'],
  texts: { en, 'zh-CN': zhCN },
  icons: {
    elasticsearch: { icon: FileSearch, wire: 'packet' },
    'log-agent': { icon: ScrollText, wire: 'packet' },
    logstash: { icon: Funnel, wire: 'packet' },
  },
  panel: {
    id: 'logs',
    label: 'shell.tab.logs',
    useIsInstalled: useHasElasticsearch,
    opensWhenMissing: true,
    View: lazyView(async () => ({ default: (await import('./panel/logs-panel.tsx')).LogsPanel })),
  },
  xrays: { 'log-agent': Xray, logstash: Xray, elasticsearch: Xray },
  xrayCards: {
    'log-agent': lazyView(async () => ({ default: (await import('./pipeline/log-agent.tsx')).LogAgent })),
    logstash: lazyView(async () => ({ default: (await import('./pipeline/logstash.tsx')).Logstash })),
  },
};
