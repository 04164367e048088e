import { registerTranslations } from '../../kit/catalog.ts';
import english from '../../kit/i18n/en/grading.json';
import chinese from '../../kit/i18n/zh-CN/grading.json';

registerTranslations({ en: english, 'zh-CN': chinese });
