/** The fields with which a step chooses its view and its subjects. */
import * as v from 'valibot';
import { complaint, type Schema } from '../../base/schema/issue.ts';
import { byKey, type Fields, mapping } from '../../base/schema/mappings.ts';
import { convert, oneOf, oneOrMany, type Report, text } from '../../base/schema/values.ts';
import {
  ARCHITECTURE_LAYERS,
  CANVAS_VIEWS,
  type Exhibit,
  EXHIBITS_MAX,
  MAP_DEPTHS,
} from '../../protocol/step-view.ts';
import { type LessonStep, XRAY_VIEWS, type XrayView } from './lesson.ts';

const RECALL = 'recall:';

const texts = v.optional(oneOrMany(text), []);

/** Limits a list to what the page has room for. */
export const fitting = <T>(max: number, items: Schema<readonly T[]>): Schema<readonly T[]> =>
  convert(items, (list, report) =>
    list.length > max ? report(complaint(`has ${list.length} items; at most ${max} fit on the page`)) : list,
  );

export const xraySchema: Schema<XrayView> = convert(
  mapping({ part: text, view: v.optional(oneOf(XRAY_VIEWS)), about: v.optional(text, '') }),
  ({ part, view = '', about }): XrayView => ({ part, view, about }),
);

const OPTIONS = { ignored: ['context', 'wide'] };
const NO_MARK = complaint('needs "mark": the fields to show, such as spec.replicas');

const listing = (kind: 'output' | 'events' | 'logs' | 'code'): Schema<Exhibit> =>
  convert(
    mapping({ [kind]: text, mark: texts }, OPTIONS) as Schema<
      Record<typeof kind, string> & { mark: readonly string[] }
    >,
    (fields) => ({
      kind,
      of: fields[kind],
      marks: fields.mark,
    }),
  );

export const exhibitSchema: Schema<Exhibit> = byKey<Exhibit>({
  yaml: convert(
    mapping({ yaml: text, mark: texts, context: texts }, OPTIONS),
    ({ yaml, mark, context }, report) =>
      mark.length === 0 ? report(NO_MARK) : { kind: 'yaml', of: yaml, marks: mark, context },
  ),
  output: listing('output'),
  table: convert(
    mapping({ table: text, mark: texts, wide: v.optional(oneOf(['no', 'yes']), 'no') }, OPTIONS),
    ({ table, mark, wide }) => ({
      kind: 'table',
      of: table,
      marks: mark,
      isWide: wide === 'yes',
    }),
  ),
  events: listing('events'),
  logs: listing('logs'),
  code: listing('code'),
  graph: convert(mapping({ graph: text, mark: texts }, OPTIONS), ({ graph, mark }, report) =>
    mark.length === 0 ? report(NO_MARK) : { kind: 'graph', of: graph, marks: mark },
  ),
});

export const VIEW_ENTRIES = {
  lights: texts,
  subjects: texts,
  inside: v.optional(text, ''),
  xray: v.optional(xraySchema),
  view: v.optional(oneOf(CANVAS_VIEWS), CANVAS_VIEWS[0]),
  layer: v.optional(oneOf(ARCHITECTURE_LAYERS)),
  depth: v.optional(oneOf(MAP_DEPTHS)),
  show: v.optional(fitting(EXHIBITS_MAX, oneOrMany(exhibitSchema)), []),
};

export function stepViewOf(
  fields: Fields<typeof VIEW_ENTRIES>,
  report: Report,
): Pick<LessonStep, keyof typeof VIEW_ENTRIES | 'recalls'> {
  const { lights, subjects, inside, view, layer, depth = null, show } = fields;
  if (layer !== undefined && view !== 'architecture')
    report(complaint('needs "view: architecture"'), 'layer');
  return {
    lights,
    subjects,
    recalls: subjects.find((subject) => subject.startsWith(RECALL))?.slice(RECALL.length),
    inside,
    xray: fields.xray ?? null,
    view,
    layer: layer ?? ARCHITECTURE_LAYERS[0],
    depth,
    show,
  };
}
