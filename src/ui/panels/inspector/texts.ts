import { registerTranslations } from '../../kit/catalog.ts';
import en from '../../kit/i18n/en/object-inspector.json';
import chinese from '../../kit/i18n/zh-CN/object-inspector.json';

registerTranslations({ en, 'zh-CN': chinese });
