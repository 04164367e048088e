import { registerTranslations } from '../../kit/catalog.ts';
import en from '../../kit/i18n/en/lab-player.json';
import zhCN from '../../kit/i18n/zh-CN/lab-player.json';

registerTranslations({ en, 'zh-CN': zhCN });
