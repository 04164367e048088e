import { RotateCw, Scale } from 'lucide-react';
import { lazy } from 'react';
import type { Addon } from '../../widgets/addon-registry.ts';
import en from './i18n/en/addon.json';
import zhCN from './i18n/zh-CN/addon.json';

declare module '../../kit/catalog.ts' {
  interface AddonTexts {
    federation: typeof en;
  }
}

export const federation: Addon = {
  bases: ['federation'],
  texts: { en, 'zh-CN': zhCN },
  icons: {
    'karmada-controller-manager': { icon: RotateCw },
    'karmada-scheduler': { icon: Scale },
  },
  xrayCards: {
    'karmada-controller-manager': lazy(async () => ({
      default: (await import('./xray/karmada.tsx')).Karmada,
    })),
    'karmada-scheduler': lazy(async () => ({
      default: (await import('./xray/karmada.tsx')).KarmadaScheduler,
    })),
  },
  multiClusterMap: {
    Overview: lazy(async () => ({ default: (await import('./map/federation-map.tsx')).FederationMap })),
    Frame: lazy(async () => ({ default: (await import('./map/federation-map.tsx')).SingleClusterMap })),
  },
};
