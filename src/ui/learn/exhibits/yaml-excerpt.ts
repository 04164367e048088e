/** Prints only some fields of an object as YAML, with the keys that lead to them. */
import { printYaml } from '../../../kube/printers/yaml-json.ts';
import type { TextBlock } from './blocks.ts';

interface Path {
  readonly rest: string;
  readonly marks: readonly number[];
}

const isContainer = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

/** Label and annotation keys contain dots, so the object's own keys decide where a path splits. */
function firstKeyOf(value: unknown, path: string): string {
  const keys = isContainer(value) ? Object.keys(value) : [];
  const own = keys.filter((key) => path === key || path.startsWith(`${key}.`));
  return own.toSorted((a, b) => b.length - a.length)[0] ?? path;
}

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/** The annotation that `kubectl apply` adds repeats the whole object, so it is left out. */
const withoutLastApplied = (value: unknown): unknown =>
  JSON.parse(JSON.stringify(value, (key, field: unknown) => (key === LAST_APPLIED ? undefined : field)));

const linesOf = (value: unknown): readonly string[] =>
  printYaml(withoutLastApplied(value)).trimEnd().split('\n');

const indent = (blocks: readonly TextBlock[], first: string, others: string): readonly TextBlock[] =>
  blocks.map((block, i) => ({
    ...block,
    lines: block.lines.map((line, j) => `${i === 0 && j === 0 ? first : others}${line}`),
  }));

function excerpt(value: unknown, paths: readonly Path[], notSet: string): readonly TextBlock[] {
  const order = isContainer(value) ? Object.keys(value) : [];
  const keys = [...new Set(paths.map(({ rest }) => firstKeyOf(value, rest)))];
  const sorted = [
    ...order.filter((key) => keys.includes(key)),
    ...keys.filter((key) => !order.includes(key)),
  ];
  return sorted.flatMap((key) => {
    const own = paths.filter(({ rest }) => firstKeyOf(value, rest) === key);
    const marks = own.flatMap((path) => path.marks);
    const field = isContainer(value) && Object.hasOwn(value, key) ? value[key] : undefined;
    if (field === undefined) return [{ lines: [`# ${key}: ${notSet}`], marks }];
    const deeper = own
      .filter(({ rest }) => rest !== key)
      .map((path) => ({ ...path, rest: path.rest.slice(key.length + 1) }));
    const whole = own.filter(({ rest }) => rest === key);
    if (deeper.length === 0 || whole.some((path) => path.marks.length > 0) || !isContainer(field))
      return [{ lines: linesOf(Array.isArray(value) ? [field] : { [key]: field }), marks }];
    const siblings = whole.length === 0 ? [] : Object.keys(field).map((rest) => ({ rest, marks: [] }));
    const inner = excerpt(field, [...deeper, ...siblings], notSet);
    if (Array.isArray(value)) return indent(inner, '- ', '  ');
    // kubectl does not indent list items.
    const margin = Array.isArray(field) ? '' : '  ';
    return [{ lines: [`${key}:`], marks: [] }, ...indent(inner, margin, margin)];
  });
}

/** Paths are dotted, with list items by number. A field that the object lacks becomes a comment. */
export function yamlExcerpt(
  object: unknown,
  marks: readonly string[],
  context: readonly string[],
  notSet: string,
): readonly TextBlock[] {
  const paths = [
    ...marks.map((rest, i) => ({ rest, marks: [i] })),
    ...['kind', 'metadata.name', ...context].map((rest) => ({ rest, marks: [] })),
  ];
  // The API server's order differs from kubectl's, which is alphabetical at the top.
  const sorted = isContainer(object)
    ? Object.fromEntries(Object.entries(object).toSorted(([a], [b]) => (a < b ? -1 : 1)))
    : object;
  return excerpt(sorted, paths, notSet);
}
