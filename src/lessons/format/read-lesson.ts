import { isMap } from 'yaml';
import { presetName, readPreset } from '../../protocol/presets.ts';
import { checkCounterexample, checkLesson } from './check-lesson.ts';
import {
  type Choice,
  HINTS_MAX,
  type Lesson,
  type LessonAction,
  type LessonStep,
  type Question,
  type StepChapter,
  type StepKind,
} from './lesson.ts';
import { readLessonAction } from './read-action.ts';
import { readCondition, readMeasure } from './read-condition.ts';
import { COURSE_FIELDS, readCourse } from './read-course.ts';
import { readStepView, VIEW_FIELDS } from './read-step-view.ts';
import { readSummary, SUMMARY_FIELDS } from './read-summary.ts';
import { readTexts } from './read-texts.ts';
import {
  reportProblem,
  yamlFields,
  yamlItems,
  yamlNumber,
  openYaml,
  type YamlCursor,
  type LessonProblem,
  yamlString,
  yamlEnum,
} from './yaml-cursor.ts';

/** The three files of a lesson's folder, as text. */
export interface LessonFiles {
  readonly id: string;
  readonly yaml: string;
  readonly en: string;
  readonly chinese: string;
}

const KINDS: readonly StepKind[] = ['question', 'say', 'predict', 'break', 'try', 'check', 'end'];
const CHAPTERS: readonly StepChapter[] = ['ask', 'store', 'control', 'choose', 'start', 'end'];
const OF_ALL = ['do', 'stage', 'until', 'names', 'chapter', ...VIEW_FIELDS, 'numbered'];
/** Where the reader is waited for. */
const OF_TURNS = ['hints'];
const OF_QUESTIONS = ['click', 'choose', 'answer', 'wrong'];

export interface ReadLesson {
  readonly lesson: Lesson;
  readonly problems: readonly LessonProblem[];
}

/** Reads a lesson and holds it to the contract; whoever shows it must look at the problems first. */
export const readLesson = (files: LessonFiles): ReadLesson =>
  readFiles(files, { name: 'lesson.yaml', readPlan, check: checkLesson });

/** Reads the short run that answers a misconception: sentences only, in whatever world the lesson has. */
export const readCounterexample = (files: LessonFiles): ReadLesson =>
  readFiles(files, { name: 'scene.yaml', readPlan: readScene, check: checkCounterexample });

function readFiles(
  files: LessonFiles,
  as: {
    readonly name: string;
    readonly readPlan: (whole: YamlCursor) => Plan;
    readonly check: typeof checkLesson;
  },
): ReadLesson {
  const problems: LessonProblem[] = [];
  const { id } = files;
  const en = readTexts(`${id}/en.md`, files.en, problems);
  const chinese = readTexts(`${id}/zh-CN.md`, files.chinese, problems);
  const texts = { en: en.texts, 'zh-CN': chinese.texts };
  const place = openYaml(`${id}/${as.name}`, files.yaml, problems);
  const lesson: Lesson = { id, texts, ...(place === undefined ? EMPTY : as.readPlan(place)) };
  // A file that cannot be read would bring complaints about everything that is not in it.
  if (problems.length === 0) problems.push(...as.check(lesson, { en: en.lines, 'zh-CN': chinese.lines }));
  return { lesson, problems };
}

type Plan = Omit<Lesson, 'id' | 'texts'>;
const EMPTY: Plan = {
  minutes: 1,
  course: readCourse(new Map()),
  world: 'standard',
  goal: [],
  summary: readSummary(new Map()),
  renamed: {},
  steps: [],
};

function readPlan(whole: YamlCursor): Plan {
  const fields = yamlFields(whole, [
    'minutes',
    ...COURSE_FIELDS,
    'world',
    'goal',
    'steps',
    ...SUMMARY_FIELDS,
    'renamed',
  ]);
  for (const name of ['minutes', 'goal', 'steps'])
    if (!fields.has(name)) reportProblem(whole, `the lesson needs "${name}"`);
  const minutes = fields.get('minutes');
  const world = fields.get('world');
  const goal = fields.get('goal');
  return {
    minutes: minutes === undefined ? 1 : yamlNumber(minutes, 1, 10),
    course: readCourse(fields),
    summary: readSummary(fields),
    renamed: readRenamed(fields.get('renamed')),
    world: world === undefined ? 'standard' : readWorld(world),
    goal: (goal === undefined ? [] : yamlItems(goal)).flatMap((item) => {
      const condition = readCondition(item);
      if (condition !== null && condition.kind !== 'object')
        reportProblem(item, `${item.path} must be about how things are: object or gone`);
      return condition === null ? [] : [condition];
    }),
    steps: readSteps(fields.get('steps')),
  };
}

