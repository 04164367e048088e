/** What a running lesson says beside its own texts, in both languages: it comes with the lesson. */
import english from '../../kit/i18n/en/lesson-aids.json';
import chinese from '../../kit/i18n/zh-CN/lesson-aids.json';
import { registerTexts } from '../../kit/catalog.ts';

registerTexts('en', english);
registerTexts('zh-CN', chinese);
