import { registerTranslations } from '../kit/catalog.ts';
import en from '../kit/i18n/en/lesson-checks.json';
import zhCN from '../kit/i18n/zh-CN/lesson-checks.json';

registerTranslations({ en, 'zh-CN': zhCN });
