import { ChevronLeft, ChevronRight } from 'lucide-react';
import { useState } from 'react';
import { ageOf } from '../../../../kube/notation/duration.ts';
import { type DashboardRow, type DashboardView, isScalable } from '../../../../protocol/addons/dashboard.ts';
import { Button, IconButton } from '../../../kit/button.tsx';
import { useText } from '../../../kit/i18n.ts';
import { useSessionState } from '../../../session/hooks.ts';
import { highlightHandlers } from '../../../session/highlight.ts';
import { useSession } from '../../../session/hooks.ts';
import css from './dashboard.module.css';
import { OPERATION_ICONS } from './object-view.tsx';
import { OperationForm } from './operation-form.tsx';
import { useDashboardClick } from './use-dashboard.ts';

const AGE = 'Age';
const SECOND = 1_000_000;

/** Columns that a narrow window leaves out. */
const MINOR = new Set(['Restarts', 'Up-to-date', 'Available', AGE]);
const classOf = (column = ''): string | undefined => (MINOR.has(column) ? css.minor : undefined);

interface RowProps {
  readonly row: DashboardRow;
  readonly columns: readonly string[];
  readonly unixUs: number;
}

function Row({ row: { on, cells, createdAt }, columns, unixUs }: RowProps) {
  const t = useText();
  const click = useDashboardClick();
  const session = useSession();
  const [chosen, setChosen] = useState<'scale' | 'delete' | null>(null);
  const light = highlightHandlers(session, [on]);
  const nameAt = Math.max(0, columns.indexOf('Name'));
  const operations = isScalable(on) ? (['scale', 'delete'] as const) : (['delete'] as const);
  return (
    <>
      <tr onPointerEnter={light.onPointerEnter} onPointerLeave={light.onPointerLeave}>
        {cells.map((cell, i) => (
          <td key={columns[i]} className={classOf(columns[i])}>
            {i === nameAt ? (
              <button
                type="button"
                className={css.name}
                onFocus={light.onFocus}
                onBlur={light.onBlur}
                onClick={() => click('open', on)}
              >
                <bdi>{cell}</bdi>
              </button>
            ) : (
              <bdi>{columns[i] === AGE ? ageOf(createdAt, unixUs) : cell}</bdi>
            )}
          </td>
        ))}
        <td>
          <div className={css.actions}>
            {operations.map((operation) => (
              <Button
                key={operation}
                size="small"
                icon={OPERATION_ICONS[operation]}
                aria-label={`${t(`dashboard.do.${operation}`)} ${cells[nameAt]}`}
                aria-pressed={chosen === operation}
                onClick={() => setChosen(chosen === operation ? null : operation)}
              >
                {t(`dashboard.do.${operation}`)}
              </Button>
            ))}
          </div>
        </td>
      </tr>
      {chosen !== null && (
        <tr>
          <td colSpan={columns.length + 1}>
            <OperationForm
              key={chosen}
              deed={chosen}
              view={{ on, object: session.trace.objectAt(on, session.playhead.us)?.object, access: [] }}
              onDone={() => setChosen(null)}
            />
          </td>
        </tr>
      )}
    </>
  );
}

/** One page of a list. A name opens its object. */
export function ResourceListView({ view }: { readonly view: DashboardView }) {
  const t = useText();
  const click = useDashboardClick();
  const unixUs = useSessionState(
    (state) => (state.epochSeconds + Math.floor(state.playheadUs / SECOND)) * SECOND,
  );
  const { on, columns, rows, rowCount, leaf, leafCount } = view;
  if (rowCount === 0) return <p className={css.nothing}>{t('dashboard.empty')}</p>;
  const goTo = (next: number) => click('list', on, String(next));
  return (
    <>
      <table className={css.table}>
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column} scope="col" className={classOf(column)}>
                {column}
              </th>
            ))}
            <th scope="col">
              <span className="unseen">{t('dashboard.actions')}</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <Row key={row.on} row={row} columns={columns} unixUs={unixUs} />
          ))}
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
