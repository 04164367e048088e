/** What the view says, in both languages: it comes with the view, as only few worlds have one. */
import { registerTexts } from '../../../../kit/catalog.ts';
import english from '../../../../kit/i18n/en/monitors.json';
import chinese from '../../../../kit/i18n/zh-CN/monitors.json';

registerTexts('en', english);
registerTexts('zh-CN', chinese);
