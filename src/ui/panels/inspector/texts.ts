import { registerTranslations } from '../../kit/catalog.ts';
import en from '../../kit/i18n/en/object-inspector.json';
import enSimplified from '../../kit/i18n/en/simplified.json';
import chinese from '../../kit/i18n/zh-CN/object-inspector.json';
import chineseSimplified from '../../kit/i18n/zh-CN/simplified.json';

registerTranslations({ en: { ...en, ...enSimplified }, 'zh-CN': { ...chinese, ...chineseSimplified } });
