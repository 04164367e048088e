/** Converts a step with `xray:` or `inside:` to a form or a scheduling close-up, or else to plain Details. */
import type { LessonMoment } from '../../../lessons/format/lesson-moment.ts';
import type { LessonStep, XrayView } from '../../../lessons/format/lesson.ts';
import { kindOfPart } from '../../../lessons/format/measure.ts';
import { interpolateVariables } from '../../../lessons/format/pattern.ts';
import type { Direction } from '../../narration/direction.ts';
import { formNamed } from '../../forms/catalog.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { OPTION_PREFIXES, parseSubjects } from '../parse-subjects.ts';
import { HIGHLIGHTING, type Picture, PICTURES, type Rules } from './table.ts';

interface Candidate {
  readonly find: Picture['find'];
  /** Today's subjects and the marks, with variables. */
  readonly terms: readonly string[];
  /** The indices of the old subjects that it has no rule for. */
  readonly leftovers: readonly number[];
}

interface Conversion {
  readonly old: XrayView;
  /** `PART VIEW` */
  readonly name: string;
  /** The best first. Empty if the step opens Details. */
  readonly candidates: readonly Candidate[];
}

const ADD_ON_POD =
  /^pods\/[^/]+\/(coredns|ingress|headlamp|prometheus-operator|prometheus|alertmanager|logstash|filebeat|elasticsearch)/;

const prefixOf = (term: string): string => /^([a-z-]+):/.exec(term)?.[1] ?? '';

function termsFor(subject: string, rules: Rules): readonly string[] | undefined {
  for (const [patterns, terms] of Object.entries(rules))
    for (const pattern of patterns.split(' ')) {
      const match = new RegExp(`^${pattern.replaceAll('*', '(.+)')}$`).exec(subject);
      if (match)
        return terms
          .split(' ')
          .map((term) => term.replaceAll(/\$(\d)/g, (_, n: string) => match[Number(n)] ?? ''));
    }
  return undefined;
}

function candidateOf({ opens, find, rules }: Picture, subjects: readonly string[]): Candidate {
  const converted = subjects.map((subject) => termsFor(subject, rules));
  const own = converted.flatMap((terms) => terms ?? []);
  const replaced = own.map(prefixOf).filter((prefix) => prefix !== '' && !OPTION_PREFIXES.includes(prefix));
  return {
    find,
    terms: [...opens.split(' ').filter((term) => !replaced.includes(prefixOf(term))), ...own],
    leftovers: converted.flatMap((terms, i) => (terms ? [] : i)),
  };
}

const conversions = new WeakMap<LessonStep, Conversion>();

function conversionOf(step: LessonStep): Conversion | undefined {
  const old = step.inside === '' ? step.xray : { part: 'inside', view: '', about: step.inside };
  const known = conversions.get(step);
  if (old === null || known) return known;
  const name = `${ADD_ON_POD.exec(old.part)?.[1] ?? kindOfPart(old.part)} ${old.view}`;
  const [, ...pictures] = PICTURES.find(([view]) => view.test(name)) ?? [];
  const candidates = pictures
    .map((picture) => candidateOf(picture, step.subjects))
    .toSorted((a, b) => a.leftovers.length - b.leftovers.length);
  conversions.set(step, { old, name, candidates });
  return { old, name, candidates };
}

/** The inside view that a step opens, because no form replaces it. */
export function detailsOf(step: LessonStep): XrayView | null {
  const conversion = conversionOf(step);
  if (conversion === undefined || conversion.candidates.length > 0) return null;
  // The scheduler's queues are a view of their own only in Present.
  return /^kube-scheduler (?:queues)?$/.test(conversion.name)
    ? { ...conversion.old, view: 'details' }
    : conversion.old;
}

/** The indices in `step.subjects` of the old subjects that point at nothing any more. */
export function unconvertedSubjects(step: LessonStep): readonly number[] {
  const conversion = conversionOf(step);
  if (conversion === undefined || HIGHLIGHTING.test(conversion.name)) return [];
  return conversion.candidates[0]?.leftovers ?? [...step.subjects.keys()];
}

function directionWith(terms: readonly string[], isQuestion: boolean, following?: string): Direction {
  const subjects = terms.filter((term) => !term.startsWith('#'));
  const { form, ...direction } = parseSubjects(subjects, false);
  // A close-up would play the decision that the question asks about.
  if (form === undefined) return isQuestion ? { subjects: direction.subjects } : direction;
  const { options = [], conclusions = [] } = formNamed(form.name) ?? {};
  // A form stops at the first stage that it is given, but an old step goes on to its last.
  const reached = options.findLast((option) => option.startsWith('reached:') && form.flags.includes(option));
  const flags = [
    ...form.flags.filter((flag) => flag === reached || !flag.startsWith('reached:')),
    ...(isQuestion ? conclusions : []),
  ];
  const marks = [...new Set(terms.filter((term) => term.startsWith('#')))].map((term) =>
    term.slice(1).split('|'),
  );
  return { ...direction, form: { ...form, flags, marks, following } };
}

/** Undefined unless the step is an old one that opens a picture. If the run has nothing for it, it shows the cluster. */
export function convertedDirectionOf(
  trace: TraceWindow,
  { step, names, standUs }: LessonMoment,
): Direction | undefined {
  const { old, candidates = [] } = conversionOf(step) ?? {};
  if (old === undefined || candidates.length === 0) return undefined;
  const fill = (text: string) => interpolateVariables(text, names);
  const [part, about, subjects] = [fill(old.part), fill(old.about), step.subjects.map(fill)];
  for (const { find, terms } of candidates) {
    const found = find ? find({ trace, us: standUs, part, about, subjects }) : {};
    if (found === undefined) continue;
    const filled = terms.map((term) =>
      fill(term).replaceAll(/\$([a-z]+)/g, (_, name: string) => found[name] ?? ''),
    );
    return directionWith(filled.filter(Boolean), step.ask !== null, found['following']);
  }
  return {
    subjects: [part, about, ...subjects].filter((one) => one.includes('/') || one.startsWith('kube-')),
  };
}
