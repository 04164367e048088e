import { registerTranslations } from '../../kit/catalog.ts';
import en from '../../kit/i18n/en/lab-debrief.json';
import zhCN from '../../kit/i18n/zh-CN/lab-debrief.json';

registerTranslations({ en, 'zh-CN': zhCN });
