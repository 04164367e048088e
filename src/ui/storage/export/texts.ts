/** What is said in things that are taken home, and in their sheet, in both languages: no other part of the page needs it. */
import english from '../../kit/i18n/en/export.json';
import chinese from '../../kit/i18n/zh-CN/export.json';
import { registerTexts } from '../../kit/catalog.ts';

registerTexts('en', english);
registerTexts('zh-CN', chinese);
