/** The texts around the manual's pages. */
import en from './texts/en.json' with { type: 'json' };
import zhCN from './texts/zh-CN.json' with { type: 'json' };

export type Locale = 'en' | 'zh-CN';

export const TEXTS: Readonly<Record<Locale, typeof en>> = { en, 'zh-CN': zhCN };
