import { registerTranslations } from '../kit/catalog.ts';
import en from '../kit/i18n/en/figure.json';
import zhCN from '../kit/i18n/zh-CN/figure.json';

registerTranslations({ en, 'zh-CN': zhCN });
