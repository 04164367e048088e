/** The steps of a lesson. */
import * as v from 'valibot';
import { complaint, type Schema } from '../../base/schema/issue.ts';
import { byKey, dictionary, type Fields, isMapping, mapping } from '../../base/schema/mappings.ts';
import { convert, either, integer, list, oneOf, type Report, text } from '../../base/schema/values.ts';
import { actionSchema, durationInUs, offeredActionSchema } from './action-schema.ts';
import { answerSchema, conditionSchema, measureSchema } from './condition-schema.ts';
import {
  type Choice,
  HINTS_MAX,
  type LessonAction,
  type LessonStep,
  type Question,
  STEP_CHAPTERS,
  type StepChapter,
  type StepKind,
} from './lesson.ts';
import { checksSchema, manifestSchema } from './manifest-schema.ts';
import type { WrittenStep } from './step-manifests.ts';
import { stepViewOf, VIEW_ENTRIES } from './step-view-schema.ts';

/** `3`, or `{ value: 0, text: none }` where the value has a name. */
const choice: Schema<Choice> = either(
  isMapping,
  mapping({ value: text, text }),
  convert(text, (value) => ({ value, text: '' })),
);

const NUMBER_MAX = 999;
const numbered = v.optional(oneOf(['yes', 'no']), 'yes');

/** `old-step`, or `{ step: old-step, numbered: no }` if it had no number. */
const replacedStep: Schema<LessonStep['replaces'][number]> = either(
  isMapping,
  convert(mapping({ step: text, numbered }), (old) => ({
    text: old.step,
    isNumbered: old.numbered === 'yes',
  })),
  convert(text, (id) => ({ text: id, isNumbered: true })),
);

const RUNNING = {
  do: v.optional(actionSchema),
  added: v.optional(oneOf(['yes', 'no']), 'no'),
  until: v.optional(conditionSchema),
  wait: v.optional(durationInUs),
  names: v.optional(dictionary(either(isMapping, measureSchema, text)), {}),
};

const COMMON = {
  ...RUNNING,
  stage: v.optional(actionSchema),
  chapter: v.optional(oneOf(STEP_CHAPTERS)),
  ...VIEW_ENTRIES,
  manifest: v.optional(manifestSchema),
  app: v.optional(text),
  numbered,
  number: v.optional(integer(1, NUMBER_MAX)),
  replaces: v.optional(list(replacedStep)),
};

const hints = v.optional(integer(1, HINTS_MAX));

const QUESTION = {
  hints,
  click: v.optional(oneOf(['node', 'part'])),
  choose: v.optional(list(choice)),
  answer: answerSchema,
  wrong: v.optional(dictionary(text), {}),
};

/** A step before it is related to the one before it. */
interface ListedStep extends Omit<WrittenStep, 'chapter'> {
  readonly chapter: StepChapter | undefined;
  /** What the reader may do. It becomes the action of the next step. */
  readonly offered: readonly LessonAction[];
}

type OwnPart = Partial<Pick<ListedStep, 'ask' | 'hints' | 'offered' | 'checks'>>;

const KINDS: readonly StepKind[] = ['question', 'say', 'predict', 'break', 'try', 'check', 'end'];

function actsOf({ do: action, stage }: Fields<typeof COMMON>, report: Report): readonly LessonAction[] {
  if (stage === undefined) return action === undefined ? [] : [action];
  if (action !== undefined)
    return report(complaint('cannot be combined with "do"; give it a step of its own'), 'stage');
  if (stage.kind === 'faults') return [stage];
  return report(complaint('must be a fault, such as { delay: "etcd-1 ~ etcd-2", by-ms: 500 }'), 'stage');
}

