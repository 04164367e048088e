/** The Playground opens the user's latest cluster. Architecture can draw the same one. */
import { DEFAULT_WORLD } from '../../protocol/default-world.ts';
import { preloadClusterPicture } from '../../ui/scene/cluster-picture.tsx';
import { focusTerminal, showsPrompt } from '../../ui/session/open-terminal.ts';
import { onClusterChange } from '../../ui/session/places/cluster-change.ts';
import type { Loader } from '../../ui/session/places/loader.ts';
import { playLive, showCluster, showEmptyCluster } from '../../ui/session/places/open-cluster.ts';
import type { Session } from '../../ui/session/session.ts';
import type { SessionState } from '../../ui/session/state.ts';
import { canBeLatest } from '../../ui/storage/saved-clusters.ts';
import { firstPaint } from '../first-paint.ts';
import { handOverFirstPage } from '../first-page/follow-first-page.ts';

/** How the user left their cluster, so that it comes back the same way. */
let left: { readonly key: string; readonly wasPlaying: boolean } | undefined;

const clusterKeyOf = (session: Session): string => `${session.savedName} ${session.state.branch}`;

const hasNamedBranch = ({ state }: Session): boolean => state.branches.some(({ id, name }) => id !== name);

/**
 * A user without a cluster continues with that of the lesson they come from, or else with an empty one.
 * Architecture's sample is too crowded for a first Pod.
 */
async function showFirstCluster(loader: Loader): Promise<void> {
  const { session, from } = loader;
  const { guest, branches, world } = session.state;
  const seen = from?.kind === 'what-if' && from.returnTo.kind === 'lesson' ? from.copy : undefined;
  if (seen !== undefined && (await showCluster(loader, seen))) return;
  if (from?.kind === 'lesson') {
    const { copyLessonRun } = await loader.wait(() => import('./lesson-place.ts'));
    if (await copyLessonRun(loader)) return;
  }
  const isUntouched = guest === '' && branches.length <= 1 && !branches[0]?.journal.length;
  // Without any work in it, only a preset that the user chose is kept.
  const isChosen = from === undefined || left?.key === clusterKeyOf(session);
  await showEmptyCluster(loader, isUntouched && isChosen ? world : DEFAULT_WORLD.preset);
}

function isEmptyAndUnused({ world, guest, branches, branch, waitingInput }: SessionState): boolean {
  const { journal, canRedo } = branches.find(({ id }) => id === branch) ?? {};
  return (
    world === DEFAULT_WORLD.preset &&
    guest === '' &&
    !journal?.length &&
    !canRedo &&
    waitingInput.length === 0
  );
}

/** Undefined if no lesson has run in this session, or if their code cannot be downloaded. */
const loadLessons = async (session: Session) =>
  hasNamedBranch(session) ? import('./lesson-place.ts').catch(() => undefined) : undefined;

export async function showLatestCluster(loader: Loader): Promise<void> {
  const { session, from } = loader;
  if (!session.hasStorage) await loader.whenEngineSettles();
  if (from === undefined) (await loader.wait(() => loadLessons(session)))?.suspendOpenLesson(session);
  loader.report('cluster');
  const latest = session.savedClusters().find(canBeLatest);
  if (latest === undefined || !(await showCluster(loader, latest))) {
    await loader.whenEngineSettles();
    await showFirstCluster(loader);
  }
  const handsOver = loader.from?.kind === 'first-page' && isEmptyAndUnused(session.state);
  if (handsOver) await handOverFirstPage(loader);
  if (handsOver || left?.key !== clusterKeyOf(session)) return playLive(session);
  if (left.wasPlaying) session.playhead.play();
}

export function preparePlayground(loader: Loader): Promise<void> {
  const { state } = loader.session;
  // Now, because commands can be typed while the cluster loads.
  if (!showsPrompt(state) && state.bottomTab === 'terminal' && state.presenting === null) focusTerminal();
  void Promise.resolve(firstPaint).then(() => void preloadClusterPicture());
  return showLatestCluster(loader);
}

/** Records the use of the cluster on screen, and resumes a lesson if the user switches to its branch. */
export function followOwnCluster(session: Session): () => void {
  let isActive = true;
  const markUsed = () => session.markUsed(Date.now());
  const check = async (mayResume: boolean) => {
    const lessons = await loadLessons(session);
    if (!isActive) return;
    lessons?.updateMergedLessonNotice(session);
    if (!mayResume || lessons?.resumeLessonOnBranch(session) !== true) markUsed();
  };
  markUsed();
  void check(false);
  const stops = [
    onClusterChange(session, ({ isFork }) => void check(!isFork)),
    session.store.subscribe((state, before) => {
      const hasActed = state.branches !== before.branches && state.branch === before.branch;
      // The list is empty while late storage replaces the session, whose branch of this ID is another one.
      if (hasActed && state.engine === 'ready' && state.branches.length > 0) markUsed();
    }),
  ];
  return () => {
    isActive = false;
    for (const stop of stops) stop();
    left = { key: clusterKeyOf(session), wasPlaying: session.playhead.playing };
    session.unsay('merged-lesson');
  };
}