function readRenamed(renamed: YamlCursor | undefined): Lesson['renamed'] {
  if (renamed === undefined) return {};
  return Object.fromEntries(
    [...yamlFields(renamed)].map(([name, place]) => {
      const fields = yamlFields(place, ['now', 'was']);
      if (fields.size < 2) reportProblem(place, `${place.path} needs "now" and "was"`);
      return [name, { now: textOrNone(fields.get('now')), was: textOrNone(fields.get('was')) }];
    }),
  );
}

function readScene(whole: YamlCursor): Plan {
  const steps = yamlFields(whole, ['steps']).get('steps');
  if (steps === undefined) reportProblem(whole, 'the scene needs "steps"');
  return { ...EMPTY, steps: readSteps(steps) };
}

function readSteps(steps: YamlCursor | undefined): readonly LessonStep[] {
  let chapter: StepChapter = 'ask';
  let offered: readonly LessonAction[] = [];
  return (steps === undefined ? [] : yamlItems(steps)).map((item) => {
    const read = readStep(item, { chapter, offered });
    ({ chapter } = read.step);
    ({ offered } = read);
    return read.step;
  });
}

/** Whatever order its add-ons have: a session is found again by the name of its world. */
function readWorld(place: YamlCursor): string {
  try {
    const { base, addOns } = readPreset(yamlString(place));
    return presetName(base, addOns);
  } catch (error) {
    reportProblem(place, error instanceof Error ? error.message : String(error));
    return EMPTY.world;
  }
}

/** What a step offers is done before the next one: there its consequences are told. */
function readStep(
  place: YamlCursor,
  before: { readonly chapter: StepChapter; readonly offered: readonly LessonAction[] },
): { readonly step: LessonStep; readonly offered: readonly LessonAction[] } {
  const fields = yamlFields(place, [...KINDS, ...OF_ALL, ...OF_TURNS, ...OF_QUESTIONS, 'offer', 'solution']);
  const kind = KINDS.find((name) => fields.has(name));
  if (kind === undefined) reportProblem(place, `${place.path} must be one of: ${KINDS.join(', ')}`);
  const text = fields.get(kind ?? '');
  const asks = kind === 'predict' || kind === 'check';
  for (const name of strangersTo(kind)) {
    const field = fields.get(name);
    if (field !== undefined) reportProblem(field, `a step "${kind}" has no "${name}"`);
  }
  const until = fields.get('until');
  const chapter = fields.get('chapter');
  const usual = endsWith(kind) ?? before.chapter;
  const step: LessonStep = {
    kind: kind ?? 'say',
    text: textOrNone(text),
    acts: readActions(place, fields, before.offered),
    until: until === undefined ? null : readCondition(until),
    names: readNames(fields.get('names')),
    chapter: chapter === undefined ? usual : yamlEnum(chapter, CHAPTERS),
    ...readStepView(fields),
    ask: asks ? readQuestion(place, fields) : null,
    hints: readHints(fields.get('hints')),
    isNumbered: isNumbered(fields.get('numbered')),
    isStaged: fields.has('stage'),
  };
  return { step, offered: readOffered(place, kind, fields) };
}

const isNumbered = (numbered: YamlCursor | undefined): boolean =>
  numbered === undefined || yamlEnum(numbered, ['yes', 'no']) === 'yes';

const readHints = (hints: YamlCursor | undefined): number =>
  hints === undefined ? 0 : yamlNumber(hints, 1, HINTS_MAX);

/** Fields that only other kinds of steps have. */
function strangersTo(kind: string | undefined): readonly string[] {
  if (kind === 'predict' || kind === 'check') return ['offer', 'solution'];
  if (kind === 'break') return [...OF_QUESTIONS, 'solution'];
  if (kind === 'try') return [...OF_QUESTIONS, 'offer'];
  return [...OF_QUESTIONS, ...OF_TURNS, 'offer', 'solution'];
}

