/** `lesson.yaml` and `scene.yaml`. docs/reference/lesson-format.md describes them. */
import * as v from 'valibot';
import { complaint, expected, type Schema, sentence } from '../../base/schema/issue.ts';
import { dictionary, mapping } from '../../base/schema/mappings.ts';
import { convert, integer, list, oneOf, text } from '../../base/schema/values.ts';
import { presetName, readPreset } from '../../protocol/presets.ts';
import { conditionSchema } from './condition-schema.ts';
import { dialSchema } from './dial-schema.ts';
import { EXAM_DOMAINS, LESSON_TOPICS, type Lesson } from './lesson.ts';
import { withManifests } from './step-manifests.ts';
import { setupSchema, stepsSchema } from './step-schema.ts';
import { fitting } from './step-view-schema.ts';

export type Plan = Omit<Lesson, 'id' | 'texts'>;

export const EMPTY_PLAN: Plan = {
  minutes: 1,
  course: { number: '', exams: [], after: [], asks: [], keywords: '' },
  world: 'standard',
  goal: [],
  summary: { terms: [], commands: [], docs: '' },
  renamed: {},
  setup: [],
  steps: [],
};

const SUMMARY_ITEMS_MAX = 4;
const NUMBER = expected('a number such as 30, or 30b for another lesson on the same topic');
const URL = expected('a URL that starts with https://');

/** The name of a preset, as it was written. */
export const presetSchema: Schema<string> = convert(text, (name, report) => {
  try {
    readPreset(name);
    return name;
  } catch (error) {
    return report(sentence((error as Error).message));
  }
});

/** Sorts the add-ons, because saved work is found by the name of its world. */
const world = convert(presetSchema, (name) => {
  const { base, addOns } = readPreset(name);
  return presetName(base, addOns);
});

const goal = convert(list(conditionSchema), (conditions, report) =>
  conditions.map((condition, i) =>
    condition.kind === 'object' ? condition : report(complaint('must be an "object" or "gone" condition'), i),
  ),
);

const summaryItems = v.optional(fitting(SUMMARY_ITEMS_MAX, list(text)));

const lessonFields = mapping({
  minutes: integer(1, 10),
  number: v.optional(
    convert(text, (number, report) => (/^[1-9]\d?[b-z]?$/.test(number) ? number : report(NUMBER))),
  ),
  topic: v.optional(oneOf(LESSON_TOPICS)),
  exams: v.optional(list(oneOf(EXAM_DOMAINS)), []),
  after: v.optional(list(text), []),
  asks: v.optional(list(text), []),
  keywords: v.optional(text, ''),
  world: v.optional(world, EMPTY_PLAN.world),
  goal,
  setup: v.optional(setupSchema, []),
  steps: stepsSchema,
  terms: summaryItems,
  commands: summaryItems,
  docs: v.optional(v.pipe(v.string(URL), v.regex(/^https:\/\/\S+$/, URL))),
  dial: v.optional(dialSchema(world)),
  renamed: v.optional(dictionary(mapping({ now: text, was: text })), {}),
});

export const lessonSchema: Schema<Plan> = convert(lessonFields, (fields, report) => {
  const { number = '', topic, exams, after, asks, keywords, terms, commands, docs, ...plan } = fields;
  const inSummary = (['commands', 'docs', 'dial'] as const).find((key) => fields[key] !== undefined);
  if (terms === undefined && inSummary !== undefined)
    report(complaint('is part of the summary, which also needs "terms"'), inSummary);
  return {
    ...plan,
    steps: withManifests(plan.setup, plan.steps, report),
    course: { number, topic, exams, after, asks, keywords },
    summary: { terms: terms ?? [], commands: commands ?? [], docs: docs ?? '' },
  };
});

export const sceneSchema: Schema<Plan> = convert(mapping({ steps: stepsSchema }), ({ steps }, report) => ({
  ...EMPTY_PLAN,
  steps: withManifests([], steps, report),
}));
