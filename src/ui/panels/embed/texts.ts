/** What an embedded page says beside the story, in both languages: no other page needs it. */
import english from '../../kit/i18n/en/embed.json';
import chinese from '../../kit/i18n/zh-CN/embed.json';
import { registerTexts } from '../../kit/catalog.ts';

registerTexts('en', english);
registerTexts('zh-CN', chinese);
