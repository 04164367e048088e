/** `helm upgrade`. Models pkg/action/upgrade.go. */
import { raise } from '../../results.ts';
import { print } from '../../script.ts';
import type { Step } from '../../types.ts';
import { resolveDependencies } from '../charts/dependencies.ts';
import { HelmError, logLine } from '../errors.ts';
import { formatOf } from '../output.ts';
import { checkReachable, serverCapabilities } from '../releases/client.ts';
import { runHooks } from '../releases/hooks.ts';
import { releaseNote } from '../releases/notes.ts';
import { computedValues, type Release, setStatus, suppliedValues } from '../releases/release.ts';
import {
  adoptable,
  deleteItems,
  isSameItem,
  type Item,
  ownedBy,
  updateItems,
} from '../releases/resources.ts';
import { type Draft, newRevision, render } from '../releases/revision.ts';
import { createRelease, historyOf, isValidName, updateRelease } from '../releases/storage.ts';
import { rollsBack, waitIfAsked } from '../releases/wait.ts';
import { attempt, prefixed, type Run } from '../run.ts';
import { coalesceTables } from '../values/coalesce.ts';
import { toPlain } from '../values/values.ts';
import { installSource, loadSource, type Source } from './install.ts';
import { applyOptionsOf, dryRunOf } from './release-flags.ts';
import { itemsOf, rollBack } from './rollback.ts';
import { DRY_RUN_COMPLETE, printRelease } from './status.ts';

/** The revision that the cluster is taken to have. */
function currentOf(name: string, history: readonly Release[]): Release {
  const last = history.at(-1);
  if (last?.info.status.startsWith('pending-'))
    throw new HelmError('another operation (install/upgrade/rollback) is in progress');
  const usable = last?.info.status === 'failed' || last?.info.status === 'superseded' ? last : undefined;
  const current = history.findLast(({ info }) => info.status === 'deployed') ?? usable;
  if (current === undefined)
    throw new HelmError(raise({ kind: 'missing-release' }, `"${name}" has no deployed releases`));
  return current;
}

/** Without a flag, the old values are kept only if no new ones are given. */
function withOldValues({ line }: Run, source: Source, current: Release): Source {
  const { chart, supplied } = source;
  if (line.isOn('reset-values')) return source;
  const reuses = line.isOn('reuse-values');
  if (!reuses && !line.isOn('reset-then-reuse-values') && Object.keys(supplied).length > 0) return source;
  return {
    ...source,
    chart: reuses ? { ...chart, values: computedValues(current) } : chart,
    supplied: coalesceTables(supplied, suppliedValues(current)),
  };
}

function* deploy(
  run: Run,
  release: Release,
  current: readonly Item[],
  target: readonly Item[],
  created: Item[],
): Step<void> {
  yield* prefixed('pre-upgrade hooks failed', runHooks(run, release, 'pre-upgrade'));
  yield* updateItems(run, current, target, applyOptionsOf(run, release), created);
  yield* waitIfAsked(run, target);
  yield* prefixed('post-upgrade hooks failed', runHooks(run, release, 'post-upgrade'));
}

function* fail(run: Run, release: Release, error: string, created: readonly Item[]): Step<never> {
  const { name } = release;
  run.warn(logLine('WARN', 'upgrade failed', { name, error }));
  setStatus(release, 'failed', `Upgrade "${name}" failed: ${error}`);
  yield* attempt(updateRelease(run, release));
  const original = `original upgrade error: ${error}`;
  if (run.line.isOn('cleanup-on-fail'))
    yield* prefixed(`an error occurred while cleaning up resources. ${original}`, deleteItems(created));
  if (!rollsBack(run.line)) throw new HelmError(error);
  const history = yield* historyOf(run, name);
  const good = history.findLast(({ info }) => info.status === 'deployed' || info.status === 'superseded');
  if (good === undefined)
    throw new HelmError(
      `unable to find a previously successful release when attempting to rollback. ${original}`,
    );
  yield* prefixed(
    `an error occurred while rolling back the release. ${original}`,
    rollBack(run, history, good.version),
  );
  throw new HelmError(
    `release ${name} failed, and has been rolled back due to rollback-on-failure being set: ${error}`,
  );
}

function* upgradeTo(run: Run, source: Source): Step<Release> {
  const [{ name }, dryRun] = [source, dryRunOf(run)];
  const kubeVersion = yield* checkReachable();
  const history = yield* historyOf(run, name);
  const [current, last] = [currentOf(name, history), history.at(-1) as Release];
  const { chart, supplied } = withOldValues(run, source, current);
  const draft: Draft = {
    release: { name, namespace: run.namespace, revision: last.version + 1, isUpgrade: true },
    chart: resolveDependencies(chart, supplied),
    supplied,
    capabilities: yield* serverCapabilities(run, kubeVersion),
    looksUp: dryRun !== 'client',
  };
  const release = newRevision(run, draft, yield* render(run, draft), last);
  const before = yield* itemsOf(run, current, 'current');
  const target = ownedBy(release, yield* itemsOf(run, release, 'new'));
  const added = target.filter((item) => !before.some((old) => isSameItem(old, item)));
  const adopted = yield* prefixed('unable to continue with update', adoptable(run, release, added));
  const description = run.line.value('description');
  if (dryRun !== 'none')
    return { ...release, info: { ...release.info, description: description || DRY_RUN_COMPLETE } };
  yield releaseNote('revision', release, { previous: current, defaults: toPlain(source.chart.values) });
  yield* createRelease(run, release, history);
  const created: Item[] = [];
  const error = yield* attempt(deploy(run, release, [...before, ...adopted], target, created));
  if (error !== undefined) return yield* fail(run, release, error, created);
  setStatus(current, 'superseded');
  yield* attempt(updateRelease(run, current));
  setStatus(release, 'deployed', description || 'Upgrade complete');
  yield* updateRelease(run, release);
  return release;
}

export function* upgrade(run: Run): Step<void> {
  const [name = '', reference = ''] = run.line.args;
  const say = (text: string) => print(formatOf(run) === 'table' ? text : '');
  if (!isValidName(name))
    throw new HelmError(raise({ kind: 'invalid-name' }, `release name is invalid: ${name}`));
  if (run.line.isOn('install')) {
    yield* checkReachable();
    const { status = 'uninstalled' } = (yield* historyOf(run, name)).at(-1)?.info ?? {};
    if (status === 'uninstalled') {
      yield* say(`Release "${name}" does not exist. Installing it now.`);
      return yield* installSource(run, yield* loadSource(run, name, reference), true);
    }
  }
  const release = yield* prefixed('UPGRADE FAILED', upgradeTo(run, yield* loadSource(run, name, reference)));
  yield* say(`Release "${name}" has been upgraded. Happy Helming!`);
  yield* printRelease(run, release);
}
