/** What the maker of lessons says, in both languages: it comes with it, as the first page does not need it. */
import english from '../../kit/i18n/en/lesson-editor.json';
import chinese from '../../kit/i18n/zh-CN/lesson-editor.json';
import { registerTexts } from '../../kit/catalog.ts';

registerTexts('en', english);
registerTexts('zh-CN', chinese);
