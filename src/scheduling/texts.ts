import type { TextParams } from '../base/template.ts';
import type { Text } from '../protocol/text.ts';
import english from './en.json' with { type: 'json' };
import chinese from './zh-CN.json' with { type: 'json' };

const PREFIX = 'scheduling.';

export type TextCode = keyof typeof english;

export const text = (code: TextCode, params?: TextParams): Text => ({
  code: PREFIX + code,
  ...(params && { params }),
});

const prefixed = (catalog: Readonly<Record<string, string>>): Readonly<Record<string, string>> =>
  Object.fromEntries(Object.entries(catalog).map(([code, template]) => [PREFIX + code, template]));

/** The texts of notes and remedies. In notes, backticks mark code. */
export const SCHEDULING_TEXTS = { en: prefixed(english), 'zh-CN': prefixed(chinese) } as const;
