import { fillTemplate } from '../../base/template.ts';
import type { LessonLocale } from '../../lessons/format/lesson.ts';
import type { CheckResult } from '../../protocol/lab.ts';
import type { Localized } from '../format/lab.ts';
import en from './en.json' with { type: 'json' };
import chinese from './zh-CN.json' with { type: 'json' };

const TEMPLATES: Localized<Readonly<Record<string, string>>> = { en, 'zh-CN': chinese };

/** What a check observed, as one line. Backticks mark code. */
export function describeObservation({ observed }: CheckResult, locale: LessonLocale): string {
  const { code, params = {} } = observed;
  const templates = TEMPLATES[locale];
  const what = fillTemplate(templates[code] ?? code, params, locale);
  return 'earlier' in params ? fillTemplate(templates['earlier'] ?? '', { what }, locale) : what;
}
