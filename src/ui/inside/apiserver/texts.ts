/** Registers this view's texts, which keeps them out of the first load. */
import { registerTranslations } from '../../kit/catalog.ts';
import en from '../../kit/i18n/en/xray-apiserver.json';
import zhCN from '../../kit/i18n/zh-CN/xray-apiserver.json';

registerTranslations({ en, 'zh-CN': zhCN });
