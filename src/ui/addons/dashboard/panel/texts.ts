/** What the panel says, in both languages: it comes with the panel, as no other part of the page needs it. */
import english from '../../../kit/i18n/en/dashboard.json';
import chinese from '../../../kit/i18n/zh-CN/dashboard.json';
import { registerTexts } from '../../../kit/catalog.ts';

registerTexts('en', english);
registerTexts('zh-CN', chinese);