function step<Entries extends v.ObjectEntries>(
  kind: StepKind,
  entries: Entries,
  ownPartOf: (fields: Fields<Entries>, report: Report) => OwnPart = () => ({}),
): Schema<ListedStep> {
  type All = Record<StepKind, string> & Fields<typeof COMMON> & Fields<Entries>;
  return convert(
    mapping({ [kind]: text, ...COMMON, ...entries }, { ignored: KINDS }) as Schema<All>,
    (fields, report) => {
      const { ask = null, hints: hintCount = 0, offered = [], checks } = ownPartOf(fields, report);
      return {
        kind,
        text: fields[kind],
        acts: actsOf(fields, report),
        until: fields.until ?? null,
        waitInUs: fields.wait ?? 0,
        names: fields.names,
        chapter: fields.chapter,
        ...stepViewOf(fields, report),
        ...(fields.manifest && { manifestChoice: fields.manifest }),
        ...(fields.app !== undefined && { appFile: fields.app }),
        ...(checks && { checks }),
        ask,
        hints: hintCount,
        isNumbered: fields.numbered === 'yes',
        ...(fields.number !== undefined && { number: fields.number }),
        replaces: fields.replaces ?? [],
        ...(fields.added === 'yes' && { isAdded: true }),
        isStaged: fields.stage !== undefined,
        offered,
      };
    },
  );
}

function questionPartOf(fields: Fields<typeof QUESTION>, report: Report): OwnPart {
  const { click, choose, answer, wrong } = fields;
  if ((click === undefined) === (choose === undefined))
    report(complaint('needs either "click" (node or part) or "choose" (a list of values)'));
  const ask: Question = { places: click ?? choose ?? [], answer: answer.measure, at: answer.at, wrong };
  return { ask, hints: fields.hints };
}

const listedStep = byKey(
  {
    question: step('question', {}),
    say: step('say', {}),
    predict: step('predict', QUESTION, questionPartOf),
    break: step('break', { hints, offer: list(offeredActionSchema) }, (fields) => ({
      hints: fields.hints,
      offered: fields.offer,
    })),
    try: step(
      'try',
      { hints, solution: actionSchema, checks: v.optional(checksSchema) },
      (fields, report) => {
        if (fields.solution.kind !== 'kubectl')
          report(complaint('must be a command: { kubectl: … }'), 'solution');
        return { hints: fields.hints, offered: [fields.solution], checks: fields.checks };
      },
    ),
    check: step('check', QUESTION, questionPartOf),
    end: step('end', {}),
  },
  'first wins',
);

const UNSHOWN: Omit<LessonStep, 'text' | 'acts' | 'until' | 'waitInUs' | 'names'> = {
  kind: 'say',
  chapter: 'ask',
  lights: [],
  subjects: [],
  show: [],
  inside: '',
  xray: null,
  view: 'cluster',
  layer: 'control',
  depth: null,
  ask: null,
  hints: 0,
  isNumbered: false,
  replaces: [],
  isStaged: false,
};

export const setupSchema: Schema<readonly LessonStep[]> = convert(list(mapping(RUNNING)), (steps) =>
  steps.map(({ do: action, until = null, wait = 0, names, added }, i) => ({
    ...UNSHOWN,
    ...(added === 'yes' && { isAdded: true }),
    text: `setup ${i + 1}`,
    acts: action === undefined ? [] : [action],
    until,
    waitInUs: wait,
    names,
  })),
);

export const stepsSchema: Schema<readonly WrittenStep[]> = convert(list(listedStep), (steps, report) => {
  let chapter: StepChapter = 'ask';
  return steps.map(({ offered: _offered, ...own }, i): WrittenStep => {
    const offered = steps[i - 1]?.offered ?? [];
    if (offered.length > 0 && own.acts.length > 0)
      report(
        complaint('is not allowed after an offer or a solution, which is the action of this step'),
        i,
        own.isStaged ? 'stage' : 'do',
      );
    chapter = own.chapter ?? (own.kind === 'end' ? 'end' : chapter);
    return { ...own, acts: own.acts.length > 0 ? own.acts : offered, chapter };
  });
});
