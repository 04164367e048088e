/** What the index says, in both languages: it comes with the index, as no other part of the page needs it. */
import english from '../../kit/i18n/en/lessons-index.json';
import chinese from '../../kit/i18n/zh-CN/lessons-index.json';
import { registerTexts } from '../../kit/catalog.ts';

registerTexts('en', english);
registerTexts('zh-CN', chinese);
