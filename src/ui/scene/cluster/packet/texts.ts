import { registerTranslations } from '../../../kit/catalog.ts';
import en from '../../../kit/i18n/en/packet.json';
import zhCN from '../../../kit/i18n/zh-CN/packet.json';

registerTranslations({ en, 'zh-CN': zhCN });
