import { registerTranslations } from '../../../kit/catalog.ts';
import en from '../../../kit/i18n/en/gates.json';
import zhCN from '../../../kit/i18n/zh-CN/gates.json';

registerTranslations({ en, 'zh-CN': zhCN });
