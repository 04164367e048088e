import type { FileProblem } from '../../base/schema/file-problem.ts';
import { dialTextIds } from './dial.ts';
import { hasBlanks } from './has-blanks.ts';
import type { Lesson, LessonLocale, LessonStep } from './lesson.ts';
import { shortNameOf } from './pattern.ts';

type LinesOf = Readonly<Record<LessonLocale, ReadonlyMap<string, number>>>;

const WORDS_MAX = 40;
const NOTES_WORDS_MAX = 120;
const LIGHTS_MAX = 7;
const SENTENCES_MAX = 4;
const LOCALES: readonly LessonLocale[] = ['en', 'zh-CN'];

/** What every lesson has to be: one question, a guess before it matters, something to break, a check, short sentences, both languages. */
export function checkLesson(lesson: Lesson, lines: LinesOf): readonly FileProblem[] {
  return [...planProblems(lesson), ...textProblems(lesson, lines)].map((problem) => ({
    ...problem,
    file: `${lesson.id}/${problem.file}`,
  }));
}

/** What the answer to a misconception has to be: so short that nobody loses the lesson over it. */
export function checkCounterexample(scene: Lesson, lines: LinesOf): readonly FileProblem[] {
  const { steps } = scene;
  const isShort = steps.length >= 2 && steps.length <= SENTENCES_MAX;
  const plan = [
    isShort ? '' : `a counter-world is told in 2 to ${SENTENCES_MAX} sentences, not ${steps.length}`,
    steps.every(({ kind }, i) => kind === (i === steps.length - 1 ? 'end' : 'say'))
      ? ''
      : 'a counter-world has steps "say", and "end" as the last',
  ];
  return [
    ...plan.filter((text) => text !== '').map((text) => ({ file: 'scene.yaml', line: 1, text })),
    ...textProblems(scene, lines),
  ].map((problem) => ({ ...problem, file: `${scene.id}/${problem.file}` }));
}

const inPlan = (text: string): FileProblem => ({ file: 'lesson.yaml', line: 1, text });

function planProblems({ steps, goal, dial }: Lesson): readonly FileProblem[] {
  const count = (kind: LessonStep['kind']) => steps.filter((step) => step.kind === kind).length;
  const told = steps.flatMap((step) => [step, ...step.replaces]).map(({ text }) => text);
  const twice = told.find((text, i) => told.indexOf(text) !== i);
  const found = [
    count('question') !== 1 || steps[0]?.kind !== 'question'
      ? 'a lesson has one question, and it is the first step'
      : '',
    count('end') !== 1 || steps.at(-1)?.kind !== 'end' ? 'a lesson has one end, and it is the last step' : '',
    count('predict') === 0 ? 'a lesson asks for a prediction: add a step "predict"' : '',
    count('break') === 0 ? 'a lesson gives something to break: add a step "break"' : '',
    count('check') === 0 ? 'a lesson checks what was understood: add a step "check"' : '',
    goal.length === 0 ? 'a lesson has a goal: how the cluster is at its end' : '',
    twice === undefined ? '' : `two steps are called "${twice}"; each needs a text of its own`,
    dialProblem(dial, steps),
    ...steps.map((_, i) => stepProblem(steps, i)),
    ...steps.map((step, i) => recallProblem(step, steps.slice(0, i))),
  ];
  return found.filter((text) => text !== '').map(inPlan);
}

const CAPTION_KINDS: readonly LessonStep['kind'][] = ['say', 'end'];

function dialProblem(dial: Lesson['dial'], steps: readonly LessonStep[]): string {
  const id = dial && 'subjects' in dial ? dial.step : undefined;
  return id === undefined || steps.some(({ text, kind }) => text === id && CAPTION_KINDS.includes(kind))
    ? ''
    : `the dial is at "${id}", which is no "say" or "end" step`;
}

function recallProblem({ text, kind, recalls: id }: LessonStep, earlier: readonly LessonStep[]): string {
  if (id === undefined) return '';
  if (!CAPTION_KINDS.includes(kind))
    return `"${text}" recalls a step, which only a "say" or "end" step can do`;
  return earlier.find((step) => step.text === id)?.subjects.some((subject) => subject.includes(':'))
    ? ''
    : `"${text}" recalls "${id}", which is no earlier step with a form`;
}

/** What is wrong with one step among the others; empty if nothing is. */
function stepProblem(steps: readonly LessonStep[], i: number): string {
  const step = steps[i] as LessonStep;
  const at = step.ask?.at ?? '';
  const decisive = at === '' ? steps[i + 1] : steps.slice(i + 1).find((later) => later.text === at);
  if (at !== '' && decisive === undefined)
    return `"${step.text}" has its answer at "${at}", which is no later step`;
  const span = spanProblem(steps.slice(0, i + 1), step);
  if (span !== '') return span;
  const unknown = sincesOf(step).find((since) => !isBefore(steps, since, at === '' ? step.text : at));
  if (unknown !== undefined) return `"${step.text}" counts since "${unknown}", which is no earlier step`;
  const vague = stateProblem(step, steps[i + 1]);
  if (vague !== '') return vague;
  if (step.kind === 'predict' && !isEvent(decisive))
    return `"${step.text}" is no prediction: the step that decides it neither does anything nor waits for an event`;
  const lit = step.lights.length + step.subjects.length;
  return lit > LIGHTS_MAX
    ? `"${step.text}" lights ${lit} things; nobody can follow more than ${LIGHTS_MAX}`
    : '';
}

