/** `helm rollback`, which copies an old revision to a new one. Models pkg/action/rollback.go. */
import { quote } from '../../../../../base/go/quote.ts';
import { raise } from '../../results.ts';
import { print } from '../../script.ts';
import type { Step } from '../../types.ts';
import { HelmError, logLine } from '../errors.ts';
import { checkReachable } from '../releases/client.ts';
import { runHooks, timestampOf } from '../releases/hooks.ts';
import { releaseNote } from '../releases/notes.ts';
import { type Release, setStatus } from '../releases/release.ts';
import { buildItems, deleteItems, type Item, ownedBy, updateItems } from '../releases/resources.ts';
import { applyMethodOf } from '../releases/revision.ts';
import { createRelease, historyOf, isValidName, notFound, updateRelease } from '../releases/storage.ts';
import { waitIfAsked } from '../releases/wait.ts';
import { attempt, prefixed, type Run } from '../run.ts';
import { applyOptionsOf, dryRunOf } from './release-flags.ts';

export const itemsOf = (run: Run, { manifest }: Release, which: 'current' | 'new'): Step<readonly Item[]> =>
  prefixed(`unable to build kubernetes objects from ${which} release manifest`, buildItems(run, manifest));

function* deploy(run: Run, last: Release, release: Release): Step<void> {
  const current = yield* itemsOf(run, last, 'current');
  const target = ownedBy(release, yield* itemsOf(run, release, 'new'));
  yield* runHooks(run, release, 'pre-rollback');
  const created: Item[] = [];
  const refused = yield* attempt(updateItems(run, current, target, applyOptionsOf(run, release), created));
  const late = refused === undefined ? yield* attempt(waitIfAsked(run, target)) : undefined;
  if (refused === undefined && late === undefined) return yield* runHooks(run, release, 'post-rollback');
  setStatus(
    release,
    'failed',
    `${late === undefined ? 'Rollback' : 'Release'} "${release.name}" failed: ${refused ?? late}`,
  );
  yield* attempt(updateRelease(run, release));
  if (refused === undefined) throw new HelmError(`release ${release.name} failed: ${late}`);
  run.warn(logLine('WARN', release.info.description));
  setStatus(last, 'superseded');
  yield* attempt(updateRelease(run, last));
  if (run.line.isOn('cleanup-on-fail')) yield* deleteItems(created);
  throw new HelmError(refused);
}

/** Revision 0 means the one before the last. */
export function* rollBack(run: Run, history: readonly Release[], revision: number): Step<void> {
  const last = history.at(-1);
  if (last === undefined) throw new HelmError(notFound());
  const wanted = revision || last.version - 1;
  const old = history.find(({ version }) => version === wanted);
  if (old === undefined) throw new HelmError(`release has no ${wanted} version`);
  const { first_deployed } = last.info;
  const release: Release = {
    ...old,
    info: {
      first_deployed,
      last_deployed: timestampOf(run),
      description: `Rollback to ${wanted}`,
      status: 'pending-rollback',
      notes: old.info.notes,
    },
    version: last.version + 1,
    apply_method: applyMethodOf(run, old),
  };
  if (dryRunOf(run) !== 'none') return;
  yield releaseNote('revision', release, { previous: last, restored: wanted });
  yield* createRelease(run, release, history);
  yield* deploy(run, last, release);
  for (const one of history.filter(({ info }) => info.status === 'deployed')) {
    setStatus(one, 'superseded');
    yield* attempt(updateRelease(run, one));
  }
  setStatus(release, 'deployed');
  yield* updateRelease(run, release);
}

export function* rollback(run: Run): Step<void> {
  const [name = '', revision = '0'] = run.line.args;
  if (!/^\d+$/.test(revision))
    throw new HelmError(
      `could not convert revision to a number: strconv.Atoi: parsing ${quote(revision)}: invalid syntax`,
    );
  yield* checkReachable();
  if (!isValidName(name))
    throw new HelmError(raise({ kind: 'invalid-name' }, `prepareRollback: Release name is invalid: ${name}`));
  yield* rollBack(run, yield* historyOf(run, name), Number(revision));
  yield* print('Rollback was a success! Happy Helming!');
}
