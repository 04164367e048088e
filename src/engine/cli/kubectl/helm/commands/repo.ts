/** `helm repo` and `helm search repo`. */
import { compileRegexp } from '../../../../../base/go/regexp.ts';
import { raise } from '../../results.ts';
import { print } from '../../script.ts';
import type { Step } from '../../types.ts';
import { quoteMeta } from '../charts/glob.ts';
import { isInRange, parseConstraint } from '../charts/semver.ts';
import { HelmError } from '../errors.ts';
import { formatOf, printRows } from '../output.ts';
import {
  cachedIndex,
  repositoriesOf,
  saveRepositories,
  updateIndex,
  wantedVersion,
} from '../repositories/repositories.ts';
import type { Run } from '../run.ts';

export function* addRepository(run: Run): Step<void> {
  const [name = '', url = ''] = run.line.args;
  if (name.includes('/'))
    throw new HelmError(
      `repository name (${name}) contains '/', please specify a different name without '/'`,
    );
  const all = repositoriesOf(run);
  const known = run.line.isOn('force-update') ? undefined : all.find((one) => one.name === name);
  if (known?.url === url)
    return yield* print(`"${name}" already exists with the same configuration, skipping`);
  if (known) throw new HelmError(`repository name (${name}) already exists, please specify a different name`);
  yield* updateIndex(run, { name, url });
  yield* saveRepositories(run, [...all.filter((one) => one.name !== name), { name, url }]);
  yield* print(`"${name}" has been added to your repositories`);
}

export function* removeRepositories(run: Run): Step<void> {
  let all = repositoriesOf(run);
  if (all.length === 0) throw new HelmError('no repositories configured');
  for (const name of run.line.args) {
    if (!all.some((one) => one.name === name))
      throw new HelmError(raise({ kind: 'missing-repository', name }, `no repo named "${name}" found`));
    all = all.filter((one) => one.name !== name);
    yield* saveRepositories(run, all);
    yield* print(`"${name}" has been removed from your repositories`);
  }
}

export function listRepositories(run: Run): Step<void> {
  const all = repositoriesOf(run);
  return all.length === 0 && formatOf(run) === 'table'
    ? print('no repositories to show', 'stderr')
    : printRows(run, ['NAME', 'URL'], all);
}

export function* updateRepositories(run: Run): Step<void> {
  const [all, { args }] = [repositoriesOf(run), run.line];
  if (all.length === 0) throw new HelmError('no repositories found. You must add one before updating');
  const unknown = args.find((name) => !all.some((one) => one.name === name));
  if (unknown !== undefined)
    throw new HelmError(
      raise(
        { kind: 'missing-repository', name: unknown },
        `no repositories found matching '${unknown}'.  Nothing will be updated`,
      ),
    );
  yield* print('Hang tight while we grab the latest from your chart repositories...');
  for (const repository of all.filter(({ name }) => args.length === 0 || args.includes(name))) {
    yield* updateIndex(run, repository);
    yield* print(`...Successfully got an update from the "${repository.name}" chart repository`);
  }
  yield* print('Update Complete. ⎈Happy Helming!⎈');
}

export function searchRepositories(run: Run): Step<void> {
  const { line } = run;
  const repositories = repositoriesOf(run);
  if (repositories.length === 0) throw new HelmError('no repositories configured');
  const [query, constraint] = [line.args.join(' '), wantedVersion(run) || '>0.0.0'];
  const pattern = compileRegexp(`(?i)${line.isOn('regexp') ? query : quoteMeta(query)}`);
  if ('error' in pattern) throw new HelmError(pattern.error);
  if (parseConstraint(constraint) === undefined)
    throw new HelmError(`an invalid version/constraint format: improper constraint: "${constraint}"`);
  // A match in the name ranks above one in the description or the keywords.
  const found = repositories
    .flatMap((repository) =>
      cachedIndex(run, repository).map((entry) => ({ ...entry, path: `${repository.name}/${entry.name}` })),
    )
    .map((entry) => ({
      ...entry,
      rank: [entry.name, entry.path, entry.description, entry.keywords.join(' ')].findIndex(pattern.test),
    }))
    .filter(({ rank, version }) => rank >= 0 && isInRange(constraint, version))
    .sort((a, b) => a.rank - b.rank || Number(a.path > b.path) - Number(a.path < b.path))
    .filter(({ path }, i, all) => line.isOn('versions') || all.findIndex((one) => one.path === path) === i);
  if (found.length === 0 && line.isOn('fail-on-no-result')) throw new HelmError('no results found');
  if (found.length === 0 && formatOf(run) === 'table') return print('No results found');
  const rows = found.map(({ path, version, appVersion, description }) => ({
    name: path,
    version,
    app_version: appVersion,
    description,
  }));
  return printRows(
    run,
    ['NAME', 'CHART VERSION', 'APP VERSION', 'DESCRIPTION'],
    rows,
    line.integer('max-col-width', 50) || undefined,
  );
}
