import { registerTranslations } from '../../kit/catalog.ts';
import en from '../../kit/i18n/en/hands-on.json';
import zhCN from '../../kit/i18n/zh-CN/hands-on.json';
import '../texts.ts';

registerTranslations({ en, 'zh-CN': zhCN });
