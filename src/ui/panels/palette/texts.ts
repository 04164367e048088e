/** What is said while keys are chosen, in both languages: it comes with the list of keys. */
import { learnTexts } from '../../kit/catalog.ts';
import english from '../../kit/i18n/en/keys.json';
import chinese from '../../kit/i18n/zh-CN/keys.json';

learnTexts('en', english);
learnTexts('zh-CN', chinese);
