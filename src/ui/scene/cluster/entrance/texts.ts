import { registerTranslations } from '../../../kit/catalog.ts';
import en from '../../../kit/i18n/en/entrance.json';
import zhCN from '../../../kit/i18n/zh-CN/entrance.json';

registerTranslations({ en, 'zh-CN': zhCN });
