import { registerTranslations } from '../../kit/catalog.ts';
import english from '../../kit/i18n/en/export-contents.json';
import chinese from '../../kit/i18n/zh-CN/export-contents.json';

registerTranslations({ en: english, 'zh-CN': chinese });
