import { registerTranslations } from '../../kit/catalog.ts';
import en from '../../kit/i18n/en/tables.json';
import chinese from '../../kit/i18n/zh-CN/tables.json';

registerTranslations({ en, 'zh-CN': chinese });
