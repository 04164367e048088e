/** A step's `manifest`, and the `checks` of a task with blanks. */
import * as v from 'valibot';
import { complaint, type Schema } from '../../base/schema/issue.ts';
import { byKey, dictionary, mapping } from '../../base/schema/mappings.ts';
import { convert, integer, oneOf, oneOrMany, scalar, text } from '../../base/schema/values.ts';
import type { TaskCheck } from './lesson.ts';
import { fitting } from './step-view-schema.ts';

const FIELDS_MAX = 5;
const BLANKS_MAX = 2;
const CHECKS_MAX = 3;

/** As the lesson writes it, before its file has been read. */
export interface ManifestChoice {
  readonly file: string;
  readonly text?: string | undefined;
  readonly object?: string | undefined;
  readonly fields: readonly string[];
  readonly blanks: readonly string[];
}

export const manifestSchema: Schema<ManifestChoice> = convert(
  mapping({
    file: text,
    text: v.optional(text),
    object: v.optional(text),
    fields: v.optional(oneOrMany(text), []),
    blanks: v.optional(fitting(BLANKS_MAX, oneOrMany(text)), []),
  }),
  (choice, report) => {
    const count = new Set([...choice.fields, ...choice.blanks]).size;
    if (count === 0) return report(complaint('needs "fields": the paths to show, such as spec.replicas'));
    return count > FIELDS_MAX
      ? report(complaint(`has ${count} fields and blanks; at most ${FIELDS_MAX} fit on the page`))
      : choice;
  },
);

const count = v.optional(integer(0, 1000));

/** The grader takes JSONPaths, which have list indexes in brackets. */
const jsonPathOf = (path: string): string => path.replaceAll(/\.(\d+)(?=\.|$)/g, '[$1]');

const objectCheck = convert(
  mapping({
    text,
    object: text,
    has: v.optional(dictionary(scalar), {}),
    count,
    ready: v.optional(oneOf(['yes', 'no']), 'no'),
    endpoints: count,
  }),
  (check): TaskCheck => ({
    text: check.text,
    condition: {
      kind: 'objects',
      key: check.object,
      has: Object.fromEntries(
        Object.entries(check.has).map(([path, value]) => [jsonPathOf(path), [String(value)]]),
      ),
      count: [String(check.count ?? '>= 1')],
      isReady: check.ready === 'yes',
      endpoints: check.endpoints === undefined ? [] : [String(check.endpoints)],
      labels: {},
      where: {},
      lacks: {},
      unchanged: [],
      includesTerminatingPods: false,
      when: 'now',
    },
  }),
);

const commandCheck = convert(
  mapping({ text, run: text, prints: v.optional(oneOrMany(text), []) }),
  ({ text: id, run, prints }): TaskCheck => ({
    text: id,
    condition: { kind: 'command', line: run.trimEnd(), prints, files: {}, exit: ['0'], omits: [] },
  }),
);

export const checksSchema: Schema<readonly TaskCheck[]> = fitting(
  CHECKS_MAX,
  oneOrMany(byKey({ object: objectCheck, run: commandCheck })),
);
