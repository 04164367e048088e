import { BookA } from 'lucide-react';
import { lazyView } from '../../kit/lazy-view.ts';
import type { Addon } from '../../widgets/addon-registry.ts';
import en from './i18n/en/addon.json';
import zhCN from './i18n/zh-CN/addon.json';

declare module '../../kit/catalog.ts' {
  interface AddonTexts {
    dns: typeof en;
  }
}

export const dns: Addon = {
  presets: ['dns'],
  texts: { en, 'zh-CN': zhCN },
  icons: { coredns: { icon: BookA, wire: 'dns' } },
  xrays: { coredns: lazyView(async () => ({ default: (await import('./xray/dns-xray.tsx')).DnsXray })) },
};
