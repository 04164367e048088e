/** Registers the texts of the log pipeline's X-ray. */
import { registerTranslations } from '../../../kit/catalog.ts';
import en from '../i18n/en/xray.json';
import zhCN from '../i18n/zh-CN/xray.json';
import '../texts.ts';

declare module '../../../kit/catalog.ts' {
  interface AddonTexts {
    'logs/xray': typeof en;
  }
}

registerTranslations({ en, 'zh-CN': zhCN });
