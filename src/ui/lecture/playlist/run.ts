/** The playlist that is being presented, and the place in it. Both survive a reload of the tab. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { showTourStep } from '../../architecture/tour.ts';
import type { TranslatableText } from '../../kit/i18n.ts';
import { useSessionState } from '../../session/hooks.ts';
import { togglePresenting } from '../../session/presenting.ts';
import type { Session } from '../../session/session.ts';
import type { SessionState } from '../../session/state.ts';
import { type Playlist, type PlaylistItem, plannedMinutes } from './playlist.ts';
import { type ItemEnd, openComponent, showItem } from './show-item.ts';

const KEY = 'kube-orrery.playlist-run';

export interface PlaylistRun {
  readonly playlist: Playlist;
  readonly index: number;
  readonly item: PlaylistItem;
  /** Wall-clock time at which the first item was due to start. */
  readonly sinceMs: number;
  /** What the item put on the screen; null while it is loading. */
  readonly shown: Pick<SessionState, 'world' | 'lesson'> | null;
  readonly problem: TranslatableText | null;
  /** The step of the Architecture tour, which the session does not save. */
  readonly tour?: number;
}

/** `isRestored`: the run was read after a reload, and its view has not been reopened yet. */
const store = createStore<{ readonly run: PlaylistRun | null; readonly isRestored: boolean }>(() => ({
  run: null,
  isRestored: false,
}));

function setRun(run: PlaylistRun | null): void {
  store.setState({ run, isRestored: false });
  try {
    if (run === null) sessionStorage.removeItem(KEY);
    else sessionStorage.setItem(KEY, JSON.stringify(run));
  } catch {
    // Storage is blocked: the place lasts until the next reload.
  }
}

try {
  const saved = JSON.parse(sessionStorage.getItem(KEY) ?? 'null') as PlaylistRun | null;
  if (saved?.playlist.items[saved.index] !== undefined) store.setState({ run: saved, isRestored: true });
} catch {
  // Storage is blocked or damaged: there is nothing to resume.
}

/** A playlist pauses while the teacher is in another lesson or cluster, and continues when they return. */
const isOnScreen = ({ shown }: PlaylistRun, { world, lesson }: SessionState): boolean =>
  shown === null || (shown.world === world && shown.lesson === lesson);

/** Whether a slide hides the canvas: a title slide, or the title of an item that is loading or has failed. */
export const isCovered = ({ item, shown, problem }: PlaylistRun): boolean =>
  item.kind === 'slide' || shown === null || problem !== null;

export function activeRun(session: Session): PlaylistRun | null {
  const { run } = store.getState();
  return run !== null && isOnScreen(run, session.state) ? run : null;
}

/** Whether an item is loading, or its cluster is still being restored after a reload. */
export function isPlaylistLoading(session: Session): boolean {
  const { run, isRestored } = store.getState();
  return run?.shown === null || (isRestored && session.state.engine === 'starting');
}

/** The run, even while it is paused. */
export const useRun = (): PlaylistRun | null => useStore(store, ({ run }) => run);

export function useActiveRun(): PlaylistRun | null {
  const run = useRun();
  return useSessionState((state) => run !== null && isOnScreen(run, state)) ? run : null;
}

/** Items load one after the other, because each may replace the cluster. */
let loading: Promise<void> = Promise.resolve();

/** Shows an item of the run. Does nothing before the first and after the last one. */
export function goToItem(
  session: Session,
  { playlist, sinceMs }: Pick<PlaylistRun, 'playlist' | 'sinceMs'>,
  index: number,
  at: ItemEnd = 'start',
): Promise<void> {
  const item = playlist.items[index];
  if (item === undefined) return loading;
  const run: PlaylistRun = { playlist, sinceMs, index, item, shown: null, problem: null };
  setRun(run);
  loading = loading.then(async () => {
    if (store.getState().run !== run) return;
    const problem = await showItem(session, item, at).catch((error: unknown) => ({
      code: 'playlist.bad.failed',
      params: { reason: String(error) },
    }));
    const { world, lesson } = session.state;
    if (store.getState().run === run) setRun({ ...run, shown: { world, lesson }, problem });
  });
  return loading;
}

/** Presents a playlist from an item. Unless `sinceMs` is given, the clock starts at that item's planned time. */
export function presentPlaylist(
  session: Session,
  playlist: Playlist,
  index: number,
  sinceMs = Date.now() - plannedMinutes(playlist, index) * 60_000,
): Promise<void> {
  session.set({ overlay: null });
  if (session.state.presenting === null) togglePresenting(session);
  return goToItem(session, { playlist, sinceMs }, index);
}

export const endPlaylist = (): void => setRun(null);

export function rememberTourStep(tour: number): void {
  const { run, isRestored } = store.getState();
  if (run?.shown && !isRestored) setRun({ ...run, tour });
}

/** After a reload the session restores the cluster and the lesson, but not the other views. */
export async function reopenAfterReload(session: Session): Promise<void> {
  const run = activeRun(session);
  if (run === null || !store.getState().isRestored) return;
  store.setState({ isRestored: false });
  if (run.shown === null || run.item.kind === 'architecture') await goToItem(session, run, run.index);
  else if (run.item.kind === 'component') openComponent(session, run.item);
  if (run.tour !== undefined) showTourStep(session, run.tour);
}
