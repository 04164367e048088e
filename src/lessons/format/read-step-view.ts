/** Reads the fields with which a step chooses its view and its subjects. */
import { isSeq } from 'yaml';
import { type LessonStep, XRAY_VIEWS, type XrayView } from './lesson.ts';
import {
  ARCHITECTURE_LAYERS,
  CANVAS_VIEWS,
  type Exhibit,
  EXHIBIT_KINDS,
  EXHIBITS_MAX,
  MAP_DEPTHS,
} from '../../protocol/step-view.ts';
import {
  reportProblem,
  type YamlCursor,
  yamlEnum,
  yamlFields,
  yamlItems,
  yamlString,
  yamlStrings,
} from './yaml-cursor.ts';

export const VIEW_FIELDS = [
  'lights',
  'subjects',
  'inside',
  'xray',
  'view',
  'layer',
  'depth',
  'show',
] as const;

type StepView = Pick<LessonStep, (typeof VIEW_FIELDS)[number]>;

const textOf = (place: YamlCursor | undefined): string => (place === undefined ? '' : yamlString(place));
const textsOf = (place: YamlCursor | undefined): readonly string[] =>
  place === undefined ? [] : yamlStrings(place);
const choiceOf = <T extends string>(place: YamlCursor | undefined, words: readonly [T, ...T[]]): T =>
  place === undefined ? words[0] : yamlEnum(place, words);

export function readStepView(fields: ReadonlyMap<string, YamlCursor>): StepView {
  const view = choiceOf(fields.get('view'), CANVAS_VIEWS);
  const layer = fields.get('layer');
  const depth = fields.get('depth');
  if (layer !== undefined && view !== 'architecture')
    reportProblem(layer, `${layer.path} needs "view: architecture"`);
  return {
    lights: textsOf(fields.get('lights')),
    subjects: textsOf(fields.get('subjects')),
    inside: textOf(fields.get('inside')),
    xray: readXray(fields.get('xray')),
    view,
    layer: choiceOf(layer, ARCHITECTURE_LAYERS),
    depth: depth === undefined ? null : yamlEnum(depth, MAP_DEPTHS),
    show: readExhibits(fields.get('show')),
  };
}

function readXray(place: YamlCursor | undefined): XrayView | null {
  if (place === undefined) return null;
  const fields = yamlFields(place, ['part', 'view', 'about']);
  const view = fields.get('view');
  if (!fields.has('part')) reportProblem(place, `${place.path} needs a "part", such as etcd-1`);
  return {
    part: textOf(fields.get('part')),
    view: view === undefined ? '' : yamlEnum(view, XRAY_VIEWS),
    about: textOf(fields.get('about')),
  };
}

function readExhibits(place: YamlCursor | undefined): readonly Exhibit[] {
  if (place === undefined) return [];
  const items = isSeq(place.node) ? yamlItems(place) : [place];
  if (items.length > EXHIBITS_MAX)
    reportProblem(place, `${place.path} has ${items.length} items; at most ${EXHIBITS_MAX} fit on the page`);
  return items.flatMap((item) => readExhibit(item) ?? []);
}

function readExhibit(place: YamlCursor): Exhibit | null {
  const fields = yamlFields(place, [...EXHIBIT_KINDS, 'mark', 'context', 'wide']);
  const [kind, ...others] = EXHIBIT_KINDS.filter((name) => fields.has(name));
  if (kind === undefined || others.length > 0) {
    reportProblem(place, `${place.path} needs exactly one of: ${EXHIBIT_KINDS.join(', ')}`);
    return null;
  }
  const common = { of: textOf(fields.get(kind)), marks: textsOf(fields.get('mark')) };
  if ((kind === 'yaml' || kind === 'graph') && common.marks.length === 0)
    reportProblem(place, `${place.path} needs "mark": the fields to show, such as spec.replicas`);
  if (kind === 'yaml') return { kind, ...common, context: textsOf(fields.get('context')) };
  if (kind === 'table')
    return { kind, ...common, isWide: choiceOf(fields.get('wide'), ['no', 'yes']) === 'yes' };
  return { kind, ...common };
}
