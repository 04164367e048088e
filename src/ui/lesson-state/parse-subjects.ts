/** Parses the subject strings of a lesson step. docs/reference/lesson-views.md describes them. */
import type { Direction, FormChoice } from '../narration/direction.ts';
import { type DefinedForm, FORMS, formNamed } from '../forms/catalog.ts';
import type { Rename } from '../forms/declare.ts';

/** `hide:rules` has the prefix `hide` and the value `rules`. */
export interface Term {
  /** The place of its string in the step's list. */
  readonly index: number;
  readonly text: string;
  readonly prefix: string;
  readonly value: string;
}

export const OPTION_PREFIXES: readonly string[] = ['hide', 'with', 'reached'];
export const SCENE_PREFIXES: readonly string[] = [
  'if',
  'time',
  'field',
  'pod-field',
  'scheduling',
  'motion',
  'reconcile',
  'recall',
];

/** Short names for the requests from outside. The first that a step has chooses the form. */
const SHORTHANDS = new Map([
  ['dropped-packets', 'connection:clients'],
  ['ingress', 'routing:ingress'],
  ['cloud-load-balancer', 'entrance:stream'],
  ['service', 'entrance:stream'],
  ['clients', 'entrance:stream'],
]);

/** Any other subject has a picture of its own, or needs the whole cluster. */
const FITS_SHORTHAND =
  /^(?:(?:pods|nodes|services|kube-proxy|kernel)\/|(?:ingresses|httproutes)\.|(?:hide|if|with):|clients~|entrance:stream$)/;

function termOf(text: string, index: number): Term {
  const [, prefix = '', value = ''] = /^([a-z-]+):(.*)$/s.exec(text) ?? [];
  return { index, text, prefix, value };
}

function renamed(term: Term, renames: readonly Rename[]): readonly Term[] {
  for (const [old, ...subjects] of renames) {
    const match = old.exec(term.text);
    if (match)
      return subjects.map((one) =>
        termOf(
          one.replace('$1', () => match[1] ?? ''),
          term.index,
        ),
      );
  }
  return [term];
}

function expandedShorthand(subjects: readonly string[]): readonly Term[] {
  const [name = '', form] = [...SHORTHANDS].find(([one]) => subjects.includes(one)) ?? [];
  const fits = subjects.every((one) => SHORTHANDS.has(one) || FITS_SHORTHAND.test(one));
  return form && fits ? [termOf(form, subjects.indexOf(name))] : [];
}

export interface StepTerms {
  /** The first form that the step names. */
  readonly form: DefinedForm | undefined;
  /** In today's spelling. */
  readonly terms: readonly Term[];
}

/** `hasShorthands`: a subject such as `clients` opens a form, instead of pointing at a card. */
export function termsOf(subjects: readonly string[], hasShorthands = true): StepTerms {
  const formerNames = FORMS.flatMap((form) => form.formerNames ?? []);
  const terms = [
    ...(hasShorthands ? expandedShorthand(subjects) : []),
    ...subjects.map(termOf).flatMap((term) => renamed(term, formerNames)),
  ];
  const form = terms.map(({ prefix }) => formNamed(prefix)).find(Boolean);
  return { form, terms: terms.flatMap((term) => renamed(term, form?.formerSubjects ?? [])) };
}

/** The value is undefined for a flag. */
export function splitSetting(text: string): readonly [name: string, value: string | undefined] {
  const [name = '', value] = text.split(/=(.*)/s);
  return [name, value];
}

function formChoiceOf(name: string, terms: readonly Term[]): FormChoice {
  const keys = terms.flatMap(({ prefix, value }) => (prefix === name ? [value] : []));
  const flags: string[] = [];
  const settings: Record<string, string[]> = {};
  for (const { text } of terms.filter(({ prefix }) => OPTION_PREFIXES.includes(prefix))) {
    const [option, value] = splitSetting(text);
    if (value === undefined) flags.push(option);
    else (settings[option] ??= []).push(value);
  }
  return { name, keys: [...new Set(keys.filter((key, i) => i === 0 || key !== ''))], flags, settings };
}

const isPlain = ({ text, prefix }: Term): boolean =>
  text !== 'motion' && ![...OPTION_PREFIXES, ...SCENE_PREFIXES].includes(prefix) && !formNamed(prefix);

/** Variables and wildcards stay as they are. */
export function parseSubjects(subjects: readonly string[], hasShorthands = true): Direction {
  const { form, terms } = termsOf(subjects, hasShorthands);
  const valuesOf = (wanted: string) =>
    terms.flatMap(({ prefix, value }) => (prefix === wanted ? [value] : []));
  const listOf = (prefix: string) => (valuesOf(prefix).length > 0 ? valuesOf(prefix) : undefined);
  const [reconciled] = valuesOf('reconcile');
  return {
    subjects: terms.filter(isPlain).map(({ text }) => text),
    form: form && formChoiceOf(form.name, terms),
    command: valuesOf('with')
      .map(splitSetting)
      .find(([name, value]) => name === 'command' && value !== undefined)?.[1],
    suppositions: listOf('if')
      ?.map(splitSetting)
      .map(([about, change = '']) => ({ about, change })),
    timeStrip: valuesOf('time')[0],
    recordFields: listOf('field'),
    podField: valuesOf('pod-field')[0],
    schedulingStages: listOf('scheduling'),
    playsEvent: reconciled !== undefined || subjects.includes('motion'),
    reconciled,
    podMotion: valuesOf('motion')[0],
  };
}
