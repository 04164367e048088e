/** Chart repositories: the list in `repositories.yaml`, and their indexes. Models pkg/repo. */
import { ownValue } from '../../../../../base/lookup.ts';
import { HOME } from '../../../../../protocol/terminal.ts';
import { readLocalFile } from '../../local-files.ts';
import type { Step } from '../../types.ts';
import { pack } from '../charts/archive.ts';
import { readYamlFile } from '../charts/chart.ts';
import { list, record, text } from '../charts/metadata.ts';
import { compareVersions, isInRange, parseVersion, type Version } from '../charts/semver.ts';
import { HelmError, notSimulated, withPrefix } from '../errors.ts';
import { downloadFile, prefixed, type Run, writeFiles } from '../run.ts';
import { readDocuments, yamlText } from '../values/values.ts';
import { BUILT_IN_CHARTS } from './built-in-charts.ts';

export interface Repository {
  readonly name: string;
  readonly url: string;
}

export interface IndexEntry {
  readonly name: string;
  readonly version: string;
  readonly appVersion: string;
  readonly description: string;
  readonly keywords: readonly string[];
  readonly urls: readonly string[];
}

const BUILT_IN: Repository = { name: 'orrery', url: 'https://charts.orrery.example' };

/** Tutorials and mock exams install nginx from here. */
const BITNAMI =
  /^(?:https:\/\/charts\.bitnami\.com\/bitnami|oci:\/\/registry-1\.docker\.io\/bitnamicharts)\/?$/;
const BITNAMI_NOTE = `kube-orrery: Bitnami's repository is not simulated, so the built-in charts take its place. Their values differ.
For a real Bitnami chart, run "helm pull" on your computer and drop the .tgz file on the page.`;

const LIST_FILE = `${HOME}/.config/helm/repositories.yaml`;
const cacheFile = (name: string) => `${HOME}/.cache/helm/repository/${name}-index.yaml`;

/** Until the user changes the list, it has the built-in repository. */
export function repositoriesOf({ shell }: Pick<Run, 'shell'>): readonly Repository[] {
  const file = readLocalFile(shell, LIST_FILE);
  if (file === undefined) return [BUILT_IN];
  const [document] = withPrefix(`failed loading file: ${LIST_FILE}`, () => readDocuments(file));
  return list(document?.['repositories'])
    .map(record)
    .map(({ name, url }) => ({ name: text(name), url: text(url) }));
}

export const saveRepositories = (run: Run, repositories: readonly Repository[]): Step<void> =>
  writeFiles(run, [[LIST_FILE, yamlText({ apiVersion: '', repositories })]]);

function entryFrom(value: unknown): IndexEntry {
  const { name, version, appVersion, description, keywords, urls } = record(value);
  return {
    name: text(name),
    version: text(version),
    appVersion: text(appVersion),
    description: text(description),
    keywords: list(keywords).map(text),
    urls: list(urls).map(text),
  };
}

/** Newest first. */
function sorted(entries: readonly IndexEntry[]): readonly IndexEntry[] {
  const versionOf = ({ version }: IndexEntry) => parseVersion(version) as Version;
  return entries.filter(versionOf).sort((a, b) => compareVersions(versionOf(b), versionOf(a)));
}

function readIndex(file: string): readonly IndexEntry[] {
  const [index] = readDocuments(file);
  if (index === undefined) throw new HelmError('empty index.yaml file');
  if (!index['apiVersion']) throw new HelmError('no API version specified');
  return sorted(Object.values(record(index['entries'])).flatMap(list).map(entryFrom));
}

function builtInArchives(): Record<string, { readonly entry: IndexEntry; readonly archive: () => string }> {
  return Object.fromEntries(
    BUILT_IN_CHARTS.map((files) => {
      const entry = entryFrom(readYamlFile(files, 'Chart.yaml'));
      const url = `${BUILT_IN.url}/${entry.name}-${entry.version}.tgz`;
      return [url, { entry: { ...entry, urls: [url] }, archive: () => pack(entry.name, files) }];
    }),
  );
}

