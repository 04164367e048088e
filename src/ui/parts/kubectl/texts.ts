/** What is said around a command, in both languages: it comes with the list that shows it. */
import { learnTexts } from '../../kit/catalog.ts';
import english from '../../kit/i18n/en/command.json';
import chinese from '../../kit/i18n/zh-CN/command.json';

learnTexts('en', english);
learnTexts('zh-CN', chinese);
