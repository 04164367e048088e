import { Flag, Pencil } from 'lucide-react';
import { useText } from '../../kit/i18n.ts';
import { StatusShape } from '../../kit/status-glyph.tsx';
import { showTask } from '../state/actions.ts';
import { useLabs } from '../state/store.ts';
import css from './task-panel.module.css';
import { STATUS_GLYPHS, taskStatusOf } from './task-status.ts';

/** With more tasks than this, each shows only its number. */
const NAMED_MAX = 3;
const ROW_MAX = 9;

/** One button for each task of the run. */
export function ProgressStrip() {
  const t = useText();
  const tasks = useLabs((state) => state.tasks);
  const current = useLabs((state) => state.current);
  const isNamed = tasks.length <= NAMED_MAX;
  const columns = Math.ceil(tasks.length / Math.ceil(tasks.length / ROW_MAX));
  return (
    <nav
      className={css.strip}
      style={{ gridTemplateColumns: `repeat(${columns}, minmax(0, 1fr))` }}
      aria-label={t('lab.tasks')}
    >
      {tasks.map((task, i) => {
        const status = taskStatusOf(task);
        const isFlagged = task.isFlagged === true && !task.attempt.isSubmitted;
        const name = t('lab.task.number', { n: i + 1 });
        const label = `${name}: ${task.lab.title[t.locale]} (${t(isFlagged ? 'lab.mock.flagged' : `lab.status.${status}`)})`;
        return (
          <button
            key={i}
            type="button"
            data-status={status}
            aria-current={i === current && 'step'}
            aria-label={label}
            title={label}
            onClick={() => showTask(i)}
          >
            {isNamed ? name : i + 1}
            {isFlagged && <Flag size={12} className={css.flagged} aria-hidden />}
            {status === 'started' && !isFlagged && <Pencil size={10} aria-hidden />}
            {task.attempt.isSubmitted && <StatusShape status={STATUS_GLYPHS[status]} size={12} />}
          </button>
        );
      })}
    </nav>
  );
}
