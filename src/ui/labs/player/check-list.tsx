import { FlaskConical } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { pointsByCheck } from '../../../labs/attempt.ts';
import { describeObservation } from '../../../labs/observations/describe.ts';
import { useText } from '../../kit/i18n.ts';
import { type GlyphStatus, StatusShape } from '../../kit/status-glyph.tsx';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { LabLine } from '../state/lab-text.tsx';
import type { LabTask } from '../state/store.ts';
import { CheckFailure } from './check-failure.tsx';
import { type CheckRow, type CheckState, checkRowsOf } from './check-rows.ts';
import { nowUsOf } from './follow-task.ts';
import css from './task-panel.module.css';

const GLYPHS: Readonly<Partial<Record<CheckState, GlyphStatus>>> = {
  checking: 'pending',
  untested: 'unknown',
  passing: 'ready',
  pending: 'pending',
  broken: 'warning',
  passed: 'ready',
  failed: 'failed',
};

/** Before the first Submit, most checks fail, so each gets only one line. */
const isExplained = ({ result }: CheckRow, { grade }: LabTask): boolean =>
  grade !== null && result?.failure !== undefined;

/** Scrolls to the first failed check after a Submit that leaves the task open. */
function useScrollToFailure({ grade, attempt: { isSubmitted } }: LabTask) {
  const list = useRef<HTMLUListElement>(null);
  const shown = useRef(grade);
  useEffect(() => {
    if (grade === shown.current || isSubmitted) return;
    shown.current = grade;
    list.current?.querySelector('[data-failing="true"]')?.scrollIntoView({ block: 'start' });
  }, [grade, isSubmitted]);
  return list;
}

export function CheckList({ task }: { readonly task: LabTask }) {
  const t = useText();
  const rows = checkRowsOf(task);
  const list = useScrollToFailure(task);
  const { isSubmitted } = task.attempt;
  const counted = rows.filter(({ check }) => isSubmitted || check.experiment.length === 0);
  const n = counted.filter(({ result }) => result?.passed).length;
  return (
    <section className={css.checks} aria-labelledby="lab-checks">
      <header>
        <h3 id="lab-checks">{t('lab.checks')}</h3>
        <p role="status">
          {counted.length > 0 && (
            <>
              <strong>{t('lab.checks.count', { n, total: counted.length })}</strong>{' '}
              {t(isSubmitted ? 'lab.checks.final' : 'lab.checks.live')}
            </>
          )}
        </p>
      </header>
      <ul ref={list}>
        {rows.map((row) => {
          const glyph = GLYPHS[row.state];
          return (
            <li
              key={row.check.id}
              data-check={row.check.id}
              data-state={row.state}
              data-failing={row.result?.passed === false}
            >
              {glyph === undefined ? (
                <FlaskConical size={16} strokeWidth={1.75} aria-hidden />
              ) : (
                <StatusShape status={glyph} size={16} />
              )}
              <span className={css.label}>
                <LabLine text={row.check.label[t.locale]} />
              </span>
              <span className={css.observed}>
                {row.state === 'passing' ? (
                  <PassingSince row={row} task={task} />
                ) : (
                  <Observed row={row} task={task} />
                )}
                {isSubmitted && <Worth row={row} task={task} />}
              </span>
              {row.result && isExplained(row, task) && (
                <CheckFailure check={row.check} result={row.result} task={task} />
              )}
            </li>
          );
        })}
      </ul>
    </section>
  );
}

interface RowProps {
  readonly row: CheckRow;
  readonly task: LabTask;
}

function Worth({ row: { check, state }, task: { lab, grade } }: RowProps) {
  const t = useText();
  if (check.isGuard && state === 'failed') return ` · ${t('lab.check.forfeits')}`;
  const points = grade?.results.length ? pointsByCheck(lab, grade.results).get(check.id) : undefined;
  return points !== undefined && ` · ${t('lab.check.worth', { points })}`;
}

function Observed({ row, task }: RowProps) {
  const t = useText();
  const { state, result } = row;
  const what = result === undefined ? '' : describeObservation(result, t.locale);
  const isEarlier = !task.attempt.isSubmitted && (state === 'passed' || state === 'failed');
  const status = t.say({ code: `lab.check.${state}${isEarlier ? '.earlier' : ''}` });
  if (result?.passed !== false || isExplained(row, task)) return status;
  return <LabLine text={t('lab.check.observed', { status, what })} />;
}

function PassingSince({ row, task }: RowProps) {
  const t = useText();
  const session = useSession();
  const sinceUs = task.passingSinceUs[row.check.id] ?? task.lab.startUs;
  return useSessionState(() => {
    if (sinceUs === task.lab.startUs) return t('lab.check.sinceStart');
    const seconds = Math.floor((nowUsOf(session) - sinceUs) / 1_000_000);
    if (seconds < 5) return t('lab.check.justNow');
    return seconds < 60
      ? t('lab.check.secondsAgo', { n: seconds })
      : t('lab.check.minutesAgo', { n: Math.floor(seconds / 60) });
  });
}
