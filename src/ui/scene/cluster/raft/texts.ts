import { registerTranslations } from '../../../kit/catalog.ts';
import en from '../../../kit/i18n/en/raft.json';
import zhCN from '../../../kit/i18n/zh-CN/raft.json';

registerTranslations({ en, 'zh-CN': zhCN });
