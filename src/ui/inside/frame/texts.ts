/** Registers the texts that the inside views share, which keeps them out of the first load. */
import { registerTranslations } from '../../kit/catalog.ts';
import en from '../../kit/i18n/en/xray-frame.json';
import enShared from '../../kit/i18n/en/xray.json';
import zhCN from '../../kit/i18n/zh-CN/xray-frame.json';
import zhCNShared from '../../kit/i18n/zh-CN/xray.json';

registerTranslations({ en: { ...en, ...enShared }, 'zh-CN': { ...zhCN, ...zhCNShared } });
