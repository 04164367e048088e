/** The teacher's page for grading. Its state outlives it, so that a student's run can be opened meanwhile. */
import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { RELEASE } from '../../../protocol/release.ts';
import { Button } from '../../kit/button.tsx';
import { ConfirmDialog } from '../../kit/confirm-dialog.tsx';
import { useText } from '../../kit/i18n.ts';
import shared from '../assignments/assignments.module.css';
import { useInbox } from '../assignments/store.ts';
import { TeacherHeader } from '../assignments/teacher-header.tsx';
import { type ConnectEngine, useConnectEngine } from '../state/check-lab.ts';
import { Gradebook } from './gradebook.ts';
import css from './grading.module.css';
import { replaysOf } from './grading-state.ts';
import { Intake } from './intake.tsx';
import { ResultsSection } from './results-table.tsx';
import { type ResultTable, resultTables } from './results.ts';
import './texts.ts';

/** Each worker holds a whole cluster in memory. */
const WORKERS_MAX = 6;

let gradebook: Gradebook | undefined;

function gradebookOf(connect: ConnectEngine): Gradebook {
  if (gradebook !== undefined) return gradebook;
  const workerCount = Math.min(WORKERS_MAX, Math.max(2, navigator.hardwareConcurrency - 1));
  const book = new Gradebook(connect, workerCount);
  // The table is not saved, and it outlives this page's components.
  window.addEventListener('beforeunload', (event) => {
    if (book.store.getState().entries.length > 0) event.preventDefault();
  });
  gradebook = book;
  return book;
}

function useGradebook(): Gradebook {
  const book = gradebookOf(useConnectEngine());
  const waiting = useInbox((inbox) => inbox.batches);
  useEffect(() => {
    const { batches } = useInbox.getState();
    if (batches.length === 0) return;
    useInbox.setState({ batches: [] });
    for (const inputs of batches) void book.add(inputs);
  }, [book, waiting]);
  return book;
}

interface BookProps {
  readonly book: Gradebook;
}

export function GradingPage() {
  const t = useText();
  const [isClearing, setClearing] = useState(false);
  const book = useGradebook();
  const state = useStore(book.store);
  const tables = useMemo(() => resultTables(state, RELEASE), [state]);
  const isEmpty = tables.length === 0 && state.refusals.length === 0;
  return (
    <div className={shared.page}>
      <TeacherHeader page="grading" />
      <Intake isLarge={isEmpty} onClear={isEmpty ? undefined : () => setClearing(true)}>
        <AssignmentNotice book={book} tables={tables} />
      </Intake>
      {isClearing && (
        <ConfirmDialog
          title={t('grading.clear')}
          text={t('grading.clear.confirm')}
          run={() => book.clear()}
          onClose={() => setClearing(false)}
        />
      )}
      <Progress book={book} />
      <NotGraded book={book} />
      {tables.map((table) => (
        <ResultsSection
          isGrading={state.isRunning}
          key={table.key}
          table={table}
          onRemove={(id) => book.remove(id)}
        />
      ))}
    </div>
  );
}

function AssignmentNotice({ book, tables }: BookProps & { readonly tables: readonly ResultTable[] }) {
  const t = useText();
  const assignment = useStore(book.store, (state) => state.assignment);
  if (assignment !== null)
    return (
      <p>
        {t('grading.assignment.loaded', { title: assignment.outline.title })}{' '}
        <Button size="small" onClick={() => book.setAssignment(null)}>
          {t('grading.assignment.unload')}
        </Button>
      </p>
    );
  const unknown = tables.flatMap(({ columns }) => columns).find(({ isKnown }) => !isKnown);
  const n = tables.length;
  return (
    <p className={n > 0 ? shared.warning : shared.hint}>
      {n > 1 ? t('grading.assignment.several', { n }) : t('grading.assignment.missing')}{' '}
      {unknown && t('grading.assignment.unknown', { id: unknown.id })}
    </p>
  );
}

function Progress({ book }: BookProps) {
  const t = useText();
  const state = useStore(book.store);
  const replays = replaysOf(state);
  const [done, total] = [replays.filter(({ key }) => state.outcomes.has(key)).length, replays.length];
  return (
    <>
      <span className="unseen" role="status">
        {total > 0 && done === total && t('grading.progress.done')}
      </span>
      {done < total && (
        <div className={css.progress}>
          <progress value={done} max={total} aria-label={t('grading.progress')} />
          <span className="numbers">{t('grading.progress.count', { done, total })}</span>
          <Button onClick={() => (state.isRunning ? book.cancel() : book.resume())}>
            {t(state.isRunning ? 'grading.cancel' : 'grading.resume')}
          </Button>
        </div>
      )}
    </>
  );
}

function NotGraded({ book }: BookProps) {
  const t = useText();
  const state = useStore(book.store);
  const failed = replaysOf(state).flatMap(({ key, entry, attempt }) => {
    const outcome = state.outcomes.get(key);
    return outcome?.kind === 'failed'
      ? [{ name: `${entry.name} (${attempt.id})`, cause: outcome.cause }]
      : [];
  });
  const all = [...state.refusals, ...failed];
  if (all.length === 0) return null;
  return (
    <details className={css.refused} open>
      <summary className={shared.problem}>{t('grading.refused', { n: all.length })}</summary>
      <ul aria-live="polite">
        {all.map(({ name, cause }, i) => (
          <li key={i}>
            <strong>{name}</strong> {t.say(cause)}
          </li>
        ))}
      </ul>
      {failed.length > 0 && <Button onClick={() => book.retry()}>{t('grading.retry')}</Button>}
    </details>
  );
}