/** Minutes and seconds lie between two steps. */
function spanProblem(until: readonly LessonStep[], { text, ask }: LessonStep): string {
  if (ask?.answer.kind !== 'minutes' && ask?.answer.kind !== 'seconds') return '';
  const { kind, since } = ask.answer;
  return isSpan(until, since, ask.at)
    ? ''
    : `"${text}" counts ${kind}: from an earlier step ("${kind}-since") to a later one ("at")`;
}

/** What is to be reached is a state of the cluster, and no passing event. */
function stateProblem(step: LessonStep, next: LessonStep | undefined): string {
  const { kind, text, until } = step;
  if (kind === 'end' && until !== null && until.kind !== 'object')
    return `"${text}" waits for the goal, and besides only for how things are: object or gone`;
  return kind === 'try' && !hasBlanks(step) && next?.until?.kind !== 'object' && next?.kind !== 'end'
    ? `"${text}" can be reached in any way, so the step behind it waits for how things are: object or gone`
    : '';
}

const isBefore = (steps: readonly LessonStep[], text: string, other: string): boolean =>
  steps.some((step, i) => step.text === text && steps.slice(i + 1).some((later) => later.text === other));

/** Steps since which this one counts messages. */
const sincesOf = ({ ask, names }: LessonStep): readonly string[] =>
  [ask?.answer, ...Object.values(names)].flatMap((measure) =>
    typeof measure === 'object' && (measure.kind === 'messages' || measure.kind === 'receivers')
      ? measure.since || []
      : [],
  );

const isSpan = (before: readonly LessonStep[], since: string, at: string): boolean =>
  at !== '' && before.some((step) => step.text === since);

const isEvent = (step: LessonStep | undefined): boolean =>
  step !== undefined && (step.acts.length > 0 || step.until !== null || step.waitInUs > 0);

/** Ids of all texts that a lesson needs. */
function textIdsOf({ steps, course, summary, dial }: Lesson): ReadonlySet<string> {
  return new Set([
    ...course.asks,
    ...summary.terms,
    ...(dial === undefined ? [] : dialTextIds(dial)),
    ...steps.flatMap((step) => {
      const choices = Array.isArray(step.ask?.places) ? step.ask.places.map((choice) => choice.text) : [];
      const misconceptions = Object.values(step.ask?.wrong ?? {}).map((id) => `${step.text}.${id}`);
      const after = step.ask === null ? [] : [`${step.text}.after`];
      const offers = [...step.acts, ...(step.checks ?? [])].map(({ text }) => text);
      const hints = Array.from({ length: step.hints }, (_, i) => `${step.text}.hint-${i + 1}`);
      const stage = step.isStaged ? [`${step.text}.stage`] : [];
      return [step.text, ...choices, ...misconceptions, ...after, ...offers, ...hints, ...stage].filter(
        (id) => id !== '',
      );
    }),
  ]);
}

function textProblems(lesson: Lesson, lines: LinesOf): readonly FileProblem[] {
  const wanted = textIdsOf(lesson);
  const notes = new Set(lesson.steps.map((step) => `${step.text}.notes`));
  // `ID.name` is the step's label in presenter mode.
  const allowed = new Set([...wanted, ...notes, ...lesson.steps.map((step) => `${step.text}.name`)]);
  const question = lesson.steps[0]?.text ?? '';
  const nameable = new Set([
    'answer',
    'said',
    ...Object.keys(lesson.renamed),
    ...[...lesson.setup, ...lesson.steps].flatMap((step) =>
      Object.keys(step.names).flatMap((name) => [name, shortNameOf(name)]),
    ),
  ]);
  return LOCALES.flatMap((locale) => {
    const file = `${locale}.md`;
    const { said } = lesson.texts[locale];
    const missing = [...wanted].filter((id) => said[id] === undefined);
    const problems = missing.map((id) => ({ file, line: 1, text: `the text "${id}" is missing` }));
    for (const [id, { what, why }] of Object.entries(said)) {
      const line = lines[locale].get(id) ?? 1;
      const words = countWords(`${what} ${why}`);
      const unknown = placeholdersIn(`${what} ${why}`).filter((name) => !nameable.has(name));
      const wordsMax = notes.has(id) ? NOTES_WORDS_MAX : WORDS_MAX;
      if (!allowed.has(id)) problems.push({ file, line, text: `no step says "${id}"` });
      if (words > wordsMax)
        problems.push({ file, line, text: `"${id}" has ${words} words; ${wordsMax} are allowed` });
      for (const name of unknown)
        problems.push({ file, line, text: `"${id}" speaks of {${name}}, which no step names` });
      if (id === question && lesson.steps[0]?.kind === 'question' && !/[?？]$/.test(what))
        problems.push({ file, line, text: `"${id}" is the lesson's question and ends with a question mark` });
    }
    return problems;
  });
}

const placeholdersIn = (text: string): readonly string[] =>
  [...text.matchAll(/\{(\w+)\}/g)].map((found) => found[1] ?? '');

/** Two Chinese characters count as a word. */
export function countWords(text: string): number {
  const characters = text.match(/\p{Script=Han}/gu)?.length ?? 0;
  const others = text
    .replaceAll(/\p{Script=Han}/gu, ' ')
    .split(/\s+/)
    .filter((word) => /[\p{L}\p{N}]/u.test(word)).length;
  return Math.ceil(characters / 2) + others;
}
