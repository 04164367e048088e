/** The task panel: progress, task, checks, hints, then the score and Submit. */
import { Cable } from 'lucide-react';
import { useStore } from 'zustand';
import { Button } from '../../kit/button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useSession } from '../../session/hooks.ts';
import { terminalStore } from '../../session/kubectl-bridge/terminal-state.ts';
import { Hints } from '../hints/hints.tsx';
import { LabLine, LabText } from '../state/lab-text.tsx';
import { hidesChecks, type LabTask, useLabs } from '../state/store.ts';
import { CheckList } from './check-list.tsx';
import { ProgressStrip } from './progress-strip.tsx';
import { TaskFooter } from './task-footer.tsx';
import css from './task-panel.module.css';

export function TaskPanel({ task }: { readonly task: LabTask }) {
  const t = useText();
  const hasSeveral = useLabs(({ tasks }) => tasks.length > 1);
  const isBlind = useLabs(hidesChecks);
  const isMockExam = useLabs(({ run }) => run?.mockExam !== undefined);
  return (
    <aside className={css.panel} aria-label={t('lab.task')}>
      {hasSeveral && <ProgressStrip />}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it */}
      <div className={css.content} tabIndex={0} role="group" aria-labelledby="lab-title">
        <section className={css.task}>
          <h2 id="lab-title">{task.lab.title[t.locale]}</h2>
          <LabText text={task.lab.task} />
          {!task.attempt.isSubmitted && <ConnectButton />}
        </section>
        {isBlind ? (
          <p className={css.blind}>
            <LabLine text={t(isMockExam ? 'lab.mock.noChecks' : 'lab.exam.noChecks')} />
          </p>
        ) : (
          <CheckList task={task} />
        )}
        {!isMockExam && <Hints task={task} />}
      </div>
      <TaskFooter task={task} />
    </aside>
  );
}

/** Only where the server has a bridge for real clients. */
function ConnectButton() {
  const t = useText();
  const session = useSession();
  const hasBridge = useStore(terminalStore, ({ link }) => link !== 'none');
  if (!hasBridge) return null;
  return (
    <Button size="small" icon={Cable} onClick={() => session.set({ overlay: 'connect' })}>
      {t('lab.connect')}
    </Button>
  );
}
