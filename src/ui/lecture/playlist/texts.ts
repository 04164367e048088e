/** Registers the playlist texts, which load with the views that need them. */
import { registerTranslations } from '../../kit/catalog.ts';
import english from '../../kit/i18n/en/playlist.json';
import chinese from '../../kit/i18n/zh-CN/playlist.json';

registerTranslations({ en: english, 'zh-CN': chinese });
