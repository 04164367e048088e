/** What only sharing says, in both languages: it comes with its sheet, as the first page does not need it. */
import english from '../../ui/kit/i18n/en/state.json';
import chinese from '../../ui/kit/i18n/zh-CN/state.json';
import { registerTexts } from '../../ui/kit/catalog.ts';

registerTexts('en', english);
registerTexts('zh-CN', chinese);
