/** `helm uninstall`. Models pkg/action/uninstall.go. */
import { raise } from '../../results.ts';
import { print, printExact } from '../../script.ts';
import type { Step } from '../../types.ts';
import { HelmError } from '../errors.ts';
import { checkReachable } from '../releases/client.ts';
import { runHooks, timestampOf } from '../releases/hooks.ts';
import { releaseNote } from '../releases/notes.ts';
import { type Release, setStatus } from '../releases/release.ts';
import { buildItems, deleteItems, isKept } from '../releases/resources.ts';
import { deleteRelease, historyOf, isValidName, notFound, updateRelease } from '../releases/storage.ts';
import { waitsForAll, waitUntilDeleted } from '../releases/wait.ts';
import { sortByKind, UNINSTALL_ORDER } from '../render/manifests.ts';
import { attempt, prefixed, type Run } from '../run.ts';

function propagationOf({ line }: Run): string {
  const cascade = line.value('cascade') || 'background';
  if (!['background', 'foreground', 'orphan'].includes(cascade))
    throw new HelmError(
      `invalid cascade value (${cascade}). Must be "background", "foreground", or "orphan"`,
    );
  return cascade.charAt(0).toUpperCase() + cascade.slice(1);
}

/** Returns the errors that do not stop the uninstallation. */
function* deleteObjects(run: Run, release: Release): Step<readonly string[]> {
  setStatus(release, 'uninstalling', 'Deletion in progress (or silently failed)');
  release.info.deleted = timestampOf(run);
  yield* runHooks(run, release, 'pre-delete');
  yield* attempt(updateRelease(run, release));
  const failure = `failed to delete release: ${release.name}`;
  const items = sortByKind(
    yield* prefixed(failure, buildItems(run, release.manifest)),
    ({ resource }) => resource.kind,
    UNINSTALL_ORDER,
  );
  const doomed = items.filter(({ object }) => !isKept(object));
  yield* prefixed(failure, deleteItems(doomed, propagationOf(run)));
  const kept = items
    .filter(({ object }) => isKept(object))
    .map(({ resource, name }) => `[${resource.kind}] ${name}\n`);
  if (kept.length > 0)
    yield* printExact(`These resources were kept due to the resource policy:\n${kept.join('')}\n`);
  const late = waitsForAll(run) ? yield* attempt(waitUntilDeleted(run, doomed)) : undefined;
  return [late, yield* attempt(runHooks(run, release, 'post-delete'))].filter((error) => error !== undefined);
}

export function* uninstallRelease(run: Run, history: readonly Release[]): Step<void> {
  const release = history.at(-1) as Release;
  const keepsHistory = run.line.isOn('keep-history');
  const isGone = release.info.status === 'uninstalled';
  if (isGone && keepsHistory) throw new HelmError(`the release named "${release.name}" is already deleted`);
  yield releaseNote('uninstall', release);
  const errors = isGone ? [] : yield* deleteObjects(run, release);
  setStatus(release, 'uninstalled', run.line.value('description') || 'Uninstallation complete');
  for (const one of history) {
    const wasDeployed = one.info.status === 'deployed';
    if (wasDeployed) setStatus(one, 'superseded');
    if (!keepsHistory) yield* prefixed('uninstall: Failed to purge the release', deleteRelease(one));
    else if (wasDeployed || one === release) yield* updateRelease(run, one);
  }
  if (errors.length > 0)
    throw new HelmError(`uninstallation completed with ${errors.length} error(s): ${errors.join('; ')}`);
}

export function* uninstall(run: Run): Step<void> {
  propagationOf(run);
  yield* checkReachable();
  for (const name of run.line.args) {
    if (!isValidName(name))
      throw new HelmError(raise({ kind: 'invalid-name' }, `uninstall: Release name is invalid: ${name}`));
    const notLoaded = `uninstall: Release not loaded: ${name}`;
    const history = yield* prefixed(notLoaded, historyOf(run, name));
    if (history.length === 0 && !run.line.isOn('ignore-not-found'))
      throw new HelmError(`${notLoaded}: ${notFound()}`);
    if (history.length > 0 && !run.line.isOn('dry-run')) yield* uninstallRelease(run, history);
    yield* print(`release "${name}" uninstalled`);
  }
}
