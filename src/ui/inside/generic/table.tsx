import type { ReactNode } from 'react';
import css from './generic-xray.module.css';

interface TableProps {
  readonly columns: readonly string[];
  /** Its rows. A `small` in a cell is a note on a line of its own. */
  readonly children: ReactNode;
}

export function Table({ columns, children }: TableProps) {
  return (
    <table className={css.table}>
      <thead>
        <tr>
          {columns.map((column) => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody className={css.noted}>{children}</tbody>
    </table>
  );
}
