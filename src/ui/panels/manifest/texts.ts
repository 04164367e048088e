/** The remedies for common mistakes in manifests. They load with the checks. */
import { registerTranslations } from '../../kit/catalog.ts';
import english from '../../kit/i18n/en/mistakes.json';
import chinese from '../../kit/i18n/zh-CN/mistakes.json';

registerTranslations({ en: english, 'zh-CN': chinese });
