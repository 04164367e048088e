/** `helm install`. Models pkg/action/install.go. */
import { quote } from '../../../../../base/go/quote.ts';
import { extraArgument, missingArgument, raise } from '../../results.ts';
import type { Step } from '../../types.ts';
import { type Chart, crdsOf, loadChart, missingDependencies } from '../charts/chart.ts';
import { resolveDependencies } from '../charts/dependencies.ts';
import { baseName } from '../charts/glob.ts';
import { HelmError, logLine, messageOf } from '../errors.ts';
import { checkReachable, serverCapabilities, unless } from '../releases/client.ts';
import { runHooks } from '../releases/hooks.ts';
import { releaseNote } from '../releases/notes.ts';
import { type Release, setStatus } from '../releases/release.ts';
import {
  adoptable,
  buildItems,
  createItem,
  createItems,
  type Item,
  ownedBy,
  updateItems,
} from '../releases/resources.ts';
import { applyMethodOf, type Draft, newRevision, render, type Rendered } from '../releases/revision.ts';
import { createRelease, historyOf, INVALID_NAME, isValidName, updateRelease } from '../releases/storage.ts';
import { rollsBack, waitIfAsked, waitUntilReady } from '../releases/wait.ts';
import { offlineCapabilities } from '../render/capabilities.ts';
import { locateChart } from '../repositories/locate.ts';
import { attempt, epochUsOf, prefixed, type Run } from '../run.ts';
import { userValues } from '../values/user-values.ts';
import type { Dict } from '../values/values.ts';
import { saveDependencies } from './dependency.ts';
import { applyOptionsOf, type DryRun, dryRunOf } from './release-flags.ts';
import { DRY_RUN_COMPLETE, printRelease } from './status.ts';
import { uninstallRelease } from './uninstall.ts';

const REACHABILITY = 'cluster reachability check';
const CRDS_NOT_INSTALLED =
  'This chart or one of its subcharts contains CRDs. Rendering may fail or contain inaccuracies.';

export interface Source {
  readonly name: string;
  readonly chart: Chart;
  readonly supplied: Dict;
}

export function* loadSource(run: Run, name: string, reference: string): Step<Source> {
  const files = yield* locateChart(run, reference);
  const supplied = yield* userValues(run);
  let chart = loadChart(files);
  if (chart.metadata.type === 'library') throw new HelmError('library charts are not installable');
  if (chart.metadata.deprecated) run.warn(logLine('WARN', 'this chart is deprecated'));
  const missing = missingDependencies(chart);
  if (missing.length > 0 && !run.line.isOn('dependency-update'))
    throw new HelmError(
      `an error occurred while checking for chart dependencies. You may need to run 'helm dependency build' to fetch missing dependencies: found in Chart.yaml, but missing in charts/ directory: ${missing.join(', ')}`,
    );
  if (missing.length > 0) chart = loadChart(yield* saveDependencies(run, reference));
  return { name, chart, supplied };
}

export function nameAndChart(run: Run, defaultName = ''): readonly [name: string, chart: string] {
  const [first = '', second, ...extra] = run.line.args;
  const generates = run.line.isOn('generate-name');
  if (extra.length > 0)
    throw new HelmError(
      extraArgument(`expected at most two arguments, unexpected arguments: ${extra.join(', ')}`),
    );
  if (second !== undefined && generates)
    throw new HelmError('cannot set --generate-name and also specify a name');
  if (second !== undefined) return [first, second];
  if (defaultName !== '') return [defaultName, first];
  if (!generates)
    throw new HelmError(missingArgument('must either provide a name or specify --generate-name'));
  const base = baseName(first.replace(/\/+$/, '')).split('.')[0] || 'chart';
  return [`${base}-${Math.floor(epochUsOf(run) / 1_000_000)}`, first];
}

/** Returns the revision that the new one replaces, if there is one. */
function* checkName(run: Run, name: string, dryRun: DryRun, replaces: boolean): Step<Release | undefined> {
  if (!isValidName(name))
    throw new HelmError(
      raise(
        { kind: 'invalid-name' },
        `release name ${quote(name)}: ${name === '' ? 'no name provided' : INVALID_NAME}`,
      ),
    );
  const last = dryRun === 'none' ? (yield* historyOf(run, name)).at(-1) : undefined;
  if (last === undefined || (replaces && ['uninstalled', 'failed'].includes(last.info.status))) return last;
  throw new HelmError('cannot reuse a name that is still in use');
}

const createUnlessPresent = (run: Run, item: Item) =>
  unless(
    409,
    createItem(item, {
      isServerSide: applyMethodOf(run) === 'ssa',
      forcesConflicts: run.line.isOn('force-conflicts'),
    }),
  );

/** They are not part of the release: `upgrade` and `uninstall` leave them alone. */
function* installCrds(run: Run, chart: Chart): Step<void> {
  const all: Item[] = [];
  for (const { path, text } of run.line.isOn('skip-crds') ? [] : crdsOf(chart)) {
    const failure = `failed to install CRD ${path.slice(path.lastIndexOf('crds/'))}`;
    const items = yield* prefixed(failure, buildItems(run, text));
    for (const item of items) yield* prefixed(failure, createUnlessPresent(run, item));
    all.push(...items);
  }
  yield* waitUntilReady(run, all, 'resources');
}

