import { registerTranslations } from '../kit/catalog.ts';
import en from '../kit/i18n/en/hands-on.json';
import zhCN from '../kit/i18n/zh-CN/hands-on.json';
import '../cluster-model/scene-texts.ts';

registerTranslations({ en, 'zh-CN': zhCN });
