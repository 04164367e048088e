import { registerTranslations } from '../../../kit/catalog.ts';
import en from '../../../kit/i18n/en/webhook-scene.json';
import zhCN from '../../../kit/i18n/zh-CN/webhook-scene.json';

registerTranslations({ en, 'zh-CN': zhCN });
