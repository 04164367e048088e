import { registerTranslations } from '../kit/catalog.ts';
import en from '../kit/i18n/en/objects.json';
import chinese from '../kit/i18n/zh-CN/objects.json';

registerTranslations({ en, 'zh-CN': chinese });
