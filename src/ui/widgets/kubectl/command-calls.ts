/**
 * Predicts the API calls of a kubectl command before it runs. Its integration test compares them with what
 * the engine's kubectl sends.
 */
import { flagIn, type ParsedCommand, parseCommand } from '../../../kube/cli/parse-command.ts';
import { apiPathOf, findAmong, findResource, type Resource } from '../../../kube/kinds/kinds.ts';
import { objectsOf, parseManifest } from '../../../kube/manifest/manifest.ts';
import { isObject, type KubeObject } from '../../../kube/json/value.ts';
import { type ApiCall, applyCalls } from './apply-calls.ts';

/** What a line is about, as addresses. */
interface Target {
  /** The object; of several that a selector finds, any. */
  readonly one: string;
  /** All of its kind, as far as the line asks for them. */
  readonly list: string;
  readonly isNamed: boolean;
  /** Where objects of another kind lie in the same namespace. */
  readonly beside: (word: string) => string;
}

const get = (path: string): ApiCall => ({ verb: 'GET', path });
const post = (path: string): ApiCall => ({ verb: 'POST', path });
const read = ({ one, list, isNamed }: Target): ApiCall => get(isNamed ? one : list);
const patched = (target: Target): readonly ApiCall[] => [read(target), { verb: 'PATCH', path: target.one }];

const CALLS: Readonly<Record<string, (target: Target) => readonly ApiCall[]>> = {
  get: (target) => [read(target)],
  describe: (target) => [read(target), get(target.beside('events'))],
  logs: (target) => [read(target), get(`${target.one}/log`)],
  exec: (target) => [read(target), get(`${target.one}/exec`)],
  run: ({ beside }) => [post(beside('pods'))],
  'create token': ({ one }) => [post(`${one}/token`)],
  expose: (target) => [read(target), post(target.beside('services'))],
  scale: (target) => [read(target), { verb: 'PATCH', path: `${target.one}/scale` }],
  delete: ({ one, list, isNamed }) => [...(isNamed ? [] : [get(list)]), { verb: 'DELETE', path: one }],
  patch: patched,
  label: patched,
  annotate: patched,
  taint: patched,
  cordon: patched,
  uncordon: patched,
  'set image': patched,
  'set selector': patched,
  'rollout undo': patched,
  'rollout restart': patched,
  drain: (target) => [
    ...patched(target),
    get('/api/v1/pods'),
    post('/api/v1/namespaces/{name}/pods/{name}/eviction'),
  ],
};

/** Commands whose first word is a name alone. */
const KIND_OF_COMMAND: Readonly<Record<string, string>> = {
  run: 'pods',
  logs: 'pods',
  exec: 'pods',
  drain: 'nodes',
  cordon: 'nodes',
  uncordon: 'nodes',
  'create token': 'serviceaccounts',
};

function kindAndName({ command, args: [first = '', second = ''] }: ParsedCommand): readonly string[] {
  const kind = KIND_OF_COMMAND[command];
  if (first.includes('/')) return kind === undefined ? first.split('/') : [];
  if (kind !== undefined) return [kind, first];
  return command.startsWith('create ') ? [command.split(' ')[1] ?? '', first] : [first, second];
}

function targetOf(line: ParsedCommand, { customs, namespace: own }: Scene): Target | undefined {
  const [word = '', name = ''] = kindAndName(line);
  const resource = findResource(word) ?? findAmong(customs, word);
  if (resource === undefined) return undefined;
  const namespace = flagIn(line, 'all-namespaces') === 'true' ? '' : own;
  const selector = flagIn(line, 'selector');
  const isNamed = name !== '' && (selector === undefined || line.command.startsWith('create '));
  const all = apiPathOf(resource, namespace);
  return {
    one: `${all}/${isNamed ? name : '{name}'}`,
    list: isNamed || selector === undefined ? all : `${all}?labelSelector=${encodeURIComponent(selector)}`,
    isNamed,
    beside: (other) => apiPathOf(findResource(other) ?? resource, namespace),
  };
}

function objectsIn(text: string): readonly KubeObject[] {
  const manifest = parseManifest(text);
  if ('error' in manifest) return [];
  const values = manifest.documents.flatMap(({ value }) => objectsOf(value));
  return values.filter((value) => isObject(value['metadata'])) as unknown as readonly KubeObject[];
}

/** Of a file at an address the page does not know the objects: they stand as places. */
const PUBLISHED_CALLS: Readonly<Record<string, readonly ApiCall[]>> = {
  apply: [get('/apis/{group}/{version}/…/{resource}/{name}'), post('/apis/{group}/{version}/…/{resource}')],
  delete: [{ verb: 'DELETE', path: '/apis/{group}/{version}/…/{resource}/{name}' }],
};

function fileCalls(line: ParsedCommand, { files, exists, customs, namespace }: Scene): readonly ApiCall[] {
  const names = line.flags.flatMap(([flag, value]) => (flag === 'filename' ? [value] : []));
  if (names.every((name) => /^https?:/.test(name))) return PUBLISHED_CALLS[line.command] ?? [];
  if (line.command !== 'apply') return [];
  const calls = applyCalls(
    names.flatMap((name) => objectsIn(files[name] ?? '')),
    exists,
    namespace,
    customs,
  );
  return flagIn(line, 'dry-run') === 'server'
    ? calls.map(({ verb, path }) => ({ verb, path: path.replace('?', '?dryRun=All&') }))
    : calls;
}

interface Scene {
  readonly files: Readonly<Record<string, string>>;
  /** Whether the cluster holds an object of this key. */
  readonly exists: (key: string) => boolean;
  /** The kinds that were defined in this cluster. */
  readonly customs: readonly Resource[];
  /** For a line that names none. */
  readonly namespace: string;
}

/** The requests that do a line's work, without discovery and waiting. Empty for a line that no button of the page has: nothing is guessed. */
export function apiCallsOfCommand(text: string, given: Scene): readonly ApiCall[] {
  const line = parseCommand(text);
  if (line === undefined) return [];
  const scene = { ...given, namespace: flagIn(line, 'namespace') ?? given.namespace };
  if (flagIn(line, 'filename') !== undefined) return fileCalls(line, scene);
  const target = targetOf(line, scene);
  if (target === undefined) return [];
  return CALLS[line.command]?.(target) ?? (line.command.startsWith('create ') ? [post(target.list)] : []);
}
