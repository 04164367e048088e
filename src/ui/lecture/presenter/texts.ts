/** What the presenter's view says, in both languages: it comes with the view, as no other part of the page needs it. */
import english from '../../kit/i18n/en/presenter.json';
import chinese from '../../kit/i18n/zh-CN/presenter.json';
import { registerTexts } from '../../kit/catalog.ts';

registerTexts('en', english);
registerTexts('zh-CN', chinese);
