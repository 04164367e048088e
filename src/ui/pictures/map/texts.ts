import { registerTranslations } from '../../kit/catalog.ts';
import en from '../../kit/i18n/en/map.json';
import zhCN from '../../kit/i18n/zh-CN/map.json';

declare module '../../kit/catalog.ts' {
  interface AddonTexts {
    map: typeof en;
  }
}

registerTranslations({ en, 'zh-CN': zhCN });
