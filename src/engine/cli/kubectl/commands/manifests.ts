/** Reads the manifests that `-f` and `-k` name. */
import { type Resource, resources } from '../../../../kube/kinds/kinds.ts';
import { buildKustomization } from '../kustomize/build.ts';
import { type WrittenObject, writtenObjectsOf } from '../../../../kube/manifest/field-ranges.ts';
import { manifestObjectError, parseManifest } from '../../../../kube/manifest/manifest.ts';
import { matchesLabels, parseSelector } from '../../../../kube/notation/labels.ts';
import { printYaml } from '../../../../kube/printers/yaml-json.ts';
import { apiVersionOf, isObject, type KubeObject } from '../../../../kube/json/value.ts';
import { withoutLogin } from '../../../../protocol/local-fact.ts';
import { isOn, listOfFlag, namedNamespaceOf, valueOfFlag, type CommandLine } from '../command-line.ts';
import { absolute } from '../../../os/files/paths.ts';
import { unobserved } from '../../../os/files/read-observer.ts';
import { isOmittedFile, listLocalFiles, readLocalFile } from '../local-files.ts';
import { collecting, missingFile, raise, type Raised } from '../results.ts';
import { servedKind } from '../served-kinds.ts';
import { isDown, learnKinds } from '../script.ts';
import type { Shell, Step } from '../types.ts';
import { metadataError } from './metadata-error.ts';

export interface ManifestItem {
  readonly object: KubeObject;
  readonly resource: Resource;
  /** What errors call the file. */
  readonly source: string;
  readonly written: WrittenObject;
}

/** An error about a manifest's contents, which kubectl finds before it sends anything. */
export type Rejection = { readonly source: string; readonly error: string } & (
  | { readonly reason: 'syntax'; readonly line: number }
  | { readonly reason: 'subdirectories' }
  | { readonly reason: 'client' | 'unknown-kind'; readonly written: WrittenObject; readonly field?: string }
);

export interface Manifests {
  readonly items: readonly ManifestItem[];
  readonly errors: readonly string[];
  readonly rejections?: readonly Rejection[];
  /** The files and directories that were read. */
  readonly sources?: readonly string[];
}

function noMatch(object: { readonly [field: string]: unknown }, source: string): string {
  const metadata = isObject(object['metadata']) ? object['metadata'] : {};
  return raise(
    {
      kind: 'unknown-kind',
      name: String(object['kind']),
      version: String(object['apiVersion']),
      object: String(metadata['name'] ?? ''),
    },
    `error: resource mapping not found for name: "${String(metadata['name'] ?? '')}" namespace: "${String(metadata['namespace'] ?? '')}" from "${source}": no matches for kind "${String(object['kind'])}" in version "${String(object['apiVersion'])}"\nensure CRDs are installed first`,
  );
}

/** Files read lately: a command is replayed after each answer, and must not parse its files anew each time. */
const lately: {
  readonly source: string;
  readonly text: string;
  readonly custom: readonly Resource[];
  readonly read: Manifests;
  readonly raised: readonly Raised[];
}[] = [];
const LATELY_MAX = 8;

const EXTENSIONS = ['.json', '.yaml', '.yml'];
const hasExtension = (name: string) => EXTENSIONS.some((end) => name.endsWith(end));

/** The manifests in a directory, from the line's own files if it has any there, or else from the disk. */
export function filesBelow(folder: string, shell: Shell, deep: boolean): readonly string[] {
  const root = folder.replace(/^\.?\/?/, '').replace(/\/?$/, '/');
  const within = root === '/' ? '' : root;
  const own = Object.keys(shell.files)
    .filter((name) => name !== '-' && name.startsWith(within) && hasExtension(name))
    .filter((name) => deep || !name.slice(within.length).includes('/'))
    .sort();
  return own.length > 0 ? own : (listLocalFiles(shell, folder, deep) ?? []).filter(hasExtension);
}

