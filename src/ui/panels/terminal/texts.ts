/** Registers the texts of the terminal panel, which is loaded lazily. */
import { registerTranslations } from '../../kit/catalog.ts';
import english from '../../kit/i18n/en/terminal-panel.json';
import chinese from '../../kit/i18n/zh-CN/terminal-panel.json';

registerTranslations({ en: english, 'zh-CN': chinese });
