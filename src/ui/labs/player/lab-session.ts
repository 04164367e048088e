/** Gives a task its own session and worker. The Playground's session is not touched. */
import type { EnginePort } from '../../session/engine-port.ts';
import { followPreferences, preferencesOf } from '../../session/follow-preferences.ts';
import type { Session } from '../../session/session.ts';
import { openWatchedSession } from '../../session/watched-session.ts';
import { whenReady } from '../../session/when-ready.ts';
import { memoryJournal } from '../../storage/journal.ts';
import type { ConnectEngine } from '../state/check-lab.ts';
import { runKeyOf } from '../state/run.ts';
import { type LabTask, labsStore } from '../state/store.ts';
import { withoutSetup, withStudentJournals } from './hide-setup.ts';
import { branchStepsOf } from './task-branches.ts';

export interface LabSession {
  readonly session: Session;
  /** The task has ended: shows the setup, and lifts the restrictions of exam mode. */
  readonly reveal: () => void;
  readonly close: () => void;
}

const UNRESTRICTED = { startUs: 0, isExam: false };

const hasStarterCode = ({ setup }: LabTask['lab']): boolean =>
  setup.some(({ action }) => action.kind === 'kubectl' && /\borrery load\b/.test(action.line));

export function openLabSession(
  page: Session,
  connect: ConnectEngine,
  task: LabTask,
  isExam: boolean,
): LabSession {
  const { lab, attempt } = task;
  const { startUs, world } = lab;
  let isRevealed = attempt.isSubmitted;
  const { run, review } = labsStore.getState();
  const engine = connect();
  const port: EnginePort = {
    ...engine,
    onUpdate: (listen) =>
      engine.onUpdate((update) =>
        listen(withStudentJournals(isRevealed ? update : withoutSetup(update, startUs), startUs)),
      ),
  };
  const { session, stopWatching } = openWatchedSession(port, {
    ...world,
    page,
    journal: memoryJournal(),
    draftScope: run === null || review !== null ? undefined : `${runKeyOf(run)}.${lab.id}.${attempt.seed}`,
    settings: {
      ...preferencesOf(page.state),
      ...(hasStarterCode(lab) && { bottomTab: 'code' }),
      place: { kind: 'lab', rules: isRevealed ? UNRESTRICTED : { startUs, isExam } },
    },
  });
  const stopFollowing = followPreferences(session, page);
  const playheadUs = Math.max(startUs, attempt.endUs, attempt.actions.at(-1)?.atUs ?? 0);
  const { steps, endsUs } = branchStepsOf(task, playheadUs);
  const place = { ...world, playheadUs, playedTo: endsUs, leftAt: endsUs, bookmarks: [] };
  void session.start({ saved: { steps, place }, view: {} });
  let isClosed = false;
  void whenReady(session.store).then(() => isClosed || isRevealed || session.playhead.play());

  const reveal = () => {
    if (isRevealed) return;
    isRevealed = true;
    const id = session.ask({ kind: 'tell-again' }, (update) => {
      const isAnswer = update.kind === 'told-again' && update.id === id;
      if (isAnswer) session.trace.apply(session.clusters.seen(update.trace));
      // A restarted engine sends the whole trace anyway.
      else if (update.kind !== 'started') return false;
      session.playhead.told();
      session.set({ place: { kind: 'lab', rules: UNRESTRICTED } });
      return true;
    });
  };
  const close = () => {
    isClosed = true;
    stopFollowing();
    stopWatching();
    session.playhead.pause();
    session.close();
    engine.end();
  };
  return { session, reveal, close };
}
