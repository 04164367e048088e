import { countWords } from '../../../lessons/format/check-lesson.ts';
import type { DraftStep, LessonDraft } from '../../../lessons/format/lesson-draft.ts';
import type { LessonLocale, StepCaption } from '../../../lessons/format/lesson.ts';
import { shortNameOf } from '../../../lessons/format/pattern.ts';
import type { Text } from '../../../protocol/text.ts';

/** What a draft still lacks, and where; step -1 is the lesson as a whole. */
export interface DraftProblem {
  readonly step: number;
  readonly text: Text;
}

const WORDS_MAX = 40;
export const STEP_KINDS = ['question', 'say', 'predict', 'break', 'try', 'check', 'end'] as const;
export type DraftStepKind = (typeof STEP_KINDS)[number];

export const draftStepKind = (step: DraftStep): DraftStepKind =>
  STEP_KINDS.find((kind) => kind in step) ?? 'say';
export const textIdOf = (step: DraftStep): string => String(step[draftStepKind(step)] ?? '');

/** In the reader's words, for what a person can do about it on the page; the contract itself has the last word. */
export function draftProblems({ plan, texts }: LessonDraft, locale: LessonLocale): readonly DraftProblem[] {
  const own = texts[locale];
  const problems: DraftProblem[] = [];
  const add = (step: number, code: string, params: Text['params'] = {}) =>
    problems.push({ step, text: { code: `maker.bad.${code}`, params } });
  if (!own?.title) add(-1, 'title');
  if (!own?.line) add(-1, 'line');
  const { steps } = plan;
  for (const kind of ['predict', 'break', 'check'] as const)
    if (!steps.some((step) => draftStepKind(step) === kind)) add(-1, kind);
  const defined = [plan['setup'], steps].flat().flatMap((step) => Object.keys(Object(Object(step).names)));
  const names = new Set([
    'answer',
    'said',
    ...Object.keys(Object(plan['renamed'])),
    ...defined,
    ...defined.map(shortNameOf),
  ]);
  steps.forEach((step, i) => {
    const id = textIdOf(step);
    const hasAnswer = ['predict', 'check'].includes(draftStepKind(step));
    const offered = Array.isArray(step['offer']) ? (step['offer'] as readonly DraftStep[]) : [];
    const texts = [id, ...(hasAnswer ? [`${id}.after`] : []), ...offered.map(({ text }) => String(text))];
    const said = texts.map((text) => own?.said[text]);
    for (const one of said) for (const [code, params] of faultsOf(one, names)) add(i, code, params);
    const what = own?.said[id]?.what ?? '';
    if (draftStepKind(step) === 'question' && what !== '' && !/[?？]$/.test(what)) add(i, 'question');
  });
  return problems;
}

function faultsOf(
  said: StepCaption | undefined,
  names: ReadonlySet<string>,
): readonly (readonly [string, Text['params']?])[] {
  const { what = '', why = '' } = said ?? {};
  const words = countWords(`${what} ${why}`);
  const unknown = [...`${what} ${why}`.matchAll(/\{(\w+)\}/g)].filter(([, name = '']) => !names.has(name));
  return [
    ...(what.trim() === '' ? [['what'] as const] : []),
    ...(words > WORDS_MAX ? [['long', { n: words, most: WORDS_MAX }] as const] : []),
    ...unknown.map(([, name = '']) => ['name', { name }] as const),
  ];
}