function readOffered(
  place: YamlCursor,
  kind: StepKind | undefined,
  fields: ReadonlyMap<string, YamlCursor>,
): readonly LessonAction[] {
  if (kind === 'break') return readOffer(place, fields.get('offer'));
  if (kind !== 'try') return [];
  const solution = fields.get('solution');
  const act = solution === undefined ? null : readLessonAction(solution, false);
  if (act?.kind === 'kubectl') return [act];
  reportProblem(solution ?? place, `${place.path} needs a "solution" that can be typed: { kubectl: … }`);
  return [];
}

const textOrNone = (place: YamlCursor | undefined): string => (place === undefined ? '' : yamlString(place));

/** The last step has a chapter of its own. */
const endsWith = (kind: string | undefined): StepChapter | undefined => (kind === 'end' ? 'end' : undefined);

/** What is done before a step: by itself, or what the step before has offered. */
function readActions(
  place: YamlCursor,
  fields: ReadonlyMap<string, YamlCursor>,
  offered: readonly LessonAction[],
): readonly LessonAction[] {
  const stage = fields.get('stage');
  const act = fields.get('do') ?? stage;
  if (act === undefined) return offered;
  if (stage !== undefined && stage !== act)
    reportProblem(stage, `${place.path} does something already; give the stage direction a step of its own`);
  if (offered.length > 0)
    reportProblem(act, `${place.path} follows an offer, which is what is done before it; leave "do" out`);
  const done = readLessonAction(act, false);
  if (act === stage && done !== null && done.kind !== 'faults')
    reportProblem(act, `${act.path} arranges faults, such as { delay: "etcd-1 ~ etcd-2", by-ms: 500 }`);
  return done === null ? offered : [done];
}

function readNames(names: YamlCursor | undefined): LessonStep['names'] {
  if (names === undefined) return {};
  return Object.fromEntries(
    [...yamlFields(names)].map(([name, what]) => [
      name,
      isMap(what.node) ? (readMeasure(what) ?? '') : yamlString(what),
    ]),
  );
}

function readOffer(place: YamlCursor, offer: YamlCursor | undefined): readonly LessonAction[] {
  if (offer === undefined) {
    reportProblem(place, `${place.path} has nothing to break: give it an "offer"`);
    return [];
  }
  return yamlItems(offer).flatMap((item) => readLessonAction(item, true) ?? []);
}

function readQuestion(place: YamlCursor, fields: ReadonlyMap<string, YamlCursor>): Question | null {
  const click = fields.get('click');
  const choose = fields.get('choose');
  const answer = fields.get('answer');
  const wrong = fields.get('wrong');
  if ((click === undefined) === (choose === undefined)) {
    reportProblem(place, `${place.path} needs either "click" (node or part) or "choose" (a list of values)`);
    return null;
  }
  if (answer === undefined) {
    reportProblem(place, `${place.path} needs an "answer": where the run shows it`);
    return null;
  }
  const measure = readMeasure(answer);
  if (measure === null) return null;
  const at = yamlFields(answer).get('at');
  return {
    places:
      click === undefined
        ? yamlItems(choose as YamlCursor).map(readChoice)
        : yamlEnum(click, ['node', 'part'] as const),
    answer: measure,
    at: at === undefined ? '' : yamlString(at),
    wrong:
      wrong === undefined
        ? {}
        : Object.fromEntries([...yamlFields(wrong)].map(([value, id]) => [value, yamlString(id)])),
  };
}

/** `3`, or `{ value: 0, text: none }` where the value has a name. */
function readChoice(place: YamlCursor): Choice {
  if (isMap(place.node)) {
    const fields = yamlFields(place, ['value', 'text']);
    const value = fields.get('value');
    const text = fields.get('text');
    if (value === undefined || text === undefined)
      reportProblem(place, `${place.path} needs a "value" and a "text"`);
    return {
      value: value === undefined ? '' : yamlString(value),
      text: textOrNone(text),
    };
  }
  return { value: yamlString(place), text: '' };
}
