/** Registers the texts of the Monitors view, which only clusters with the Prometheus Operator load. */
import { registerTranslations } from '../../../../kit/catalog.ts';
import en from '../../i18n/en/monitors.json';
import zhCN from '../../i18n/zh-CN/monitors.json';

declare module '../../../../kit/catalog.ts' {
  interface AddonTexts {
    'monitoring/monitors': typeof en;
  }
}

registerTranslations({ en, 'zh-CN': zhCN });
