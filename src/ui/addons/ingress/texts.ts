/** Registers the texts of the views. Each lazy view imports this file, so they load with it. */
import { registerTranslations } from '../../kit/catalog.ts';
import en from './i18n/en/views.json';
import zhCN from './i18n/zh-CN/views.json';

declare module '../../kit/catalog.ts' {
  interface AddonTexts {
    'ingress/views': typeof en;
  }
}

registerTranslations({ en, 'zh-CN': zhCN });
