/** The playlist that is being presented, and the place in it. Both survive a reload of the tab. */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { jsonEqual } from '../../../kube/json/value.ts';
import type { TranslatableText } from '../../kit/i18n.ts';
import { useSessionState } from '../../session/hooks.ts';
import { showsCluster } from '../../session/place.ts';
import { goTo } from '../../session/places/navigator.ts';
import { togglePresenting } from '../../session/presenting.ts';
import { PREFETCH_AFTER_MS } from '../../session/prepared.ts';
import type { Session } from '../../session/session.ts';
import type { SessionState } from '../../session/state.ts';
import { type Playlist, type PlaylistItem, plannedMinutes } from './playlist.ts';
import { isItemInPlace, type ItemEnd, openComponent, prefetchItem, showItem } from './show-item.ts';

const KEY = 'kube-orrery.playlist-run';

export interface PlaylistRun {
  readonly playlist: Playlist;
  readonly index: number;
  readonly item: PlaylistItem;
  /** Wall-clock time at which the first item was due to start. */
  readonly sinceMs: number;
  /** False while the item is loading. */
  readonly isShown: boolean;
  readonly problem: TranslatableText | null;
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
function isOnScreen(run: PlaylistRun, { place }: Pick<SessionState, 'place'>): boolean {
  if (!run.isShown || run.problem !== null) return true;
  return [run.item, itemBehindSlide(run)].some((item) => item !== undefined && isItemInPlace(item, place));
}

/** The next item loads while the class reads a title slide. */
function itemBehindSlide({ playlist, index, item }: PlaylistRun): PlaylistItem | undefined {
  const next = playlist.items[index + 1];
  return item.kind === 'slide' && (next?.kind === 'lesson' || next?.kind === 'architecture')
    ? next
    : undefined;
}

/** Whether a slide hides the canvas: a title slide, or the title of an item that is loading or has failed. */
export const isCovered = ({ item, isShown, problem }: PlaylistRun): boolean =>
  item.kind === 'slide' || !isShown || problem !== null;

export function activeRun(session: Session): PlaylistRun | null {
  const { run } = store.getState();
  return run !== null && isOnScreen(run, session.state) ? run : null;
}

/** Whether an item is loading, or its cluster is still being restored after a reload. */
export function isPlaylistLoading(session: Session): boolean {
  const { run, isRestored } = store.getState();
  return (run !== null && !run.isShown) || (isRestored && session.state.placeStatus.kind === 'loading');
}

/** The run, even while it is paused. */
export const useRun = (): PlaylistRun | null => useStore(store, ({ run }) => run);

export function useActiveRun(): PlaylistRun | null {
  const run = useRun();
  return useSessionState((state) => run !== null && isOnScreen(run, state)) ? run : null;
}

/** The run whose clock counts: the active one, or the one that What if returns to. */
export function useTimedRun(): PlaylistRun | null {
  const run = useRun();
  const isTimed = useSessionState(
    ({ place }) => run !== null && isOnScreen(run, { place: 'returnTo' in place ? place.returnTo : place }),
  );
  return isTimed ? run : null;
}

/** The item behind the slide on screen. */
let prepared: { readonly item: PlaylistItem; readonly problem: Promise<TranslatableText | null> } | undefined;

const load = (session: Session, item: PlaylistItem, at: ItemEnd, isWanted: () => boolean) =>
  showItem(session, item, at, isWanted).catch((error: unknown) => ({
    code: 'playlist.bad.failed',
    params: { reason: String(error) },
  }));

function showSlide(session: Session, run: PlaylistRun): void {
  const item = itemBehindSlide(run);
  // Until the next item's place opens, this one keeps the slide on screen.
  void goTo(session, { kind: 'lecture' });
  setRun({ ...run, isShown: true });
  if (item === undefined) return;
  const isWanted = () => prepared?.item === item || store.getState().run?.item === item;
  prepared = { item, problem: load(session, item, 'start', isWanted) };
}

/** Shows an item of the run. Does nothing before the first and after the last one. */
export async function goToItem(
  session: Session,
  { playlist, sinceMs }: Pick<PlaylistRun, 'playlist' | 'sinceMs'>,
  index: number,
  at: ItemEnd = 'start',
): Promise<void> {
  const item = playlist.items[index];
  if (item === undefined) return;
  const ahead =
    prepared?.item === item && at === 'start' && activeRun(session) !== null ? prepared : undefined;
  prepared = undefined;
  const run: PlaylistRun = { playlist, sinceMs, index, item, isShown: false, problem: null };
  if (item.kind === 'slide') return showSlide(session, run);
  setRun(run);
  const isWanted = () => store.getState().run === run;
  const problem = await (ahead?.problem ?? load(session, item, at, isWanted));
  if (!isWanted()) return;
  setRun({ ...run, isShown: true, problem });
  const next = playlist.items.slice(index + 1).find(({ kind }) => kind !== 'slide');
  // The item reports a failure when it is shown.
  if (next !== undefined && session.prepared !== undefined)
    setTimeout(() => void prefetchItem(session, next).catch(() => undefined), PREFETCH_AFTER_MS);
}

/** Presents a playlist from an item. Unless `sinceMs` is given, the clock starts at that item's planned time. */
export function presentPlaylist(
  session: Session,
  playlist: Playlist,
  index: number,
  sinceMs = Date.now() - plannedMinutes(playlist, index) * 60_000,
): Promise<void> {
  session.set({ overlay: null });
  if (!showsCluster(session.state)) void goTo(session, { kind: 'lecture' });
  if (session.state.presenting === null) togglePresenting(session);
  return goToItem(session, { playlist, sinceMs }, index);
}

/** Carries an edit over to the run of that playlist, which stays at its item if that has only moved. */
export function followEdit(before: Playlist, playlist: Playlist): void {
  const { run } = store.getState();
  if (run === null || !jsonEqual(run.playlist, before)) return;
  const moved = playlist.items.findIndex((item) => jsonEqual(item, run.item));
  const isInPlace = moved < 0 || jsonEqual(playlist.items[run.index], run.item);
  const index = isInPlace ? Math.min(run.index, playlist.items.length - 1) : moved;
  const item = playlist.items[index];
  setRun(item === undefined ? null : { ...run, playlist, index, item });
}

export const endPlaylist = (): void => setRun(null);

/** After a reload the page returns to the item's place, but not to its inside view. */
export async function reopenAfterReload(session: Session): Promise<void> {
  const run = activeRun(session);
  if (run === null || !store.getState().isRestored) return;
  store.setState({ isRestored: false });
  if (!run.isShown) await goToItem(session, run, run.index);
  else if (run.item.kind === 'component') openComponent(session, run.item);
}
