import { SNAPSHOT_TEXTS } from '../../snapshot/texts.ts';
import { registerTranslations } from '../kit/catalog.ts';
import en from '../kit/i18n/en/snapshot.json';
import zhCN from '../kit/i18n/zh-CN/snapshot.json';
import '../narration/diagnosis-rules.ts';
import '../panels/inspector/texts.ts';

registerTranslations(SNAPSHOT_TEXTS);
registerTranslations({ en, 'zh-CN': zhCN });
