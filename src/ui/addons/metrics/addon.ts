import type { Addon } from '../../widgets/addon-registry.ts';
import en from './i18n/en/addon.json';
import zhCN from './i18n/zh-CN/addon.json';

declare module '../../kit/catalog.ts' {
  interface AddonTexts {
    metrics: typeof en;
  }
}

export const metrics: Addon = {
  presets: ['metrics', 'fast-metrics'],
  texts: { en, 'zh-CN': zhCN },
};
