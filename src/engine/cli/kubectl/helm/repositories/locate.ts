/** Finds the chart that an argument names: a directory, an archive, a URL or `REPO/NAME`. Models LocateChart of pkg/action. */
import { quote } from '../../../../../base/go/quote.ts';
import { absolute, prefixOf } from '../../../../os/files/paths.ts';
import { listLocalFiles, readLocalFile } from '../../local-files.ts';
import { missingFile, raise } from '../../results.ts';
import type { Step } from '../../types.ts';
import { type ChartFiles, unpack } from '../charts/archive.ts';
import { ignoreRules } from '../charts/glob.ts';
import { HelmError, NotSimulated } from '../errors.ts';
import { isUrl, type Run } from '../run.ts';
import {
  cachedIndex,
  fetchArchive,
  fetchEntry,
  fetchIndex,
  findEntry,
  repositoriesOf,
  wantedVersion,
} from './repositories.ts';

/** Undefined if there is no such directory. */
export function readChartDirectory({ shell }: Run, name: string): ChartFiles | undefined {
  const directory = absolute(name, shell.cwd);
  const paths = name === '' ? undefined : listLocalFiles(shell, directory, true);
  if (paths === undefined) return undefined;
  const prefix = prefixOf(directory);
  if (!paths.includes(`${prefix}Chart.yaml`))
    throw new HelmError(
      missingFile(
        `${prefix}Chart.yaml`,
        `unable to detect chart at ${prefix}Chart.yaml: open ${prefix}Chart.yaml: no such file or directory`,
      ),
    );
  const isIgnored = ignoreRules(readLocalFile(shell, `${prefix}.helmignore`) ?? '');
  const unsaved = Object.keys(shell.files)
    .filter((file) => file !== '-' && !file.includes('://'))
    .map((file) => absolute(file, shell.cwd))
    .find(
      (path) => path.startsWith(prefix) && !paths.includes(path) && !isIgnored(path.slice(prefix.length)),
    );
  if (unsaved !== undefined)
    throw new NotSimulated(
      `the chart is incomplete without ${unsaved.slice(prefix.length)}. Supply the chart as a .tgz archive instead`,
    );
  const kept = paths.map((path) => path.slice(prefix.length)).filter((path) => !isIgnored(path));
  return new Map(kept.sort().map((path) => [path, readLocalFile(shell, prefix + path) ?? '']));
}

export function readLocalChart(run: Run, name: string): ChartFiles | undefined {
  const archive = readLocalFile(run.shell, name);
  if (archive === undefined) return readChartDirectory(run, name);
  if (archive.startsWith('\x1f')) return unpack(archive);
  const path = absolute(name, run.shell.cwd);
  throw new HelmError(
    /\.ya?ml$/.test(name)
      ? `file '${path}' seems to be a YAML file, but expected a gzipped archive`
      : `file '${path}' does not appear to be a gzipped archive; got 'text/plain; charset=utf-8'`,
  );
}

export function* fetchFromUrl(run: Run, url: string, name: string, version: string): Step<string> {
  const entry = findEntry(yield* fetchIndex(run, url), name, version);
  if (entry === undefined)
    throw new HelmError(
      `chart ${quote(name)}${version && ` version ${quote(version)}`} not found in ${url} repository`,
    );
  return yield* fetchEntry(run, url, entry);
}

/** Returns the archive. */
export function* fetchChart(run: Run, reference: string): Step<string> {
  const version = wantedVersion(run);
  const [, registry, image = '', tag = version] = /^(oci:\/\/.*)\/([^/:]*)(?::(.*))?$/.exec(reference) ?? [];
  if (registry !== undefined) return yield* fetchFromUrl(run, registry, image, tag);
  if (run.line.value('repo') !== '')
    return yield* fetchFromUrl(run, run.line.value('repo'), reference, version);
  if (isUrl(reference)) return yield* fetchArchive(run, reference);
  const [, repositoryName, name = ''] = /^([^/]*)\/(.*)$/.exec(reference) ?? [];
  if (repositoryName === undefined)
    throw new HelmError(
      raise(
        { kind: 'missing-file', path: reference, isChart: true },
        `non-absolute URLs should be in form of repo_name/path_to_chart, got: ${reference}`,
      ),
    );
  const repository = repositoriesOf(run).find((one) => one.name === repositoryName);
  if (repository === undefined)
    throw new HelmError(
      raise({ kind: 'missing-repository', name: repositoryName }, `repo ${repositoryName} not found`),
    );
  const index = cachedIndex(run, repository);
  const entry = findEntry(index, name, version);
  if (entry !== undefined) return yield* fetchEntry(run, repository.url, entry);
  const cause = index.some((one) => one.name === name)
    ? `no chart version found for ${name}-${version}`
    : 'no chart name found';
  throw new HelmError(
    raise(
      { kind: 'missing-chart', name, repository: repositoryName },
      `chart ${quote(name)} matching ${version} not found in ${repositoryName} index. (try 'helm repo update'): ${cause}`,
    ),
  );
}

export function* locateChart(run: Run, reference: string): Step<ChartFiles> {
  if (run.line.value('repo') === '') {
    const local = readLocalChart(run, reference);
    if (local !== undefined) return local;
    if (/^[./]/.test(reference))
      throw new HelmError(missingFile(reference, `path ${quote(reference)} not found`));
  }
  return unpack(yield* fetchChart(run, reference));
}
