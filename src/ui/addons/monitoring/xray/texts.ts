/** Registers the texts of the Prometheus X-ray. */
import { registerTranslations } from '../../../kit/catalog.ts';
import en from '../i18n/en/xray.json';
import zhCN from '../i18n/zh-CN/xray.json';
import '../texts.ts';
import '../panel/monitors/texts.ts';

declare module '../../../kit/catalog.ts' {
  interface AddonTexts {
    'monitoring/xray': typeof en;
  }
}

registerTranslations({ en, 'zh-CN': zhCN });
