import { registerTranslations } from '../../kit/catalog.ts';
import en from '../../kit/i18n/en/browser.json';
import chinese from '../../kit/i18n/zh-CN/browser.json';

registerTranslations({ en, 'zh-CN': chinese });
