import { Card } from './card.tsx';
import css from './generic-xray.module.css';

type FactRow = readonly [label: string, ...facts: readonly (string | false | null | undefined)[]];

export type FactRows = readonly FactRow[];

/** A card of labelled facts. Rows without any are left out. */
export function Facts({ title, rows }: { readonly title: string; readonly rows: FactRows }) {
  const filled = rows.filter(([, ...facts]) => facts.some(Boolean));
  return (
    <Card title={title}>
      <table className={css.table}>
        <tbody className={css.tight}>
          {filled.map(([label, ...facts]) => (
            <tr key={label}>
              <th scope="row">{label}</th>
              <td className={css.breaking}>{facts.filter(Boolean).join(' · ')}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Card>
  );
}
