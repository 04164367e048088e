/** Reads and changes the form of a draft step, and the form's options. */
import type { DraftStep } from '../../../lessons/format/lesson-draft.ts';
import {
  OPTION_PREFIXES,
  parseSubjects,
  splitSetting,
  type Term,
  termsOf,
} from '../../lesson-state/parse-subjects.ts';
import type { Direction } from '../../narration/direction.ts';
import { draftViewOf, isDraftInScene, withSubjects } from './step-view.ts';

const hasShorthands = (step: DraftStep): boolean => isDraftInScene(step) && !('click' in step);

const draftTermsOf = (step: DraftStep) => termsOf(draftViewOf(step).subjects, hasShorthands(step));

export const draftDirectionOf = (step: DraftStep): Direction =>
  parseSubjects(draftViewOf(step).subjects, hasShorthands(step));

/** `with:host` and `with:host=HOST` are different options. */
function isOption({ text }: Term, option: string): boolean {
  return splitSetting(text)[0] === splitSetting(option)[0] && text.includes('=') === option.includes('=');
}

/** The subjects that the form's fields do not show. A misspelt option is among them, so that it can be removed. */
export function otherSubjectsOf(step: DraftStep): readonly string[] {
  const { form, terms } = draftTermsOf(step);
  const { subjects } = draftViewOf(step);
  if (form === undefined || !isDraftInScene(step)) return subjects;
  const first = terms.find(({ prefix }) => prefix === form.name);
  const shown = terms.filter((term) => term === first || form.options.some((one) => isOption(term, one)));
  return subjects.filter((_, i) => !shown.some(({ index }) => index === i));
}

/** Replaces the step's form and drops its options. Without a subject, the step has no form. */
export function withForm(step: DraftStep, subject?: string): DraftStep {
  const { form, terms } = draftTermsOf(step);
  const old = terms.filter(({ prefix }) => form && [form.name, ...OPTION_PREFIXES].includes(prefix));
  const others = draftViewOf(step).subjects.filter((_, i) => !old.some(({ index }) => index === i));
  return withSubjects(step, subject === undefined ? others : [subject, ...others]);
}

function withTerm(step: DraftStep, isOld: (term: Term) => boolean, text: string | undefined): DraftStep {
  const { terms } = draftTermsOf(step);
  const at = terms.findIndex(isOld);
  const texts = terms.map((term) => term.text);
  return withSubjects(step, texts.toSpliced(at < 0 ? texts.length : at, 1, ...(text ? [text] : [])));
}

export const withFormKey = (step: DraftStep, name: string, key: string): DraftStep =>
  withTerm(step, ({ prefix }) => prefix === name, `${name}:${key}`);

/** `option` is as it is declared. False or an empty value removes it. */
export function withOption(step: DraftStep, option: string, value: string | boolean): DraftStep {
  const [name] = splitSetting(option);
  const text = value === true ? name : `${name}=${value}`;
  return withTerm(step, (term) => isOption(term, option), value ? text : undefined);
}
