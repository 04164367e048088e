/** Compares a step's subjects with the declaration of its form. */
import { closestName } from '../../base/edit-distance.ts';
import { FORMS, formNamed } from '../forms/catalog.ts';
import { appliesTo, type FormDeclaration } from '../forms/declare.ts';
import { OPTION_PREFIXES, SCENE_PREFIXES, splitSetting, type Term, termsOf } from './parse-subjects.ts';

export interface SubjectMistake {
  /** The subject's place in the step's list. */
  readonly index: number;
  readonly kind: 'unknown-form' | 'second-form' | 'wrong-key' | 'unknown-option' | 'not-a-number' | 'no-form';
  /** What the author may have meant. Without a likely one, all that would be valid. */
  readonly alternatives: readonly string[];
}

type Mistake = Omit<SubjectMistake, 'index'> | undefined;

/** The whole cluster shows this option too. */
const COMMAND = 'with:command=';

const hasVariable = (text: string): boolean => /\{\w+\}/.test(text);

function optionMistake(text: string, { options }: FormDeclaration): Mistake {
  const [name, value] = splitSetting(text);
  const named = options.filter((option) => splitSetting(option)[0] === name);
  const declared = named.find((option) => option.includes('=') === (value !== undefined));
  if (declared?.endsWith('=N') && !/^\d+$/.test(value ?? '') && !hasVariable(text))
    return { kind: 'not-a-number', alternatives: [declared] };
  if (declared !== undefined || hasVariable(name)) return undefined;
  // Comparing without the prefix also finds `hide:rules` for `with:rules`.
  const wordOf = (option: string) => splitSetting(option)[0].replace(/^\w+:/, '');
  const words = options.map(wordOf);
  const word = words.includes(wordOf(text)) ? wordOf(text) : closestName(wordOf(text), words);
  const nearest = named.length > 0 ? named : options.filter((option) => wordOf(option) === word);
  return { kind: 'unknown-option', alternatives: nearest.length > 0 ? nearest : options };
}

function keyMistake(key: string, form: FormDeclaration): Mistake {
  if (key === '' || hasVariable(key.split('/')[0] ?? '') || appliesTo(form, key)) return undefined;
  const nearest = closestName(key, form.appliesTo);
  return {
    kind: 'wrong-key',
    alternatives: (nearest ? [nearest] : form.appliesTo).map((one) => `${form.name}:${one}`),
  };
}

function mistakeIn({ text, prefix, value }: Term, form: FormDeclaration | undefined): Mistake {
  if (OPTION_PREFIXES.includes(prefix)) {
    if (form) return optionMistake(text, form);
    return text.startsWith(COMMAND) ? undefined : { kind: 'no-form', alternatives: [] };
  }
  if (form && prefix === form.name) return keyMistake(value, form);
  if (formNamed(prefix)) return { kind: 'second-form', alternatives: [] };
  if (prefix === '' || SCENE_PREFIXES.includes(prefix)) return undefined;
  const nearest = closestName(prefix, [
    ...FORMS.map(({ name }) => name),
    ...OPTION_PREFIXES,
    ...SCENE_PREFIXES,
  ]);
  return { kind: 'unknown-form', alternatives: nearest ? [`${nearest}:${value}`] : [] };
}

/** For a step in the scene of a single cluster. In a federation, a prefix may be a cluster's name. */
export function subjectMistakes(
  subjects: readonly string[],
  hasShorthands = true,
): readonly SubjectMistake[] {
  const { form, terms } = termsOf(subjects, hasShorthands);
  // A shorthand such as `ingress` takes precedence over `entrance:stream`, and older lessons name both.
  const isByShorthand = form !== termsOf(subjects, false).form;
  return terms.flatMap((term) => {
    const mistake = isByShorthand && term.text === 'entrance:stream' ? undefined : mistakeIn(term, form);
    return mistake ? { ...mistake, index: term.index } : [];
  });
}
