/** Registers the texts of the X-ray frame and of the view switches, which keeps them out of the first load. */
import { registerTranslations } from '../../kit/catalog.ts';
import en from '../../kit/i18n/en/xray-frame.json';
import zhCN from '../../kit/i18n/zh-CN/xray-frame.json';

registerTranslations({ en, 'zh-CN': zhCN });
