import { type PrintTableOptions, printTable } from '../../../kube/printers/print-table.ts';
import { tableWith } from '../../../kube/printers/printers.ts';
import type { Printer, Table } from '../../../kube/printers/table.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { ObjectNow } from '../../trace/trace-window.ts';

/** One kind as `kubectl get` prints it. */
export interface KubeListing {
  readonly headers: readonly string[];
  readonly rows: readonly { readonly key: string; readonly cells: readonly string[] }[];
  /** The exact output of the command. */
  readonly text: string;
}

/** Sorts objects as their rows are printed, so that the first rows can be printed without the rest. */
export function inPrintedOrder({ order }: Printer, objects: readonly ObjectNow[]): readonly ObjectNow[] {
  if (order === undefined) return objects;
  return objects.toSorted((a, b) => order(a.object as KubeObject, b.object as KubeObject));
}

/** What `kubectl get` prints for these objects at `unixUs`, as cells and as text. */
export function listingOf(
  printer: Printer,
  objects: readonly ObjectNow[],
  unixUs: number,
  options: PrintTableOptions,
): KubeListing {
  const keys = new Map(objects.map(({ key, object }) => [object as KubeObject, key]));
  const table = tableWith(printer, [...keys.keys()], unixUs, { include: 'Object' });
  const shown = table.columnDefinitions.flatMap((column, i) =>
    column.priority === 0 || options.wide === true ? [i] : [],
  );
  const namespaced = options.withNamespace === true;
  return {
    headers: [
      ...(namespaced ? ['NAMESPACE'] : []),
      ...shown.map((i) => (table.columnDefinitions[i]?.name ?? '').toUpperCase()),
    ],
    rows: table.rows.map((row, at) => ({
      // A printer may reorder the rows.
      key: keys.get(row.object as KubeObject) ?? '',
      cells: [...(namespaced ? [namespaceOf(table, at)] : []), ...shown.map((i) => cellText(row.cells[i]))],
    })),
    text: printTable(table, options),
  };
}

function namespaceOf(table: Table, at: number): string {
  return table.rows[at]?.object?.metadata.namespace ?? '';
}

/** Only the first line, as kubectl prints it. */
function cellText(cell: unknown): string {
  const text = cell === null || cell === undefined ? '' : String(cell);
  const end = text.search(/[\n\r\f]/);
  return end < 0 ? text : `${text.slice(0, end)}...`;
}
