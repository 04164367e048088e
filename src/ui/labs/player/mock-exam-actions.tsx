/** The footer of a mock exam's task. No task is submitted on its own, so each can be changed until the exam ends. */
import { ChevronLeft, ClipboardCheck, Ellipsis, Flag, RotateCcw } from 'lucide-react';
import { useState } from 'react';
import { Button, IconButton } from '../../kit/button.tsx';
import { type Confirmation, ConfirmDialog } from '../../kit/confirm-dialog.tsx';
import { useText } from '../../kit/i18n.ts';
import { Menu, type MenuEntry } from '../../kit/menu.tsx';
import { restartTask, showTask, toggleFlag } from '../state/actions.ts';
import { type LabTask, labsStore, useLabs } from '../state/store.ts';
import { saveRunEntry } from './save-run-file.ts';
import { finishRun } from './submit.ts';
import css from './task-panel.module.css';
import { taskStatusOf } from './task-status.ts';

export function MockExamActions({ task: { isFlagged = false } }: { readonly task: LabTask }) {
  const t = useText();
  const current = useLabs((state) => state.current);
  const isLast = useLabs((state) => state.current === state.tasks.length - 1);
  const [question, setQuestion] = useState<Confirmation | null>(null);
  const askToRestart = () =>
    setQuestion({ title: t('lab.restart'), text: t('lab.restart.confirm'), run: restartTask });
  const askToEnd = () => {
    const { tasks } = labsStore.getState();
    const untouched = tasks.filter((task) => taskStatusOf(task) === 'new').length;
    const flagged = tasks.filter((task) => task.isFlagged).length;
    setQuestion({
      title: t('lab.mock.end'),
      text: t('lab.mock.end.confirm', { untouched, flagged }),
      run: finishRun,
    });
  };
  const menu: readonly MenuEntry[] = [
    saveRunEntry(t('share.savePrivate')),
    { kind: 'item', id: 'restart', icon: RotateCcw, label: t('lab.restart'), onSelect: askToRestart },
    { kind: 'item', id: 'end', icon: ClipboardCheck, label: t('lab.mock.end'), onSelect: askToEnd },
  ];
  return (
    <div className={css.actions}>
      <Button icon={Flag} className={css.flag} aria-pressed={isFlagged} onClick={toggleFlag}>
        {t('lab.mock.flag')}
      </Button>
      <Menu label={t('lab.more')} lines={menu} side="top" align="end">
        <Button look="quiet" icon={Ellipsis} className={css.more} aria-label={t('lab.more')} />
      </Menu>
      <IconButton
        icon={ChevronLeft}
        label={t('lab.mock.previous')}
        disabled={current === 0}
        onClick={() => showTask(current - 1)}
      />
      <Button look="primary" onClick={isLast ? askToEnd : () => showTask(current + 1)}>
        {t(isLast ? 'lab.mock.end' : 'lab.next')}
      </Button>
      {question !== null && <ConfirmDialog {...question} onClose={() => setQuestion(null)} />}
    </div>
  );
}
