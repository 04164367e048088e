import { LogOut, Timer, Undo2 } from 'lucide-react';
import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../kit/button.tsx';
import { ConfirmDialog } from '../../kit/confirm-dialog.tsx';
import { FileButton } from '../../kit/file-button.tsx';
import { useText } from '../../kit/i18n.ts';
import { useIsPhone } from '../../kit/use-is-phone.ts';
import { Logo } from '../../panels/top-bar/logo.tsx';
import { SectionMenu } from '../../panels/top-bar/more-menu.tsx';
import { LanguageMenu, ManualButton, ModeSwitch, SettingsButton } from '../../panels/top-bar/top-bar.tsx';
import bar from '../../panels/top-bar/top-bar.module.css';
import { useSession } from '../../session/hooks.ts';
import { goTo } from '../../session/places/navigator.ts';
import { runTitleOf } from '../index/mock-exam.ts';
import { openLabsPage } from '../state/actions.ts';
import { runKeyOf } from '../state/run.ts';
import { RUN_KEY_PREFIX } from '../state/saved-runs.ts';
import { useStorageFailure } from '../state/storage-warning.tsx';
import { currentTask, isRunFinished, useLabs } from '../state/store.ts';
import { triedRunKey } from '../state/tried-run.ts';
import { formatTime } from './format-time.ts';
import css from './player.module.css';

export function LabsTopBar() {
  const t = useText();
  const session = useSession();
  const isPhone = useIsPhone();
  const run = useLabs((state) => state.run);
  const review = useLabs((state) => state.review);
  const isFinished = useLabs(isRunFinished);
  const isIndex = useLabs((state) => state.page === 'index');
  const labTitle = useLabs((state) => currentTask(state)?.lab.title[t.locale]);
  const title =
    review === null ? (run && runTitleOf(t, run)) || labTitle : t('lab.review', { student: review.student });
  const limitInSeconds = isFinished ? null : (run?.limitInSeconds ?? null);
  const openFile = (file: File) =>
    void import('./open-lab-file.ts').then(({ openLabFile }) => openLabFile(session, file));
  return (
    <header className={`${bar.bar} ${css.topBar}`} data-in-run={run !== null}>
      <div className={bar.brand}>
        <Logo />
        <h1>{t('shell.title')}</h1>
        {title !== undefined && (
          <span className={css.runTitle} title={title}>
            {title}
          </span>
        )}
      </div>
      <ModeSwitch />
      <div className={bar.right}>
        {limitInSeconds !== null && <Clock limitInSeconds={limitInSeconds} />}
        {isIndex && (
          <span className={css.wideOnly}>
            <FileButton label={t('lab.openFile')} accept=".lab,.json" onFile={openFile} />
          </span>
        )}
        {!isIndex && <LeaveButton isTimed={limitInSeconds !== null} />}
        <LanguageMenu />
        {!isPhone && <ManualButton />}
        {isPhone ? <SectionMenu /> : <SettingsButton />}
      </div>
    </header>
  );
}

function LeaveButton({ isTimed }: { readonly isTimed: boolean }) {
  const t = useText();
  const session = useSession();
  const [isAsking, setAsking] = useState(false);
  const isUnsaved = useStorageFailure([RUN_KEY_PREFIX]) !== undefined;
  const label = useLabs(({ review, page, run }) => {
    if (review !== null) return t('lab.review.leave');
    return t(page !== 'run' ? 'lab.all' : run?.mockExam === undefined ? 'lab.leave' : 'lab.mock.leave');
  });
  const triedKey = useStore(triedRunKey);
  const isTryOut = useLabs(({ page, run }) => page === 'run' && run !== null && runKeyOf(run) === triedKey);
  if (isTryOut) return <BackToMaker />;
  return (
    <>
      <Button
        look="quiet"
        icon={LogOut}
        aria-label={label}
        onClick={() => (isTimed ? setAsking(true) : openLabsPage(session))}
      >
        <span className={css.wideOnly}>{label}</span>
      </Button>
      {isAsking && (
        <ConfirmDialog
          title={label}
          text={t(isUnsaved ? 'lab.leave.timed.unsaved' : 'lab.leave.timed')}
          run={() => openLabsPage(session)}
          onClose={() => setAsking(false)}
        />
      )}
    </>
  );
}

function BackToMaker() {
  const t = useText();
  const session = useSession();
  const goBack = async () => {
    if (await goTo(session, { kind: 'playground' })) session.page.set({ overlay: 'lab-maker' });
  };
  return (
    <Button look="quiet" icon={Undo2} aria-label={t('lab.backToMaker')} onClick={() => void goBack()}>
      <span className={css.wideOnly}>{t('lab.backToMaker')}</span>
    </Button>
  );
}

const WARNING_IN_SECONDS = 60;

/** Real time. It does not stop with the simulation. */
function Clock({ limitInSeconds }: { readonly limitInSeconds: number }) {
  const t = useText();
  const deadlineInMs = useLabs((state) => state.deadlineInMs);
  const [nowInMs, setNow] = useState(Date.now);
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 250);
    return () => clearInterval(timer);
  }, []);
  const leftInSeconds = Math.min(limitInSeconds, Math.ceil(((deadlineInMs ?? Infinity) - nowInMs) / 1_000));
  const isEnding = leftInSeconds <= WARNING_IN_SECONDS;
  return (
    <div className={css.clock} data-ending={isEnding}>
      <Timer size={16} strokeWidth={1.75} aria-hidden />
      <span className="type-clock" role="timer" aria-label={t('lab.clock')}>
        {formatTime(leftInSeconds)}
      </span>
      <span className={css.wideOnly}>{t('lab.clock.of', { limit: formatTime(limitInSeconds) })}</span>
      <span className="unseen" role="status">
        {isEnding && t('lab.clock.ending')}
      </span>
    </div>
  );
}
