/** An object's YAML, folded to a few fields. */
import { jsonEqual, type KubeObject } from '../../../../kube/json/value.ts';
import {
  byRank,
  childrenOf,
  type Field,
  fieldsOf,
  isBookkeeping,
  leavesUnder,
  valueText,
} from '../versions/fields.ts';

export interface YamlLine {
  readonly path: string;
  /** The indentation and the key. */
  readonly lead: string;
  /** Only a leaf has one. */
  readonly value?: string;
  /** How many fields of a top-level section are left out. */
  readonly more?: number;
  /** It begins a top-level section. */
  readonly isSection?: true;
}

const LINES_MAX = 12;
const CANDIDATES_MAX = 24;
const CHANGED_MAX = 2;

const isUnder = (path: string, parent: string): boolean =>
  path === parent || path.startsWith(`${parent}.`) || path.startsWith(`${parent}[`);

/** What an item of a list cannot be read without. */
function namingFields(item: Field, isAlone: boolean): readonly string[] {
  const keys = childrenOf(item).map(({ key }) => key);
  const isCondition = keys.includes('type') && keys.includes('status');
  const naming = isCondition ? ['type', 'status'] : isAlone ? ['kind', 'key'] : ['kind', 'key', 'name'];
  return naming.filter((key) => keys.includes(key)).map((key) => `${item.path}.${key}`);
}

function linesUnder(object: KubeObject, field: Field, shown: readonly string[], indent: string): YamlLine[] {
  const isList = Array.isArray(field.value);
  return childrenOf(field)
    .filter((child) => shown.some((path) => isUnder(path, child.path)))
    .flatMap((child): YamlLine[] => {
      const { path, key } = child;
      const lead = isList ? `${indent}-` : `${indent}${key}:`;
      if (childrenOf(child).length === 0) return [{ path, lead, value: valueText(object, child) }];
      if (!isList) {
        const inner = Array.isArray(child.value) ? indent : `${indent}  `;
        return [{ path, lead }, ...linesUnder(object, child, shown, inner)];
      }
      return linesUnder(
        object,
        child,
        [...shown, ...namingFields(child, childrenOf(field).length === 1)],
        `${indent}  `,
      ).map((line, i) => (i === 0 ? { ...line, lead: `${lead} ${line.lead.trimStart()}` } : line));
    });
}

function linesOf(object: KubeObject, shown: readonly string[]): readonly YamlLine[] {
  return childrenOf({ path: '', value: object }).flatMap((section) => {
    const alone = { path: '', key: '', value: { [section.key]: section.value } };
    const lines = linesUnder(object, alone, shown, '');
    const count = leavesUnder(section).length - lines.filter((line) => 'value' in line).length;
    return lines.map((line, i) =>
      i === 0 ? { ...line, isSection: true, ...(count > 0 && { more: count }) } : line,
    );
  });
}

/** All of `drawn`. While there is room, also what this version changed, and the most notable of the rest. */
export function foldedYaml(
  object: KubeObject,
  before: KubeObject | undefined,
  drawn: readonly string[],
  linesMax = LINES_MAX,
): readonly YamlLine[] {
  const fields = [...fieldsOf(object).values()].filter((field) => !isBookkeeping(field)).sort(byRank);
  const changed = fields.filter(
    ({ path, value }) =>
      before !== undefined && !drawn.includes(path) && !jsonEqual(fieldsOf(before).get(path)?.value, value),
  );
  let shown = ['metadata.name', ...drawn];
  for (const { path } of [...changed.slice(0, CHANGED_MAX), ...fields.slice(0, CANDIDATES_MAX)])
    if (linesOf(object, [...shown, path]).length <= linesMax) shown = [...shown, path];
  return linesOf(object, shown);
}