function* createNamespace(run: Run): Step<void> {
  const { namespace: name } = run;
  const manifest = JSON.stringify({
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name, labels: { name } },
  });
  for (const item of yield* buildItems(run, manifest)) yield* createUnlessPresent(run, item);
}

interface Plan {
  readonly release: Release;
  readonly rendered: Rendered;
  readonly chart: Chart;
  readonly replaced: Release | undefined;
  readonly items: readonly Item[];
  readonly adopted: readonly Item[];
}

/** `install` logs a failed check before it reports it. */
function failCheck(run: Run, check: string, cause: unknown): never {
  const error = messageOf(cause);
  const text = `${check} failed: ${error}`;
  run.warn(check === REACHABILITY ? logLine('ERROR', text) : logLine('ERROR', `${check} failed`, { error }));
  throw new HelmError(text);
}

function* checked<T>(run: Run, check: string, step: Step<T>): Step<T> {
  try {
    return yield* step;
  } catch (error) {
    return failCheck(run, check, error);
  }
}

function withDependencies(run: Run, chart: Chart, supplied: Dict): Chart {
  try {
    return resolveDependencies(chart, supplied);
  } catch (error) {
    return failCheck(run, 'chart dependencies processing', error);
  }
}

/** Everything up to the first change, except that it installs the CRDs, which the templates may need. */
export function* planInstall(
  run: Run,
  { name, supplied, ...source }: Source,
  dryRun: DryRun,
  replaces = false,
): Step<Plan> {
  const { line, namespace } = run;
  const looksUp = dryRun !== 'client';
  const kubeVersion = looksUp ? yield* checked(run, REACHABILITY, checkReachable()) : '';
  const replaced = yield* checked(run, 'release name check', checkName(run, name, dryRun, replaces));
  const chart = withDependencies(run, source.chart, supplied);
  if (dryRun === 'none') yield* installCrds(run, chart);
  else if (looksUp && !line.isOn('skip-crds') && crdsOf(chart).length > 0)
    run.warn(logLine('WARN', CRDS_NOT_INSTALLED));
  const capabilities = looksUp
    ? yield* serverCapabilities(run, kubeVersion)
    : offlineCapabilities(line.value('kube-version'), line.list('api-versions'));
  const isUpgrade = line.isOn('is-upgrade');
  const draft: Draft = {
    release: { name, namespace, revision: 1, isUpgrade },
    chart,
    supplied,
    capabilities,
    looksUp,
  };
  const rendered = yield* render(run, draft);
  const release = { ...newRevision(run, draft, rendered), version: (replaced?.version ?? 0) + 1 };
  const built = yield* prefixed(
    'unable to build kubernetes objects from release manifest',
    buildItems(run, looksUp ? release.manifest : ''),
  );
  const items = ownedBy(release, built);
  const adopted = yield* prefixed(
    'unable to continue with install',
    adoptable(run, release, isUpgrade ? [] : items),
  );
  return { release, rendered, chart, replaced, items, adopted };
}

function* deploy(run: Run, { release, items, adopted }: Plan): Step<void> {
  const options = applyOptionsOf(run, release);
  yield* prefixed('failed pre-install', runHooks(run, release, 'pre-install'));
  yield* adopted.length === 0 ? createItems(items, options) : updateItems(run, adopted, items, options);
  yield* waitIfAsked(run, items);
  yield* prefixed('failed post-install', runHooks(run, release, 'post-install'));
}

export function* installSource(run: Run, source: Source, replaces: boolean): Step<void> {
  const dryRun = dryRunOf(run);
  const plan = yield* planInstall(run, source, dryRun, replaces);
  const { release, replaced } = plan;
  if (dryRun !== 'none') {
    release.info.description = DRY_RUN_COMPLETE;
    return yield* printRelease(run, release);
  }
  yield releaseNote('revision', release);
  if (run.line.isOn('create-namespace')) yield* createNamespace(run);
  if (replaced?.info.status === 'uninstalled') {
    setStatus(replaced, 'superseded', 'superseded by new release');
    yield* updateRelease(run, replaced);
  }
  yield* createRelease(run, release);
  const error = yield* attempt(deploy(run, plan));
  if (error === undefined)
    setStatus(release, 'deployed', run.line.value('description') || 'Install complete');
  else setStatus(release, 'failed', `Release "${release.name}" failed: ${error}`);
  const unrecorded = yield* attempt(updateRelease(run, release));
  if (unrecorded !== undefined)
    run.warn(logLine('ERROR', 'failed to record the release', { error: unrecorded }));
  if (error === undefined) return yield* printRelease(run, release);
  if (!rollsBack(run.line)) throw new HelmError(error);
  const context = `an error occurred while uninstalling the release. original install error: ${error}`;
  yield* prefixed(context, uninstallRelease(run, yield* historyOf(run, release.name)));
  throw new HelmError(
    `release ${release.name} failed, and has been uninstalled due to rollback-on-failure being set: ${error}`,
  );
}

function* installChart(run: Run): Step<void> {
  yield* installSource(run, yield* loadSource(run, ...nameAndChart(run)), run.line.isOn('replace'));
}

export const install = (run: Run): Step<void> => prefixed('INSTALLATION FAILED', installChart(run));
