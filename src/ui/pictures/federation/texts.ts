import { registerTranslations } from '../../kit/catalog.ts';
import en from '../../kit/i18n/en/federation.json';
import zhCN from '../../kit/i18n/zh-CN/federation.json';

declare module '../../kit/catalog.ts' {
  interface AddonTexts {
    federationScene: typeof en;
  }
}

registerTranslations({ en, 'zh-CN': zhCN });
