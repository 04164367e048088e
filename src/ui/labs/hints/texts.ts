import { registerTranslations } from '../../kit/catalog.ts';
import en from '../../kit/i18n/en/lab-hints.json';
import zhCN from '../../kit/i18n/zh-CN/lab-hints.json';

registerTranslations({ en, 'zh-CN': zhCN });
