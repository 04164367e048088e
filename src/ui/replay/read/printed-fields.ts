/** The fields of a record that its output shows. */
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { plain } from '../../story/poses/fields.ts';
import { namedCellsOf, type OutputLine } from '../parts/output.ts';

const LINES_MAX = 40;

const lettersOf = (name: string): string => name.toLowerCase().replaceAll(/[^a-z]/g, '');

function leavesOf(value: unknown, name = ''): readonly Field[] {
  if (typeof value !== 'object' || value === null) return [plain(name, String(value))];
  return Object.entries(value).flatMap(([key, inner]) =>
    key === 'managedFields' ? [] : leavesOf(inner, Array.isArray(value) ? name : key),
  );
}

/** The cells of the record's row. A column takes the name of the field that it copies. */
export function cellFieldsOf({ key, object }: KeyedObject, lines: readonly OutputLine[]): readonly Field[] {
  const own = lines.find((line) => line.isRow && line.key === key);
  const leaves = leavesOf(object);
  return (own ? namedCellsOf(lines, own) : [])
    .filter(([column, cell]) => !/^(?:NAME|AGE)$/.test(column) && !/^(?:<\w+>)?$/.test(cell))
    .map(
      ([column, cell]) =>
        leaves.find(({ name, value }) => value === cell && lettersOf(name).includes(lettersOf(column))) ??
        plain(column.toLowerCase(), cell),
    );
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
    .toSorted((a, b) => a.name.length + a.value.length - b.name.length - b.value.length);
}

/** The lines of a report that have a name and a short value. */
export const reportedFieldsOf = ({ key }: KeyedObject, lines: readonly OutputLine[]): readonly Field[] =>
  lines.flatMap((line) => {
    const [, name, value = ''] = /^(?!Name:)([A-Z][\w ]*): +([^<\s].{0,29})$/.exec(line.text) ?? [];
    return name && line.key === key ? plain(name.toLowerCase(), value) : [];
  });
