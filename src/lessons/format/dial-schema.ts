/** The `dial` of a lesson. */
import * as v from 'valibot';
import { complaint, type Schema } from '../../base/schema/issue.ts';
import { byKey, dictionary, hasKey, mapping } from '../../base/schema/mappings.ts';
import {
  boolean,
  convert,
  either,
  integer,
  list,
  listUpTo,
  oneOf,
  oneOrMany,
  text,
} from '../../base/schema/values.ts';
import type { Report } from '../../base/schema/values.ts';
import { type Counter, MEMBER_STATES, POD_STATES } from '../../protocol/experiment.ts';
import { ACTIONS, durationInUs } from './action-schema.ts';
import { durationOf } from './dial.ts';
import { DIAL_COLORS, DIAL_MEASURES, type Dial, type DialStep, type PlotDial } from './lesson.ts';

const VALUES_MAX = 9;
const SERIES_MAX = 5;
const COLUMNS_MAX = 120;
const CONTROL_PLANES_MAX = 7;

const wait = convert(
  mapping({ wait: durationInUs }),
  (fields): DialStep => ({ kind: 'wait', durationInUs: fields.wait }),
);
const mark = convert(mapping({ mark: text }), (fields): DialStep => ({ kind: 'mark', text: fields.mark }));
const anything = v.optional(text, '*');

const counter: Schema<Counter> = byKey<Counter>({
  objects: convert(
    mapping({
      objects: text,
      has: v.optional(dictionary(oneOrMany(text)), {}),
      state: v.optional(oneOf(POD_STATES)),
      sum: v.optional(text),
    }),
    ({ objects, ...fields }) => ({ kind: 'objects', key: objects, ...fields }),
  ),
  responses: convert(mapping({ responses: oneOrMany(text) }), ({ responses }) => ({
    kind: 'responses',
    statuses: responses,
  })),
  messages: convert(mapping({ messages: text, from: anything, to: anything }), ({ messages, ...ends }) => ({
    kind: 'messages',
    verb: messages,
    ...ends,
  })),
  members: convert(mapping({ members: oneOf(MEMBER_STATES) }), ({ members }) => ({
    kind: 'members',
    state: members,
  })),
});

const series = convert(
  mapping({ text, color: oneOf(DIAL_COLORS), count: counter }),
  ({ count, ...fields }) => ({
    ...fields,
    counter: count,
  }),
);

const figure = convert(
  mapping({ measure: oneOf(DIAL_MEASURES), count: counter, reaches: v.optional(integer(1, 1000), 1) }),
  ({ count, ...fields }) => ({ ...fields, counter: count }),
);

function checkValues(dial: Dial, report: Report): void {
  const { values, start, setsControlPlanes, setup, run } = dial;
  const worlds = 'worlds' in dial ? dial.worlds : undefined;
  if (worlds && worlds.length !== values.length)
    report(complaint('needs one preset for each value'), 'worlds');
  if (values.length < 2 || new Set(values).size < values.length)
    report(complaint('needs at least two values, all different'), 'values');
  else if (!values.includes(start)) report(complaint('must be one of "values"'), 'start');
  if (
    setsControlPlanes &&
    !values.every((value) => /^\d$/.test(value) && +value >= 1 && +value <= CONTROL_PLANES_MAX)
  )
    report(complaint(`must be numbers of machines, from 1 to ${CONTROL_PLANES_MAX}`), 'values');
  if (!setsControlPlanes && !worlds && !JSON.stringify([setup, run]).includes('{value}'))
    report(complaint('does not use {value} in "setup" or "run"'));
}

function checkPlot({ run, intervalInUs, plot }: PlotDial, report: Report): void {
  const columns = durationOf(run) / intervalInUs;
  const uneven = run.findIndex((step) => step.kind === 'wait' && step.durationInUs % intervalInUs !== 0);
  if (!(columns >= 1 && columns <= COLUMNS_MAX))
    report(complaint(`must divide the waits of "run" into 1 to ${COLUMNS_MAX} intervals`), 'every');
  else if (uneven >= 0) report(complaint('must wait for a multiple of "every"'), 'run', uneven);
  if (plot.length === 0) report(complaint('needs at least one series'), 'plot');
}

export function dialSchema(world: Schema<string>): Schema<Dial> {
  const shared = {
    values: listUpTo(VALUES_MAX, text),
    start: v.optional(text),
    world: v.optional(world),
    setup: v.optional(list(byKey<DialStep>({ wait, ...ACTIONS }, 'first wins')), []),
  };
  const scene = convert(
    mapping({
      ...shared,
      run: list(byKey<DialStep>({ wait, ...ACTIONS }, 'first wins')),
      subjects: list(text),
      step: v.optional(text),
      worlds: v.optional(list(world)),
    }),
    ({ start, ...fields }, report): Dial => {
      const dial = { ...fields, start: start ?? fields.values[0] ?? '', setsControlPlanes: false };
      checkValues(dial, report);
      return dial;
    },
  );
  const plot = convert(
    mapping({
      ...shared,
      'sets-control-planes': v.optional(boolean, false),
      run: list(byKey<DialStep>({ wait, mark, ...ACTIONS }, 'first wins')),
      every: durationInUs,
      plot: listUpTo(SERIES_MAX, series),
      figure,
    }),
    ({ start, every, 'sets-control-planes': setsControlPlanes, ...fields }, report): Dial => {
      const dial = {
        ...fields,
        start: start ?? fields.values[0] ?? '',
        intervalInUs: every,
        setsControlPlanes,
      };
      checkValues(dial, report);
      checkPlot(dial, report);
      return dial;
    },
  );
  return either(hasKey('subjects'), scene, plot);
}