/** Why a name yields no manifest. */
function missing(name: string, shell: Shell): string {
  if (/^https?:\/\//.test(name))
    return raise(
      { kind: 'blocked-download', url: withoutLogin(name) },
      `kube-orrery: ${name} cannot be fetched: the simulated kubectl knows only manifests of add-ons that are modelled (CoreDNS, metrics-server, ingress-nginx). Download this one and drop it on the page`,
    );
  if (name === '-')
    return 'kube-orrery: there is no standard input to read: put a command and | in front of kubectl';
  if (isOmittedFile(shell, name))
    return `kube-orrery: ${name} was uploaded without its contents, because it is binary, too large or was not shared`;
  return listLocalFiles(shell, name, false) !== undefined
    ? `error: error reading [${name}]: recognized file extensions are [${EXTENSIONS.join(' ')}]`
    : missingFile(name, `error: the path "${name}" does not exist`);
}

function unreadable(name: string, shell: Shell): Manifests {
  const error = missing(name, shell);
  return name !== '' && filesBelow(name, shell, true).length > 0
    ? {
        items: [],
        errors: [error],
        rejections: [{ reason: 'subdirectories', source: name, error }],
        sources: [name],
      }
    : { items: [], errors: [error] };
}

function readFile(name: string, shell: Shell): Manifests {
  const text = readLocalFile(shell, name);
  const source = name === '-' ? 'STDIN' : name;
  if (text === undefined) return unreadable(name, shell);
  const { custom } = shell;
  let known = lately.find((file) => file.source === source && file.text === text && file.custom === custom);
  if (known === undefined) {
    const raised: Raised[] = [];
    known = { source, text, custom, read: collecting(raised, () => readText(text, source, custom)), raised };
    lately.unshift(known);
    lately.length = Math.min(lately.length, LATELY_MAX);
  }
  for (const one of known.raised) raise(one.result, one.text);
  return known.read;
}

/** kubectl finds the resource of a kind that is written in small letters, too; the server does not. */
function resourceFor(apiVersion: string, kind: string, custom: readonly Resource[]): Resource | undefined {
  return (
    servedKind(apiVersion, kind, custom) ??
    resources.find(
      (r) => apiVersionOf(r.group, r.version) === apiVersion && r.kind.toLowerCase() === kind.toLowerCase(),
    )
  );
}

function readText(text: string, source: string, custom: readonly Resource[]): Manifests {
  const manifest = parseManifest(text, source);
  const path = withoutLogin(source);
  if ('error' in manifest) {
    const { message, position } = manifest.error;
    const error = message.startsWith('error')
      ? message.replace(/^error parsing/, 'error: error parsing')
      : `error: ${message}`;
    const { line } = position;
    return {
      items: [],
      errors: [raise({ kind: 'bad-manifest', path, line }, error)],
      rejections: [{ reason: 'syntax', source, error, line }],
      sources: [source],
    };
  }
  const items: ManifestItem[] = [];
  const rejections: Rejection[] = [];
  for (const written of writtenObjectsOf(manifest.documents)) {
    const { value } = written;
    const odd = metadataError(value);
    const complaint =
      odd === undefined
        ? manifestObjectError(value, source)
        : `error: unable to decode ${JSON.stringify(source)}: ${odd}`;
    const resource = complaint
      ? undefined
      : resourceFor(String(value['apiVersion']), String(value['kind']), custom);
    if (complaint)
      rejections.push({
        reason: 'client',
        source,
        written,
        error: raise({ kind: 'bad-manifest', path }, complaint),
      });
    else if (!resource)
      rejections.push({ reason: 'unknown-kind', source, written, error: noMatch(value, source) });
    else
      items.push({
        object: {
          ...value,
          metadata: isObject(value['metadata']) ? value['metadata'] : {},
        } as unknown as KubeObject,
        resource,
        source,
        written,
      });
  }
  return { items, errors: rejections.map(({ error }) => error), rejections, sources: [source] };
}

/** An object of another namespace than the one that the line names. */
function namespaceError(item: ManifestItem, named: string): string | undefined {
  const own = item.object.metadata.namespace;
  return named === '' || !item.resource.namespaced || own === undefined || own === named
    ? undefined
    : `error: the namespace from the provided object "${own}" does not match the namespace "${named}". You must pass '--namespace=${own}' to perform this operation.`;
}

/** A cluster-scoped object has no namespace. Models cli-runtime's FilterNamespace. */
function withoutStrayNamespace(item: ManifestItem): ManifestItem {
  if (item.resource.namespaced || item.object.metadata.namespace === undefined) return item;
  const { namespace: _, ...metadata } = item.object.metadata;
  return { ...item, object: { ...item.object, metadata } };
}

/** Kustomizations built lately, for the files that they were built from. */
const built = new WeakMap<Shell['files'], Map<string, ReturnType<typeof buildKustomization>>>();

function buildFromDisk(folder: string, shell: Shell): ReturnType<typeof buildKustomization> {
  const paths = listLocalFiles(shell, '/', true) ?? [];
  // The build reports the files that it uses.
  const files = unobserved(() =>
    Object.fromEntries(paths.map((path) => [path, readLocalFile(shell, path) ?? ''])),
  );
  const root = absolute(folder, shell.cwd);
  const result = buildKustomization(files, root, shell);
  // The builder names paths without their leading slash.
  return 'error' in result
    ? { error: result.error.replaceAll(`'${root.slice(1)}`, `'${root}`).replace('lstat ', 'lstat /') }
    : result;
}

/** What the folder of a kustomization builds; a command is replayed after each answer, and must not build it anew each time. */
export function kustomizationOf(folder: string, shell: Shell): ReturnType<typeof buildKustomization> {
  if (/^(?:https?:\/\/|github\.com\/)/.test(folder))
    return {
      error:
        'kube-orrery: a kustomization in a remote repository is not simulated. Download its folder and drop it on the page',
    };
  const { files } = shell;
  const known = built.get(files) ?? new Map<string, ReturnType<typeof buildKustomization>>();
  built.set(files, known);
  const isSupplied = Object.keys(files).some((name) => /kustomization(?:\.ya?ml)?$/i.test(name));
  const result =
    known.get(folder) ??
    (isSupplied ? buildKustomization(files, folder, shell) : buildFromDisk(folder, shell));
  known.set(folder, result);
  if (
    'error' in result &&
    filesBelow(folder, shell, true).length === 0 &&
    !listLocalFiles(shell, folder, false)
  )
    missingFile(folder, result.error);
  return result;
}

function readKustomization(folder: string, line: CommandLine, shell: Shell): Manifests {
  if (listOfFlag(line, 'filename').length > 0)
    return { items: [], errors: ['error: only one of -f or -k can be specified'] };
  if (isOn(line, 'recursive'))
    return { items: [], errors: ["error: the -k flag can't be used with -f or -R"] };
  const result = kustomizationOf(folder, shell);
  if ('error' in result) return { items: [], errors: [`error: ${result.error}`] };
  return readText(result.objects.map((object) => printYaml(object)).join('---\n'), folder, shell.custom);
}

/** Every object of every `-f`, or those of `-k`. */
export function readManifests(line: CommandLine, shell: Shell): Manifests {
  const folder = valueOfFlag(line, 'kustomize');
  return inNamespace(folder === '' ? readFiles(line, shell) : readKustomization(folder, line, shell), line);
}

/** The same for a command that will ask for them: kinds that came after kubectl last looked are looked for before anything is done. */
export function* readKnownManifests(line: CommandLine, shell: Shell): Step<Manifests> {
  const read = readManifests(line, shell);
  if (!shell.discovered || !read.errors.some((error) => error.includes('no matches for kind'))) return read;
  const known = yield* learnKinds({ ...shell, discovered: false });
  return isDown(known) ? read : readManifests(line, known);
}

function readFiles(line: CommandLine, shell: Shell): Manifests {
  const files = listOfFlag(line, 'filename').flatMap((name) => {
    const below = Object.hasOwn(shell.files, name) ? [] : filesBelow(name, shell, isOn(line, 'recursive'));
    return below.length > 0 ? below : [name];
  });
  const all = files.map((name) => readFile(name, shell));
  return {
    items: all.flatMap((file) => file.items),
    errors: all.flatMap((file) => file.errors),
    rejections: all.flatMap((file) => file.rejections ?? []),
    sources: all.flatMap((file) => file.sources ?? []),
  };
}

function inNamespace(all: Manifests, line: CommandLine): Manifests {
  const errors = [...all.errors];
  const rejections = [...(all.rejections ?? [])];
  const items: ManifestItem[] = [];
  // `expose --selector` is about the Service that it creates.
  const selector = parseSelector(line.command.name === 'expose' ? '' : valueOfFlag(line, 'selector'));
  if (typeof selector === 'string') return { items, errors: [`error: ${selector}`] };
  for (const item of all.items) {
    if (!matchesLabels(selector, item.object.metadata.labels)) continue;
    const error = namespaceError(item, namedNamespaceOf(line));
    if (error === undefined) items.push(withoutStrayNamespace(item));
    else {
      errors.push(error);
      rejections.push({
        reason: 'client',
        source: item.source,
        written: item.written,
        field: 'metadata.namespace',
        error,
      });
    }
  }
  if (items.length === 0 && errors.length === 0)
    return { ...all, items, errors: [`error: no objects passed to ${line.command.name}`] };
  return { ...all, items, errors, rejections };
}

/** The namespace it goes to: its own, else that of the line. */
export function targetNamespaceOf(item: ManifestItem, namespace: string): string {
  return item.resource.namespaced ? (item.object.metadata.namespace ?? namespace) : '';
}
