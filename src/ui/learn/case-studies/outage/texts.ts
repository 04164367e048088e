/** What the view says, in both languages: it comes with the view, as no other part of the page needs it. */
import { registerTexts } from '../../../kit/catalog.ts';
import english from '../../../kit/i18n/en/outage.json';
import chinese from '../../../kit/i18n/zh-CN/outage.json';

registerTexts('en', english);
registerTexts('zh-CN', chinese);
