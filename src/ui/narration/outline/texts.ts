/** The texts of a replay's outline, which load with the replay. */
import type { Text } from '../../../protocol/text.ts';
import { registerTranslations } from '../../kit/catalog.ts';
import english from '../../kit/i18n/en/outline.json';
import chinese from '../../kit/i18n/zh-CN/outline.json';

registerTranslations({ en: english, 'zh-CN': chinese });

export type Params = Readonly<Record<string, string | number>>;

export const outlineText = (name: string, params: Params = {}): Text => ({ code: `outline.${name}`, params });
