/** Tables of custom objects. Models pkg/registry/customresource/tableconvertor. */
import { ageOf } from '../../notation/duration.ts';
import { findJsonPath, type JsonPath, jsonPathText, parseJsonPath } from '../../notation/json-path.ts';
import { type Cell, nameOf, type Printer, type TableColumn } from '../../printers/table.ts';
import type { DefinitionVersion, PrinterColumn } from './definition.ts';

const AGE: PrinterColumn = { name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' };

function columnOf({
  name,
  type,
  format = '',
  description,
  priority = 0,
  jsonPath,
}: PrinterColumn): TableColumn {
  const text = description || `Custom resource definition column (in JSONPath format): ${jsonPath}`;
  return { name, type, format, description: text, priority };
}

/** A value as a column of its type shows it; null for what has none. */
function cellOf(value: unknown, type: string, nowUs: number): Cell | null {
  if (value === undefined || value === null) return null;
  if (type === 'string') return jsonPathText(value);
  if (type === 'date')
    return typeof value === 'string' ? ageOf(value, nowUs).replace('<unknown>', '<invalid>') : null;
  if (type === 'boolean') return typeof value === 'boolean' ? value : null;
  if (typeof value !== 'number') return null;
  return type === 'integer' ? Math.trunc(value) : value;
}

const printers = new WeakMap<DefinitionVersion, Printer>();

/** Name, then what the definition says, else the age. `nameText` and `ageText` are what the API says about those fields. */
export function customPrinter(version: DefinitionVersion, nameText: string, ageText: string): Printer {
  const known = printers.get(version);
  if (known !== undefined) return known;
  const own = version.additionalPrinterColumns ?? [];
  const columns = own.length > 0 ? own : [{ ...AGE, description: ageText }];
  const paths = columns.map(({ jsonPath }) => parseJsonPath(`{${jsonPath}}`));
  const printer: Printer = {
    columns: [
      { name: 'Name', type: 'string', format: 'name', description: nameText, priority: 0 },
      ...columns.map(columnOf),
    ],
    cells: (object, nowUs) => [
      nameOf(object),
      ...columns.map(({ type }, i) => {
        const path = paths[i] as JsonPath | string;
        const found = typeof path === 'string' ? path : findJsonPath(path, object);
        return cellOf(typeof found === 'string' ? undefined : found[0]?.[0], type, nowUs) as Cell;
      }),
    ],
  };
  printers.set(version, printer);
  return printer;
}

/** Fields by which objects can be chosen, beside name and namespace. */
export function selectableFieldsOf({ selectableFields = [] }: DefinitionVersion): readonly string[] {
  return selectableFields.map(({ jsonPath }) => jsonPath.replace(/^\./, ''));
}
