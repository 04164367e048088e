import { registerTranslations } from '../../kit/catalog.ts';
import english from '../../kit/i18n/en/assignments.json';
import chinese from '../../kit/i18n/zh-CN/assignments.json';

registerTranslations({ en: english, 'zh-CN': chinese });
