/** `helm dependency`. Models pkg/downloader/manager.go. */
import { sha256Hex } from '../../../../../base/hashing/sha256.ts';
import { goStructJson } from '../../../../../kube/json/go-json.ts';
import { absolute } from '../../../../os/files/paths.ts';
import { missingFile, report } from '../../results.ts';
import { print, printExact } from '../../script.ts';
import type { Step } from '../../types.ts';
import { type ChartFiles, pack, unpack } from '../charts/archive.ts';
import { bytesOfText } from '../charts/bytes.ts';
import { loadChart, readYamlFile } from '../charts/chart.ts';
import { type Dependency, metadataFrom } from '../charts/metadata.ts';
import { isInRange } from '../charts/semver.ts';
import { HelmError } from '../errors.ts';
import { tableText } from '../output.ts';
import { timestampOf } from '../releases/hooks.ts';
import { fetchFromUrl, readChartDirectory, readLocalChart } from '../repositories/locate.ts';
import { repositoriesOf } from '../repositories/repositories.ts';
import { type Run, writeFiles } from '../run.ts';
import { yamlText } from '../values/values.ts';

const LOCK_FILE = 'Chart.lock';

const digestOf = (wanted: readonly Dependency[], locked: readonly Dependency[]) =>
  `sha256:${sha256Hex(bytesOfText(goStructJson([wanted, locked])))}`;

/** `@name` and `alias:name` stand for the URL of a repository that has been added. */
function withUrl(run: Run, dependency: Dependency): Dependency {
  const alias = /^(?:@|alias:)(.*)/.exec(dependency.repository)?.[1];
  if (alias === undefined) return dependency;
  const repository = repositoriesOf(run).find(({ name }) => name === alias)?.url;
  if (repository === undefined)
    throw new HelmError(
      `no repository definition for ${dependency.repository}. Please add them via 'helm repo add'`,
    );
  return { ...dependency, repository };
}

function* fetchDependency(
  run: Run,
  directory: string,
  { name, version = '', repository }: Dependency,
): Step<string> {
  if (!repository.startsWith('file://')) {
    yield* print(`Downloading ${name} from repo ${repository}`);
    return yield* fetchFromUrl(run, repository, name, version);
  }
  const path = absolute(repository.slice('file://'.length), absolute(directory, run.shell.cwd));
  const files = readChartDirectory(run, path);
  if (files === undefined) throw new HelmError(`directory ${path} not found`);
  if (!isInRange(version, loadChart(files).metadata.version))
    throw new HelmError(`can't get a valid version for dependency ${name}`);
  return pack(name, files);
}

function lockedIn(files: ChartFiles, wanted: readonly Dependency[]): readonly Dependency[] | undefined {
  if (!files.has(LOCK_FILE)) return undefined;
  const lock = readYamlFile(files, LOCK_FILE);
  const { dependencies = [] } = metadataFrom(lock);
  if (lock['digest'] === digestOf(wanted, dependencies)) return dependencies;
  throw new HelmError(
    "the lock file (Chart.lock) is out of sync with the dependencies file (Chart.yaml). Please update the dependencies with 'helm dependency update'",
  );
}

/** Saves the dependencies in `charts/`, and returns the chart's files with them. */
export function* saveDependencies(run: Run, directory: string, usesLock = false): Step<ChartFiles> {
  const files = readChartDirectory(run, directory);
  if (files === undefined)
    throw new HelmError(`could not find ${directory}: only unpacked charts can be updated`);
  const wanted = (loadChart(files).metadata.dependencies ?? []).map((one) => withUrl(run, one));
  if (wanted.length === 0) {
    yield* report({ kind: 'no-dependencies' });
    return files;
  }
  const pinned = usesLock ? lockedIn(files, wanted) : undefined;
  yield* print(`Saving ${wanted.length} charts`);
  const [saved, locked] = [new Map<string, string>(), [] as Dependency[]];
  for (const dependency of pinned ?? wanted) {
    const { name, repository } = dependency;
    const archive = repository === '' ? undefined : yield* fetchDependency(run, directory, dependency);
    const { version = '' } = archive === undefined ? dependency : loadChart(unpack(archive)).metadata;
    if (archive === undefined)
      yield* print(
        `Dependency ${name} did not declare a repository. Assuming it exists in the charts directory`,
      );
    else saved.set(`charts/${name}-${version}.tgz`, archive);
    locked.push({ name, version, repository });
  }
  if (!pinned)
    saved.set(
      LOCK_FILE,
      yamlText({ dependencies: locked, digest: digestOf(wanted, locked), generated: timestampOf(run) }),
    );
  yield* writeFiles(
    run,
    [...saved].map(([path, text]) => [`${directory}/${path}`, text]),
  );
  yield* print('Deleting outdated charts');
  const isLocal = (path: string) =>
    locked.some((one) => one.repository === '' && path.startsWith(`charts/${one.name}-`));
  const outdated = [...files.keys()].filter(
    (path) => /^charts\/[^/]*\.tgz$/.test(path) && !saved.has(path) && !isLocal(path),
  );
  if (outdated.length > 0)
    yield {
      do: 'run shell',
      child: { command: ['rm', '--', ...outdated.map((path) => `${directory}/${path}`)] },
    };
  return new Map([...[...files].filter(([path]) => !outdated.includes(path)), ...saved]);
}

export const updateDependencies = (run: Run): Step<unknown> => saveDependencies(run, run.line.args[0] ?? '.');
export const buildDependencies = (run: Run): Step<unknown> =>
  saveDependencies(run, run.line.args[0] ?? '.', true);

export function listDependencies(run: Run): Step<void> {
  const [path = '.'] = run.line.args;
  const files = readLocalChart(run, path);
  if (files === undefined) throw new HelmError(missingFile(path, `stat ${path}: no such file or directory`));
  const { metadata, subcharts } = loadChart(files);
  if (metadata.dependencies === undefined)
    return print(`WARNING: no dependencies at ${path.replace(/\/?$/, '/').replace(/^\.\//, '')}charts`);
  const rows = metadata.dependencies.map(({ name, version = '', repository }) => {
    const found = subcharts.find((one) => one.metadata.name === name)?.metadata;
    const present = files.has(`charts/${name}/Chart.yaml`) ? 'unpacked' : 'ok';
    return [
      name,
      version,
      repository,
      found === undefined ? 'missing' : isInRange(version, found.version) ? present : 'wrong version',
    ];
  });
  return printExact(
    `${tableText([['NAME', 'VERSION', 'REPOSITORY', 'STATUS'], ...rows], run.line.integer('max-col-width', 80))}\n`,
  );
}
