import { registerTranslations } from '../kit/catalog.ts';
import en from '../kit/i18n/en/architecture.json';
import zhCN from '../kit/i18n/zh-CN/architecture.json';

declare module '../kit/catalog.ts' {
  interface AddonTexts {
    architecture: typeof en;
  }
}

registerTranslations({ en, 'zh-CN': zhCN });
