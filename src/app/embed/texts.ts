/** What an embedded page says beside the story, in both languages: no other page needs it. */
import english from '../../ui/kit/i18n/en/embed.json';
import chinese from '../../ui/kit/i18n/zh-CN/embed.json';
import { registerTexts } from '../../ui/kit/catalog.ts';

registerTexts('en', english);
registerTexts('zh-CN', chinese);
