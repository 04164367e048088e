import { ChevronLeft, ChevronRight } from 'lucide-react';
import { ageOf } from '../../../../kube/notation/duration.ts';
import type { DashboardView } from '../../../../protocol/addons/dashboard.ts';
import { IconButton } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { useSessionState } from '../../../session/hooks.ts';
import { highlightHandlers } from '../../../session/highlight.ts';
import { useSession } from '../../../session/hooks.ts';
import css from './dashboard.module.css';
import { useDashboardClick } from './use-dashboard.ts';

const AGE = 'Age';
const SECOND = 1_000_000;

/** A list as the page shows it; a name leads to its object. */
export function ResourceListView({ view }: { readonly view: DashboardView }) {
  const t = useText();
  const click = useDashboardClick();
  const session = useSession();
  const unixUs = useSessionState(
    (state) => (state.epochSeconds + Math.floor(state.playheadUs / SECOND)) * SECOND,
  );
  const { on, columns, rows, rowCount, leaf, leafCount } = view;
  if (rowCount === 0) return <p className={css.nothing}>{t('dashboard.empty')}</p>;
  const nameAt = Math.max(0, columns.indexOf('Name'));
  const goTo = (next: number) => click('list', on, String(next));
  return (
    <>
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
        <tbody>
          {rows.map((row) => {
            const light = highlightHandlers(session, [row.on]);
            return (
              <tr key={row.on} onPointerEnter={light.onPointerEnter} onPointerLeave={light.onPointerLeave}>
                {row.cells.map((cell, i) => (
                  <td key={columns[i]}>
                    {i === nameAt ? (
                      <button
                        type="button"
                        className={css.name}
                        onFocus={light.onFocus}
                        onBlur={light.onBlur}
                        onClick={() => click('open', row.on)}
                      >
                        <bdi>{cell}</bdi>
                      </button>
                    ) : (
                      <bdi>{columns[i] === AGE ? ageOf(row.createdAt, unixUs) : cell}</bdi>
                    )}
                  </td>
                ))}
              </tr>
            );
          })}
        </tbody>
      </table>
      {leafCount > 1 && (
        <div className={css.row}>
          <IconButton
            icon={ChevronLeft}
            size="small"
            label={t('dashboard.leaf.before')}
            disabled={leaf <= 1}
            onClick={() => goTo(leaf - 1)}
          />
          <span className="numbers">{t('dashboard.leaf', { from: leaf, to: leafCount })}</span>
          <IconButton
            icon={ChevronRight}
            size="small"
            label={t('dashboard.leaf.next')}
            disabled={leaf >= leafCount}
            onClick={() => goTo(leaf + 1)}
          />
        </div>
      )}
    </>
  );
}
