import { registerTranslations } from '../../kit/catalog.ts';
import en from '../../kit/i18n/en/lab-index.json';
import zhCN from '../../kit/i18n/zh-CN/lab-index.json';
// The names of the exam domains.
import '../../learn/index/texts.ts';

registerTranslations({ en, 'zh-CN': zhCN });
