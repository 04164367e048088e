import type { CSSProperties } from 'react';
import { useText } from '../../kit/i18n.ts';
import type { BranchDifference } from './difference.ts';
import css from './lost-requests.module.css';

/** One half of what is not the same: its own lines marked, an empty place where only the other has one. */
export function DifferenceView({
  difference,
  side,
}: {
  readonly difference: BranchDifference;
  readonly side: 'a' | 'b';
}) {
  const t = useText();
  const { rows, kind } = difference;
  const differing = rows.filter(({ a, b }) => a !== b);
  if (differing.length === 0) return <p className={css.difference}>{t('compare.lost.same')}</p>;
  return (
    <div className={css.difference} role="group" aria-label={t(`compare.lost.difference.${kind}`)}>
      {rows.map((row, i) => {
        const own = row[side];
        const other = row[side === 'a' ? 'b' : 'a'];
        const indent = { '--depth': row.depth } as CSSProperties;
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: lines have no other name, and their order is all they have
          <div
            key={i}
            className={css.code}
            data-has={own === other ? undefined : own !== null}
            data-depth={row.depth}
          >
            <i>{own === other || own === null ? '' : '+'}</i>
            {own === null ? (
              <span role="img" aria-label={t('compare.lost.absent')} style={indent} />
            ) : (
              <code title={own} style={indent}>
                {own}
              </code>
            )}
            {own !== null && own !== other && differing.length === 1 && (
              <small>{t('compare.lost.only')}</small>
            )}
          </div>
        );
      })}
    </div>
  );
}
