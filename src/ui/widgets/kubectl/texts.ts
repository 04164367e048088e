/** What is said around a command, in both languages: it comes with the list that shows it. */
import { registerTexts } from '../../kit/catalog.ts';
import english from '../../kit/i18n/en/command.json';
import chinese from '../../kit/i18n/zh-CN/command.json';

registerTexts('en', english);
registerTexts('zh-CN', chinese);
