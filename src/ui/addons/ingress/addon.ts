import { Signpost } from 'lucide-react';
import { lazyView } from '../../kit/lazy-view.ts';
import type { Addon } from '../../widgets/addon-registry.ts';
import en from './i18n/en/addon.json';
import zhCN from './i18n/zh-CN/addon.json';

declare module '../../kit/catalog.ts' {
  interface AddonTexts {
    ingress: typeof en;
  }
}

export const ingress: Addon = {
  presets: ['ingress'],
  texts: { en, 'zh-CN': zhCN },
  icons: { ingress: { icon: Signpost, wire: 'packet' } },
  xrays: {
    ingress: lazyView(async () => ({ default: (await import('./xray/ingress-xray.tsx')).IngressXray })),
  },
};
