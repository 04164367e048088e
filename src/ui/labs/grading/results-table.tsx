/** The scores of one assignment, and the checks that its students failed most often. */
import { ArrowDown, ArrowUp, Download, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { create } from 'zustand';
import { FULL_SCORE } from '../../../labs/attempt.ts';
import { passesExam } from '../../../labs/exams.ts';
import { Button, IconButton } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { fileNameOf, saveFile } from '../../kit/save-file.ts';
import { StatusGlyph, StatusShape } from '../../kit/status-glyph.tsx';
import { formatElapsed } from '../../kit/wall-clock.ts';
import { useSession } from '../../session/hooks.ts';
import shared from '../assignments/assignments.module.css';
import { termsText } from '../assignments/terms-text.ts';
import { reviewAttempt } from '../state/actions.ts';
import { LabLine } from '../state/lab-text.tsx';
import css from './grading.module.css';
import { resultsCsv } from './results-csv.ts';
import {
  type Cell,
  failedChecks,
  percentOf,
  type ResultTable,
  type Row,
  scoreOf,
  type SortOrder,
  sortRows,
} from './results.ts';
import { uncertaintyFlagsOf } from './uncertainty.ts';

const FAILED_CHECKS_SHOWN = 6;

/** Kept while a student's run is open, like the cell that opened it. */
const useOrder = create<SortOrder>(() => ({ by: 'name', isDescending: false }));
let openedCell = '';

function averageOf(values: readonly (number | null)[]): number | null {
  const known = values.filter((value) => value !== null);
  return known.length === 0 ? null : Math.round(known.reduce((sum, value) => sum + value, 0) / known.length);
}

const percentText = (percent: number | null): string => (percent === null ? '' : `${percent}%`);

interface SectionProps {
  readonly table: ResultTable;
  readonly isGrading: boolean;
  readonly onRemove: (entryId: number) => void;
}

export function ResultsSection({ table, isGrading, onRemove }: SectionProps) {
  const t = useText();
  const { outline, columns } = table;
  // An exam has too many tasks for their titles, and no hints.
  const isExam = outline.mockExam !== undefined;
  const rows = sortRows(table.rows, useOrder());
  const exportCsv = () =>
    saveFile(
      fileNameOf(outline.title.slice(0, 60), 'csv'),
      resultsCsv(table, rows, t),
      'text/csv;charset=utf-8',
    );
  return (
    <section className={shared.card}>
      <header className={shared.header}>
        <div>
          <h3>{outline.title}</h3>
          <p className={shared.hint}>
            {t('grading.count', { n: rows.length })} · {termsText(outline, t)} · {t('grading.open.hint')}
          </p>
        </div>
        <Button icon={Download} disabled={isGrading} onClick={exportCsv}>
          {t('grading.export')}
        </Button>
      </header>
      <div className={css.results} data-wide={columns.length > 4} data-exam={isExam}>
        <div className={css.scroller}>
          <table aria-label={outline.title}>
            <thead>
              <tr>
                <SortHeader by="name">{t('grading.column.name')}</SortHeader>
                {columns.map(({ id, title }, i) => (
                  <SortHeader key={id} by={i}>
                    {isExam ? <abbr title={title[t.locale]}>{i + 1}</abbr> : title[t.locale]}
                  </SortHeader>
                ))}
                <SortHeader by="total">
                  {isExam
                    ? t('grading.column.result')
                    : t('grading.column.total', { most: columns.length * FULL_SCORE })}
                </SortHeader>
                <SortHeader by="time">{t('grading.column.time')}</SortHeader>
                {!isExam && <SortHeader by="hints">{t('grading.column.hints')}</SortHeader>}
                <SortHeader by="finished">{t('grading.column.finished')}</SortHeader>
                <SortHeader by="flags">{t('grading.column.flags')}</SortHeader>
                <th scope="col">
                  <span className="unseen">{t('grading.assignment.unload')}</span>
                </th>
              </tr>
            </thead>
            <tbody>
              {rows.map((row) => (
                <StudentRow key={row.entry.id} row={row} isExam={isExam} onRemove={onRemove} />
              ))}
            </tbody>
            <tfoot>
              <tr>
                <th scope="row">{t('grading.average')}</th>
                {columns.map(({ id }, i) => (
                  <td key={id}>{averageOf(rows.map(({ cells }) => scoreOf(cells[i])))}</td>
                ))}
                <td>
                  {isExam
                    ? percentText(averageOf(rows.map(percentOf)))
                    : averageOf(rows.map(({ total }) => total))}
                </td>
                <td>{formatElapsed((averageOf(rows.map((row) => row.spentInSeconds)) ?? 0) * 1_000)}</td>
              </tr>
            </tfoot>
          </table>
        </div>
        <FailedChecks table={table} />
      </div>
    </section>
  );
}

function SortHeader({ by, children }: { readonly by: SortOrder['by']; readonly children: ReactNode }) {
  const order = useOrder();
  const isSorted = order.by === by;
  const Arrow = order.isDescending ? ArrowDown : ArrowUp;
  const direction = order.isDescending ? 'descending' : 'ascending';
  return (
    <th
      scope="col"
      data-column={typeof by === 'number' ? 'lab' : by}
      aria-sort={isSorted ? direction : undefined}
    >
      <button
        type="button"
        onClick={() =>
          useOrder.setState({ by, isDescending: isSorted ? !order.isDescending : by !== 'name' })
        }
      >
        {children}
        {isSorted && <Arrow size={14} aria-hidden />}
      </button>
    </th>
  );
}

function ExamResult({ percent }: { readonly percent: number | null }) {
  const t = useText();
  if (percent === null) return null;
  const passed = passesExam(percent);
  return (
    <StatusGlyph
      status={passed ? 'ready' : 'failed'}
      word={`${t(passed ? 'labs.passed' : 'labs.notPassed')} · ${percentText(percent)}`}
    />
  );
}

function FinishTime({ atInMs }: { readonly atInMs: number | undefined }) {
  const t = useText();
  if (atInMs === undefined) return <span className="t3">{t('grading.cell.unrecorded')}</span>;
  const date = new Date(atInMs);
  return (
    <time dateTime={date.toISOString()} title={date.toLocaleString(t.locale)}>
      {date.toLocaleString(t.locale, { month: 'short', day: 'numeric', hour: 'numeric', minute: '2-digit' })}
    </time>
  );
}

function StudentRow({
  row,
  isExam,
  onRemove,
}: { readonly row: Row; readonly isExam: boolean } & Pick<SectionProps, 'onRemove'>) {
  const t = useText();
  const { id, name, handIn } = row.entry;
  return (
    <tr>
      <th scope="row" title={name}>
        <bdi>{handIn.student}</bdi>
      </th>
      {row.cells.map((cell, i) => (
        <td key={i}>
          {isExam && (cell.kind === 'absent' || cell.kind === 'waiting') ? (
            <abbr className="t3" title={t(`grading.cell.${cell.kind}`)}>
              {cell.kind === 'absent' ? '–' : '…'}
            </abbr>
          ) : (
            <Score id={`${id} ${i}`} cell={cell} student={handIn.student} />
          )}
        </td>
      ))}
      <td className={css.total}>{isExam ? <ExamResult percent={percentOf(row)} /> : row.total}</td>
      <td>{formatElapsed(row.spentInSeconds * 1_000)}</td>
      {!isExam && <td>{row.hints}</td>}
      <td>
        <FinishTime atInMs={row.finishedInMs} />
      </td>
      <td data-column="flags">
        {row.flags.length > 0 && (
          <details>
            <summary className={shared.warning}>
              {[...new Set(row.flags.map((flag) => t.say(flag)))].join(' · ')}
            </summary>
            {row.flags.map((flag, i) => (
              <p key={i}>{t.say({ ...flag, code: `${flag.code}.detail` })}</p>
            ))}
            <p className={shared.hint}>{name}</p>
          </details>
        )}
      </td>
      <td>
        <IconButton
          size="small"
          icon={X}
          iconSize={14}
          label={t('grading.remove', { name })}
          onClick={() => onRemove(id)}
        />
      </td>
    </tr>
  );
}

function Score({
  id,
  cell,
  student,
}: {
  readonly id: string;
  readonly cell: Cell;
  readonly student: string;
}) {
  const t = useText();
  const session = useSession();
  if (cell.kind !== 'graded') return <span className="t3">{t(`grading.cell.${cell.kind}`)}</span>;
  const { lab, attempt, grade } = cell;
  const partial = grade.score > 0 ? 'pending' : 'failed';
  const restoreFocus = (button: HTMLButtonElement | null) => {
    if (button === null || openedCell !== id) return;
    openedCell = '';
    button.focus();
  };
  const isUncertain = uncertaintyFlagsOf(cell).length > 0;
  const button = (
    <button
      type="button"
      ref={restoreFocus}
      className={css.score}
      aria-label={t('grading.open', { score: grade.score, student, title: lab.title[t.locale] })}
      onClick={() =>
        void reviewAttempt(session, attempt, student, grade).then(() => {
          openedCell = id;
        })
      }
    >
      {grade.score}
      {isUncertain ? (
        <b className={shared.warning}>?</b>
      ) : (
        <StatusShape status={grade.passed ? 'ready' : partial} />
      )}
    </button>
  );
  if (!isUncertain) return button;
  const { seenScore } = attempt;
  return (
    <>
      {button}
      <small className={`${css.uncertain} ${shared.warning}`}>
        <span>{t('grading.cell.uncertain')}</span>
        {seenScore !== undefined && <span>{t('grading.cell.seen', { seen: seenScore })}</span>}
      </small>
    </>
  );
}

function FailedChecks({ table }: { readonly table: ResultTable }) {
  const t = useText();
  const checks = failedChecks(table).slice(0, FAILED_CHECKS_SHOWN);
  if (checks.length === 0) return null;
  return (
    <div className={css.failed}>
      <h4>{t('grading.failed')}</h4>
      <ol>
        {checks.map(({ column, id, label, failed, graded }) => (
          <li key={`${column.id}/${id}`}>
            <span>
              <LabLine text={label[t.locale]} />
            </span>
            <span className={css.bar} aria-hidden>
              <span style={{ width: `${(100 * failed) / graded}%` }} />
            </span>
            <small>
              {t('grading.failed.count', { failed, graded })} · {column.title[t.locale]}
            </small>
          </li>
        ))}
      </ol>
      <small>{t('grading.failed.variant')}</small>
    </div>
  );
}
