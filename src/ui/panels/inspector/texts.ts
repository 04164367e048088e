import { registerTranslations } from '../../kit/catalog.ts';
import enEvidence from '../../kit/i18n/en/evidence.json';
import en from '../../kit/i18n/en/object-inspector.json';
import enSimplified from '../../kit/i18n/en/simplified.json';
import chineseEvidence from '../../kit/i18n/zh-CN/evidence.json';
import chinese from '../../kit/i18n/zh-CN/object-inspector.json';
import chineseSimplified from '../../kit/i18n/zh-CN/simplified.json';

registerTranslations({
  en: { ...en, ...enEvidence, ...enSimplified },
  'zh-CN': { ...chinese, ...chineseEvidence, ...chineseSimplified },
});
