import { fillTemplate } from '../../base/template.ts';
import type { LessonLocale } from '../../lessons/format/lesson.ts';
import { faultTargetOf } from '../../protocol/fault.ts';
import type { CheckResult, LabStep } from '../../protocol/lab.ts';
import type { Text } from '../../protocol/text.ts';
import type { GradedCheck, Localized } from '../format/lab.ts';
import en from './en.json' with { type: 'json' };
import chinese from './zh-CN.json' with { type: 'json' };

const TEMPLATES: Localized<Readonly<Record<string, string>>> = { en, 'zh-CN': chinese };

/** A parameter with one of these names wraps the text in the template of that name. */
const REMARKS = ['earlier', 'selector', 'always', 'once', 'never', 'alternative'];

function say({ code, params = {} }: Text, locale: LessonLocale, prefix = ''): string {
  return [prefix + code, ...REMARKS.filter((name) => name in params)].reduce(
    (what, key) => fillTemplate(TEMPLATES[locale][key] ?? key, { ...params, what }, locale),
    '',
  );
}

/** What a check observed, as one line. Backticks mark code. */
export const describeObservation = ({ observed }: CheckResult, locale: LessonLocale): string =>
  say(observed, locale);

/** Spells out the comparisons and alternatives of quoted patterns: `>= 2` becomes "at least 2". */
const withPatternsInWords = (text: string, locale: LessonLocale): string =>
  text
    .replaceAll('` / `', `\` ${say({ code: 'pattern.or' }, locale)} \``)
    .replaceAll(/`([<>]=?) (\S+)`/g, (_, code: string, bound: string) =>
      say({ code, params: { bound } }, locale, 'pattern.'),
    );

export const FAILURE_PARTS = ['tried', 'expected', 'actual'] as const;

/** What could give away the answer while the student can still change theirs. */
export interface Withheld {
  readonly values?: boolean;
  readonly commands?: boolean;
}

/** A part is empty if it is withheld. The author's own wording never is. */
export function describeFailure(
  { wording }: Pick<GradedCheck, 'wording'>,
  { failure, observed }: CheckResult,
  locale: LessonLocale,
  { values = false, commands = false }: Withheld = {},
): Readonly<Record<(typeof FAILURE_PARTS)[number], string>> {
  if (failure === undefined) return { tried: '', expected: '', actual: say(observed, locale) };
  const part = (name: 'tried' | 'expected'): string => {
    const { params = {} } = failure[name];
    const isWithheld = (values && 'value' in params) || (commands && 'line' in params);
    const text = say(failure[name], locale, `${name}.`);
    const own = wording[failure.condition ?? 'experiment']?.[name][locale];
    return own || (isWithheld ? '' : name === 'expected' ? withPatternsInWords(text, locale) : text);
  };
  return { tried: part('tried'), expected: part('expected'), actual: say(failure.actual, locale) };
}

function stepText(step: LabStep): Text {
  if (step.kind === 'run') return { code: 'command', params: { line: step.line.replaceAll('`', "'") } };
  if (step.kind === 'wait') return { code: 'wait', params: { durationInUs: step.durationInUs } };
  if (step.kind === 'heal') return { code: 'heal' };
  const { action } = step;
  if (action.kind === 'heal-all') return { code: 'heal' };
  if (action.kind === 'traffic') return { code: action.traffic?.perSecond ? 'responses' : 'no-traffic' };
  const several = action.kind === 'faults' ? action.begin : [];
  const faults = action.kind === 'fault' ? [action.fault] : several;
  const fault = faults.map((one) => `${one.kind} ${faultTargetOf(one)}`).join(', ');
  return fault === ''
    ? { code: 'action', params: { kind: action.kind } }
    : { code: 'fault', params: { fault } };
}

/** A step of a check's experiment. */
export const describeStep = (step: LabStep, locale: LessonLocale): string =>
  say(stepText(step), locale, 'tried.');
