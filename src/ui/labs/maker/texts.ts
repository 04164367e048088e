import { registerTexts } from '../../kit/catalog.ts';
import english from '../../kit/i18n/en/lab-maker.json';
import chinese from '../../kit/i18n/zh-CN/lab-maker.json';

registerTexts('en', english);
registerTexts('zh-CN', chinese);