export const isBuiltIn = (url: string): boolean =>
  BITNAMI.test(url) || url.replace(/\/$/, '') === BUILT_IN.url;

function builtInIndex(run: Pick<Run, 'warn'>, url: string): readonly IndexEntry[] | undefined {
  if (!isBuiltIn(url)) return undefined;
  if (BITNAMI.test(url)) run.warn(BITNAMI_NOTE);
  return sorted(Object.values(builtInArchives()).map(({ entry }) => entry));
}

export function* fetchIndex(run: Run, url: string): Step<readonly IndexEntry[]> {
  const builtIn = builtInIndex(run, url);
  if (builtIn !== undefined) return builtIn;
  if (url.startsWith('oci://'))
    throw notSimulated(
      'an OCI registry',
      'Run "helm pull" on your computer, and drop the .tgz file on the page',
    );
  if (!/^https?:\/\//.test(url))
    throw new HelmError(`could not find protocol handler for: ${/^(\w+):/.exec(url)?.[1] ?? ''}`);
  function* read(): Step<readonly IndexEntry[]> {
    return readIndex(yield* downloadFile(run, `${url.replace(/\/$/, '')}/index.yaml`));
  }
  return yield* prefixed(`looks like "${url}" is not a valid chart repository or cannot be reached`, read());
}

/** Keeps only the fields that are used, because the disk is small. */
export function* updateIndex(run: Run, { name, url }: Repository): Step<void> {
  const all = yield* fetchIndex(run, url);
  if (builtInIndex(run, url) === undefined)
    yield* writeFiles(run, [[cacheFile(name), JSON.stringify({ apiVersion: 'v1', entries: { all } })]]);
}

export function cachedIndex(
  run: Pick<Run, 'shell' | 'warn'>,
  { name, url }: Repository,
): readonly IndexEntry[] {
  const file = readLocalFile(run.shell, cacheFile(name));
  const index = builtInIndex(run, url) ?? (file === undefined ? undefined : readIndex(file));
  if (index === undefined)
    throw new HelmError(
      `no cached repo found. (try 'helm repo update'): open ${cacheFile(name)}: no such file or directory`,
    );
  return index;
}

/** `--version`, or every stable version, or with `--devel` every version. */
export const wantedVersion = ({ line }: Run): string =>
  line.value('version') || (line.isOn('devel') ? '>0.0.0-0' : '');

export function findEntry(
  index: readonly IndexEntry[],
  name: string,
  constraint: string,
): IndexEntry | undefined {
  const versions = index.filter((entry) => entry.name === name);
  return (
    versions.find(({ version }) => version === constraint) ??
    versions.find(({ version }) => isInRange(constraint || '*', version))
  );
}

export function* fetchArchive(run: Run, url: string): Step<string> {
  const builtIn = ownValue(builtInArchives(), url);
  if (builtIn === undefined && url.startsWith(`${BUILT_IN.url}/`))
    throw new HelmError(`failed to fetch ${url} : 404 Not Found`);
  return builtIn?.archive() ?? (yield* downloadFile(run, url));
}

export function fetchEntry(run: Run, repositoryUrl: string, { name, urls: [url] }: IndexEntry): Step<string> {
  if (url === undefined) throw new HelmError(`chart "${name}" has no downloadable URLs`);
  if (url.startsWith('oci://'))
    throw notSimulated(
      `the OCI registry of ${url}`,
      'Run "helm pull" on your computer, and drop the .tgz file on the page',
    );
  const base = url.startsWith('/')
    ? (/^\w+:\/\/[^/]*/.exec(repositoryUrl)?.[0] ?? '')
    : repositoryUrl.replace(/\/?$/, '/');
  return fetchArchive(run, url.includes('://') ? url : base + url);
}
