/** What is said while keys are chosen, in both languages: it comes with the list of keys. */
import { registerTexts } from '../../ui/kit/catalog.ts';
import english from '../../ui/kit/i18n/en/keys.json';
import chinese from '../../ui/kit/i18n/zh-CN/keys.json';

registerTexts('en', english);
registerTexts('zh-CN', chinese);
