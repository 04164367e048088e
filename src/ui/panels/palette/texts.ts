/** What is said while keys are chosen, in both languages: it comes with the list of keys. */
import { registerTexts } from '../../kit/catalog.ts';
import english from '../../kit/i18n/en/keys.json';
import chinese from '../../kit/i18n/zh-CN/keys.json';

registerTexts('en', english);
registerTexts('zh-CN', chinese);
