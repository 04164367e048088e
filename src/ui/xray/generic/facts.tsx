import { Card } from './card.tsx';
import css from './generic-xray.module.css';

type FactRow = readonly [label: string, ...facts: readonly (string | false | null | undefined)[]];

/** By the subject with which a lesson points at the row. */
export type FactRows = Readonly<Record<string, FactRow>>;

/** A card of labelled facts. Rows without any are left out. */
export function Facts({ title, rows }: { readonly title: string; readonly rows: FactRows }) {
  const filled = Object.entries(rows).filter(([, [, ...facts]]) => facts.some(Boolean));
  return (
    <Card title={title}>
      <table className={css.table}>
        <tbody className={css.tight}>
          {filled.map(([subject, [label, ...facts]]) => (
            <tr key={subject} data-subject={subject}>
              <th scope="row">{label}</th>
              <td className={css.breaking}>{facts.filter(Boolean).join(' · ')}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Card>
  );
}
