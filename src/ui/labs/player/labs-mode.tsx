/** Labs mode: the top bar and the page that the store names. */
import { type ReactNode, useEffect } from 'react';
import { useText } from '../../kit/i18n.ts';
import { CommandMarks } from '../../panels/terminal/command-marks.ts';
import { SessionProvider, useSessionState } from '../../session/hooks.ts';
import { isPlaceReady } from '../../session/place.ts';
import { PlaceCover } from '../../widgets/place-cover.tsx';
import { AssignmentsPage } from '../assignments/assignments-page.tsx';
import { GradingPage } from '../grading/grading-page.tsx';
import { LabIndex } from '../index/lab-index.tsx';
import { labProgress } from '../progress/store.ts';
import { type ConnectEngine, ConnectEngineContext } from '../state/check-lab.ts';
import { hidesChecks, type LabTask, labsStore, useLabs, useTask } from '../state/store.ts';
import '../state/texts.ts';
import { ErrorDialog } from './dialogs.tsx';
import { LabsTopBar } from './labs-top-bar.tsx';
import { OtherTab } from './other-tab.tsx';
import { useChecksByCommand } from './passing-commands.ts';
import css from './player.module.css';
import { Results } from './results.tsx';
import { RunStorage } from './run-storage.tsx';
import { TaskPanel } from './task-panel.tsx';
import { useRun } from './use-run.ts';

declare global {
  interface Window {
    /** For tests and screenshots. */
    __orreryLabs?: typeof labsStore;
  }
}

interface LabsModeProps {
  readonly connect: ConnectEngine;
  /** The terminal and the map. It is rendered with the lab's session. */
  readonly workspace: ReactNode;
  readonly openIfPageFile: (file: File) => Promise<boolean>;
}

export function LabsMode({ connect, ...page }: LabsModeProps) {
  useEffect(() => {
    window.__orreryLabs = labsStore;
    // Now, so that a grade can be written at once.
    void labProgress.load();
  }, []);
  return (
    <ConnectEngineContext value={connect}>
      <div className={css.top}>
        <LabsTopBar />
        <RunStorage />
      </div>
      <CurrentPage {...page} />
      <ErrorDialog />
    </ConnectEngineContext>
  );
}

function CurrentPage({ workspace, openIfPageFile }: Omit<LabsModeProps, 'connect'>) {
  useRun();
  const page = useLabs((state) => state.page);
  if (!useSessionState(isPlaceReady)) return <PlaceCover />;
  if (page === 'run') return <Player workspace={workspace} />;
  return (
    <main id="map" className={css.overview} tabIndex={-1}>
      {(page === 'open-elsewhere' || page === 'taken-over') && <OtherTab page={page} />}
      {page === 'results' && <Results />}
      {page === 'index' && <LabIndex openIfPageFile={openIfPageFile} />}
      {page === 'assignments' && <AssignmentsPage />}
      {page === 'grading' && <GradingPage />}
    </main>
  );
}

function MarkedCommands({ task, children }: { readonly task: LabTask; readonly children: ReactNode }) {
  const t = useText();
  const isBlind = useLabs(hidesChecks);
  const marks = [...useChecksByCommand(task, !isBlind)].map(
    ([atUs, n]) => [atUs, t('lab.checks.more', { n })] as const,
  );
  return <CommandMarks value={new Map(marks)}>{children}</CommandMarks>;
}

function Player({ workspace }: Pick<LabsModeProps, 'workspace'>) {
  const session = useLabs((state) => state.session);
  const generation = useLabs((state) => state.generation);
  const task = useTask();
  if (session === null || task === undefined) return <div />;
  return (
    <SessionProvider key={generation} session={session}>
      <div className={css.player}>
        <TaskPanel task={task} />
        <MarkedCommands task={task}>{workspace}</MarkedCommands>
      </div>
    </SessionProvider>
  );
}
