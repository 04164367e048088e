/** Puts a saved or a fresh cluster on screen while a place loads. */
import { BOOT_UNTIL_US } from '../../../protocol/default-world.ts';
import type { SavedCluster } from '../../storage/saved-clusters.ts';
import { worldChangedBanner } from '../banners.ts';
import type { Session } from '../session.ts';
import type { Loader } from './loader.ts';
import { goTo } from './navigator.ts';

/** The place explains itself, so the usual notice of a changed branch would only distract. */
async function changeBranch(loader: Loader, change: () => Promise<void> | void): Promise<void> {
  const { session } = loader;
  await loader.run(change);
  await loader.whenReady();
  await loader.run(() => session.waitForFrontier(BOOT_UNTIL_US));
  session.unsay('branch');
}

/** Opens the user's session of a preset, unless the one on screen has that preset. */
export async function showWorld(loader: Loader, preset: string): Promise<void> {
  const { session } = loader;
  await loader.whenEngineSettles();
  if (preset !== '' && preset !== session.state.world) {
    await loader.run(() => session.changeWorld(preset));
    session.unsay('world');
  }
  await loader.whenReady();
}

/** The branch that is left keeps its playhead. */
export async function showBranch(loader: Loader, branch: string): Promise<void> {
  const { session } = loader;
  if (branch !== session.state.branch)
    await changeBranch(loader, () => session.switchBranch(branch, { keepsPosition: true }));
}

/** Returns false if the branch no longer exists. */
export async function showCluster(
  loader: Loader,
  { session: name, branch }: Pick<SavedCluster, 'session' | 'branch'>,
): Promise<boolean> {
  const { session } = loader;
  if (!(await loader.run(() => session.openSaved(name)))) return false;
  await loader.whenReady();
  if (!session.state.branches.some(({ id }) => id === branch)) return false;
  await showBranch(loader, branch);
  return true;
}

/** A freshly booted cluster on a new branch. With a name, it is a prepared run and none of the user's clusters. */
export async function beginCluster(loader: Loader, name?: string): Promise<void> {
  const { session } = loader;
  loader.report('cluster');
  await changeBranch(loader, () => session.begin(name));
  session.playhead.pause();
  session.playhead.seek(BOOT_UNTIL_US);
}

/** A copy of the cluster on screen, at the playhead. */
export async function copyCluster(loader: Loader, name: string): Promise<void> {
  await loader.whenReady();
  await changeBranch(loader, () => loader.session.fork(name));
}

/** An empty cluster in the user's session of a preset. Its first branch serves while nothing has happened on it. */
export async function showEmptyCluster(loader: Loader, preset: string): Promise<void> {
  const { session } = loader;
  await loader.run(() => session.openOwn(preset));
  await loader.whenReady();
  const main = session.state.branches.find(({ id }) => id === 'main');
  if (main?.journal.length === 0 && !main.canRedo) await showBranch(loader, main.id);
  else await beginCluster(loader);
}

/** A cluster that was left in the past, or came from a link, stays paused. */
export function playLive({ playhead, state }: Session): void {
  if (!playhead.isInPast && state.guest === '') playhead.play();
}

/** Continues in the Playground with the cluster that the session has. */
export function continueInPlayground(session: Session, view?: 'cluster' | 'objects'): Promise<boolean> {
  return goTo(session, { kind: 'playground', ...(view && { view }) }, async (loader) => {
    await loader.whenReady();
    playLive(session);
  });
}

/** Architecture draws whichever cluster the user chooses. Elsewhere, the choice leads to the Playground. */
const placeForCluster = ({ state: { place } }: Session) =>
  place.kind === 'architecture'
    ? ({ kind: 'architecture', cluster: 'own' } as const)
    : { kind: 'playground' as const };

export function openSavedCluster(session: Session, cluster: SavedCluster): Promise<boolean> {
  return goTo(session, placeForCluster(session), async (loader) => {
    await loader.whenEngineSettles();
    if (!(await showCluster(loader, cluster))) await loader.whenReady();
    playLive(session);
  });
}

/** Opens the user's latest cluster with this preset, or an empty one. */
export function openPreset(session: Session, preset: string): Promise<boolean> {
  return goTo(session, placeForCluster(session), async (loader) => {
    await loader.whenEngineSettles();
    const saved = session.savedClusters().find((one) => one.preset === preset && one.origin === 'own');
    const isRestored = saved !== undefined && (await showCluster(loader, saved));
    if (!isRestored) await showEmptyCluster(loader, preset);
    if (!session.offerLegacySession()) session.say(worldChangedBanner(isRestored));
    playLive(session);
  });
}
