/** The fields of a record that its output shows. */
import { isObject, type KubeObject } from '../../../kube/json/value.ts';
import { lacksMetric } from '../../../kube/printers/workloads.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { HIDDEN, plain } from '../../story/poses/fields.ts';
import { foldLines } from '../parts/fold.ts';
import { namedCellsOf, type OutputLine } from '../parts/output.ts';

const LINES_MAX = 40;
/** About as many as a picture shows. */
const REPORT_LINES_MAX = 12;
const VALUE_LETTERS_MAX = 24;
const WRAPPER = /^(?:metadata|spec|status|template)$/;
/** These say nothing without their parent's name. */
const GENERIC = /^(?:name|kind|type|status|value|key|path|storage|cpu|memory|address|ip)$/;

/** A field with a scalar value. */
interface Leaf extends Field {
  /** The names that lead to it, without list indexes. */
  readonly path: readonly string[];
}

const lettersOf = (name: string): string => name.toLowerCase().replaceAll(/[^a-z]/g, '');

function leavesOf(value: unknown, path: readonly string[] = []): readonly Leaf[] {
  if (typeof value !== 'object' || value === null)
    return [{ ...plain(path.at(-1) ?? '', String(value)), path }];
  return Object.entries(value).flatMap(([key, inner]) =>
    key === 'managedFields' ? [] : leavesOf(inner, Array.isArray(value) ? path : [...path, key]),
  );
}

/** How many words of its path a heading has, as MINPODS has one of `minReplicas`. Its own name counts twice. */
const likenessOf = ({ path, name }: Leaf, heading: string): number =>
  [...path.slice(1), name]
    .flatMap((one) => one.split(/(?<=[a-z])(?=[A-Z])/))
    .filter((part) => part.length > 1 && lettersOf(heading).includes(part.toLowerCase().slice(0, 4))).length;

/** The field that a printed value was made from. A value that is composed of several takes the name of their parent. */
function sourceOf(heading: string, value: string, leaves: readonly Leaf[]): Field | undefined {
  const parts = [value, ...value.split(/[\s,/:=%()]+/)].filter(Boolean);
  // A number or a flag could be that of any field.
  const isTelling = (leaf: Leaf) => leaf.value === value && !/^(?:\d{1,3}|true|false)$/i.test(value);
  const isNamesake = ({ name }: Leaf) => lettersOf(name) === lettersOf(heading);
  const scoreOf = (leaf: Leaf) => likenessOf(leaf, heading) + Number(isTelling(leaf));
  const [best] = leaves
    .filter((leaf) => parts.includes(leaf.value) && scoreOf(leaf) > 0)
    .toSorted((a, b) => scoreOf(b) - scoreOf(a) || a.path.length - b.path.length);
  if (best === undefined) return leaves.find((leaf) => leaf.path.length < 3 && isNamesake(leaf));
  const { path, name } = best;
  const names = path.filter((one, i) => i === path.length - 1 || !WRAPPER.test(one));
  // A count of restarts is printed with the time of the last one.
  if (value.startsWith(`${best.value} (`)) return plain(name, best.value);
  if (best.value !== value && names.length > 1) return plain(names[0] ?? name, value);
  return plain(GENERIC.test(name) ? names.slice(-2).join('.') : name, best.value);
}

/** Values that kubectl computes, such as an age, have no field. */
function sourcesOf(object: KubeObject, printed: readonly (readonly [string, string])[]): readonly Field[] {
  const { metadata, kind: _kind, apiVersion: _version, data: _data, ...body } = object;
  const leaves = leavesOf({ ...body, metadata: { labels: metadata.labels ?? {} } }).filter(
    ({ path }) => !path.includes('conditions'),
  );
  return printed
    .filter(([heading, value]) => !/^(?:name|namespace|age)$/i.test(heading) && !/^(?:<\w+>)?$/.test(value))
    .flatMap(([heading, value]) => sourceOf(heading, value, leaves) ?? [])
    .map((field) =>
      lacksMetric(object) && field.value.includes('<unknown>') ? { ...field, tone: 'warning' } : field,
    );
}

/** The fields behind the cells of the record's row. */
export function cellFieldsOf({ key, object }: KeyedObject, lines: readonly OutputLine[]): readonly Field[] {
  const own = lines.find((line) => line.isRow && line.key === key);
  return own ? sourcesOf(object, namedCellsOf(lines, own)) : [];
}

/** A field deep in the record, such as a volume's `path`, must not look like one of the record's own. */
function withParent(leaf: Leaf): Field {
  const names = leaf.path.filter((one) => !WRAPPER.test(one));
  return names.length > 2 ? { ...leaf, name: names.slice(-2).join('.') } : leaf;
}

/** The fields whose name and value a filter has kept on one line, the shortest first. */
export function keptFieldsOf({ object }: KeyedObject, lines: readonly OutputLine[]): readonly Field[] {
  const texts = lines
    .slice(0, LINES_MAX)
    .map(({ text }) => `${text.toLowerCase().replaceAll(/[\s"=:,]+/g, ' ')} `);
  const isKept = ({ name, value }: Field) =>
    texts.some((text) => ` ${text}`.includes(` ${name} ${value} `.toLowerCase().replaceAll(/[\s:]+/g, ' ')));
  return (object.kind === 'Secret' ? [] : leavesOf(object))
    .filter((field) => field.value !== '' && field.name !== 'name' && isKept(field))
    .map(withParent)
    .toSorted((a, b) => a.name.length + a.value.length - b.name.length - b.value.length);
}

/** Optional fields of a Pod that a report prints only if they are set. */
const OPTIONAL = ['livenessProbe', 'readinessProbe', 'startupProbe', 'limits', 'requests', 'initContainers'];

/** The field that a search word stands for, if the record lacks it. */
export function unsetFieldOf(object: KubeObject, search: string): string | undefined {
  const word = lettersOf(search);
  const name = OPTIONAL.find((one) => word.length > 3 && lettersOf(one).startsWith(word));
  const keys = new Set(leavesOf(object).flatMap(({ path }) => path));
  return name !== undefined && keys.has('containers') && !keys.has(name) ? name : undefined;
}

/** The fields behind the lines of a report that have a name and a short value. */
export const reportedFieldsOf = (
  { key, object }: KeyedObject,
  lines: readonly OutputLine[],
): readonly Field[] =>
  sourcesOf(
    object,
    foldLines(lines, REPORT_LINES_MAX).flatMap((line) => {
      const [, name, value = ''] = /^([A-Z][\w ]*): +([^<\s].{0,29})$/.exec(line.text) ?? [];
      return name && line.key === key ? [[name, value] as const] : [];
    }),
  );

/** The entries of a ConfigMap, or those of a Secret without their values. */
export function dataFieldsOf({ kind, data }: KubeObject): readonly Field[] {
  const entries = isObject(data) && /^(?:Secret|ConfigMap)$/.test(kind) ? Object.entries(data) : [];
  return entries
    .toSorted(([a], [b]) => a.localeCompare(b))
    .map(([name, value]) => {
      const [first = '', more] = String(value).trim().split('\n');
      const start =
        more === undefined && first.length <= VALUE_LETTERS_MAX
          ? first
          : `${first.slice(0, VALUE_LETTERS_MAX)}…`;
      return plain(`data.${name}`, kind === 'Secret' ? HIDDEN : start);
    });
}
