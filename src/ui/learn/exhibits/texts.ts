import { registerTexts } from '../../kit/catalog.ts';
import english from '../../kit/i18n/en/exhibit.json';
import chinese from '../../kit/i18n/zh-CN/exhibit.json';

registerTexts('en', english);
registerTexts('zh-CN', chinese);
