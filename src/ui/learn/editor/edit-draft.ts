import type { DraftStep, LessonDraft } from '../../../lessons/format/lesson-draft.ts';
import type { LessonLocale, LessonTexts, StepCaption } from '../../../lessons/format/lesson.ts';
import { draftStepKind, textIdOf } from './draft-problems.ts';
import type { QuestionCandidate } from './questions.ts';

const NOTHING: LessonTexts = { title: '', line: '', said: {} };
const NO_WORDS: StepCaption = { what: '', why: '' };

export const draftTextsOf = (draft: LessonDraft, locale: LessonLocale): LessonTexts =>
  draft.texts[locale] ?? NOTHING;

const isBlank = ({ title, line, said }: LessonTexts): boolean =>
  title + line === '' && Object.values(said).every(({ what, why }) => what + why === '');

/** The draft with other texts in a language. A second language is dropped once it is empty: a lesson needs only one. */
export function withTexts(
  draft: LessonDraft,
  locale: LessonLocale,
  change: Partial<LessonTexts>,
): LessonDraft {
  const own = { ...draftTextsOf(draft, locale), ...change };
  const { [locale]: _before, ...others } = draft.texts;
  const isDropped = isBlank(own) && Object.keys(others).length > 0;
  return { ...draft, texts: isDropped ? others : { ...draft.texts, [locale]: own } };
}

export function withStepText(
  draft: LessonDraft,
  locale: LessonLocale,
  id: string,
  change: Partial<StepCaption>,
): LessonDraft {
  const { said } = draftTextsOf(draft, locale);
  return withTexts(draft, locale, { said: { ...said, [id]: { ...(said[id] ?? NO_WORDS), ...change } } });
}

/** Sets a text that a step may lack, such as its speaker notes. An empty one is removed. */
export function withOptionalText(
  draft: LessonDraft,
  locale: LessonLocale,
  id: string,
  what: string,
): LessonDraft {
  const { [id]: _before, ...said } = draftTextsOf(draft, locale).said;
  return withTexts(draft, locale, { said: what.trim() === '' ? said : { ...said, [id]: { what, why: '' } } });
}

export const withSteps = (draft: LessonDraft, steps: readonly DraftStep[]): LessonDraft => ({
  ...draft,
  plan: { ...draft.plan, steps },
});

export const withStep = (draft: LessonDraft, at: number, step: DraftStep): LessonDraft =>
  withSteps(draft, draft.plan.steps.with(at, step));

/** The step with this to wait for; null = it is told as soon as its act is done. */
export function withWaitCondition(step: DraftStep, until: DraftStep | null): DraftStep {
  const { until: _before, ...rest } = step;
  return until === null ? rest : { ...rest, until };
}

/** A question of the step, asked in the place of what it asked before. */
export function withQuestionFields(step: DraftStep, { fields }: QuestionCandidate): DraftStep {
  const { click: _click, choose: _choose, wrong: _wrong, answer, ...rest } = step;
  const { at } = Object(answer) as { readonly at?: string };
  return {
    ...rest,
    ...fields,
    answer: { ...(fields['answer'] as object), ...(at === undefined ? {} : { at }) },
  };
}

interface Wording {
  readonly locale: LessonLocale;
  readonly ask: string;
  readonly after: string;
}

/**
 * Puts a question before the step at `at`, which shows its answer. What the reader does belongs to the step behind it: there the question comes before both.
 * At the end it is a check, answered by what has been seen.
 */
export function withQuestion(
  draft: LessonDraft,
  at: number,
  askable: QuestionCandidate,
  wording: Wording,
): LessonDraft {
  const { steps } = draft.plan;
  const step = steps[at] ?? {};
  const kind = draftStepKind(step) === 'end' ? 'check' : 'predict';
  const id = freeId(draft, kind);
  const question = withQuestionFields(
    { [kind]: id, ...(kind === 'check' ? {} : { answer: { at: textIdOf(step) } }) },
    askable,
  );
  const place = ['break', 'try'].includes(draftStepKind(steps[at - 1] ?? {})) ? at - 1 : at;
  const asked = withSteps(draft, steps.toSpliced(place, 0, question));
  const { locale, ask, after } = wording;
  return withStepText(withStepText(asked, locale, id, { what: ask }), locale, `${id}.after`, { what: after });
}

function freeId(draft: LessonDraft, kind: string): string {
  const taken = new Set(draft.plan.steps.map(textIdOf));
  for (let i = 1; ; i += 1) {
    const id = i === 1 ? kind : `${kind}-${i}`;
    if (!taken.has(id)) return id;
  }
}

/** A question can always go. A caption cannot if it shows an answer, or what the learner's action did. */
export function isRemovable({ plan: { steps } }: LessonDraft, at: number): boolean {
  const step = steps[at] ?? {};
  const kind = draftStepKind(step);
  if (kind !== 'say') return kind === 'predict' || kind === 'check';
  const showsAnswer = steps.some(({ answer }) => Object(answer).at === textIdOf(step));
  return !showsAnswer && !['break', 'try'].includes(draftStepKind(steps[at - 1] ?? {}));
}

/** Takes a step out, with its texts in every language. */
export function withoutStep(draft: LessonDraft, at: number): LessonDraft {
  const id = textIdOf(draft.plan.steps[at] ?? {});
  const texts = Object.entries(draft.texts).map(([locale, own]) => {
    const said = Object.entries(own.said).filter(([text]) => text !== id && !text.startsWith(`${id}.`));
    return [locale, { ...own, said: Object.fromEntries(said) }] as const;
  });
  return { ...withSteps(draft, draft.plan.steps.toSpliced(at, 1)), texts: Object.fromEntries(texts) };
}
