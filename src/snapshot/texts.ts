import { fillTemplate, type TextParams } from '../base/template.ts';
import { inEnglish as diagnosisInEnglish } from '../diagnosis/texts.ts';
import type { Text } from '../protocol/text.ts';
import english from './en.json' with { type: 'json' };
import chinese from './zh-CN.json' with { type: 'json' };

export type SnapshotTextCode = keyof typeof english;

export const text = (code: SnapshotTextCode, params?: TextParams): Text => ({
  code,
  ...(params && { params }),
});

/** Backticks mark code. */
export const SNAPSHOT_TEXTS = { en: english, 'zh-CN': chinese } as const;

export const inEnglish = (one: Text): string =>
  one.code in english
    ? fillTemplate(english[one.code as SnapshotTextCode], one.params ?? {}, 'en')
    : diagnosisInEnglish(one);
