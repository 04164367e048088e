import { fillTemplate } from '../base/template.ts';
import type { Text } from '../protocol/text.ts';
import { TEXT_PREFIX } from './rule.ts';
import { RULE_SETS } from './rules/index.ts';

const catalogOf = (language: 'english' | 'chinese'): Readonly<Record<string, string>> =>
  Object.fromEntries(
    RULE_SETS.flatMap((set) => Object.entries(set[language])).map(([code, text]) => [
      TEXT_PREFIX + code,
      text,
    ]),
  );

/** The texts of all rules. Backticks mark code. */
export const DIAGNOSIS_TEXTS = { en: catalogOf('english'), 'zh-CN': catalogOf('chinese') } as const;

export function inEnglish({ code, params = {} }: Text): string {
  return fillTemplate(DIAGNOSIS_TEXTS.en[code] ?? code, params, 'en');
}
