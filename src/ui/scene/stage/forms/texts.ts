import { registerTranslations } from '../../../kit/catalog.ts';
import en from '../../../kit/i18n/en/forms.json';
import zhCN from '../../../kit/i18n/zh-CN/forms.json';
import '../texts.ts';

registerTranslations({ en, 'zh-CN': zhCN });
