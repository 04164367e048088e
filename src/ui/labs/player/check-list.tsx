import { FlaskConical } from 'lucide-react';
import { describeObservation } from '../../../labs/observations/describe.ts';
import { useText } from '../../kit/i18n.ts';
import { type GlyphStatus, StatusShape } from '../../kit/status-glyph.tsx';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { LabLine } from '../state/lab-text.tsx';
import type { LabTask } from '../state/store.ts';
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

export function CheckList({ task }: { readonly task: LabTask }) {
  const t = useText();
  const rows = checkRowsOf(task);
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
      <ul>
        {rows.map((row) => {
          const glyph = GLYPHS[row.state];
          return (
            <li key={row.check.id} data-check={row.check.id} data-state={row.state}>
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
              </span>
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

function Observed({ row: { state, result }, task }: RowProps) {
  const t = useText();
  const what = result === undefined ? '' : describeObservation(result, t.locale);
  const isEarlier = !task.attempt.isSubmitted && (state === 'passed' || state === 'failed');
  return (
    <LabLine text={t.say({ code: `lab.check.${state}${isEarlier ? '.earlier' : ''}`, params: { what } })} />
  );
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
