import type { Locale } from '../../kit/i18n.ts';

/** kubernetes.io has the same paths in Chinese. */
export const localUrl = (url: string, locale: Locale): string =>
  locale === 'zh-CN'
    ? url.replace(/^https:\/\/kubernetes\.io\/docs\//, 'https://kubernetes.io/zh-cn/docs/')
    : url;
