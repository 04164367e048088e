/**
 * etcd's old store, in which Kubernetes kept its objects until 1.12: a tree in memory, one index for all changes, the last 1,000 events, and watchers that each
 * hold a request open until one event answers it. Every change gives a new store. Models server/etcdserver/api/v2store.
 */
import { AppendList } from '../../../../base/collections/append-list.ts';
import { SortedMap } from '../../../../base/collections/sorted-map.ts';

/** How many events are kept, of all keys together. */
export const EVENT_HISTORY_SIZE = 1000;

/** A key with its value, or a directory, whose value is null. */
export interface StoreNode {
  readonly key: string;
  readonly value: string | null;
  readonly createdIndex: number;
  readonly modifiedIndex: number;
  /** When it goes by itself, in virtual microseconds; 0 = never. */
  readonly expiresAtUs: number;
}

export interface StoreEvent {
  readonly action: 'create' | 'set' | 'compareAndSwap' | 'delete' | 'compareAndDelete' | 'expire';
  readonly node: StoreNode;
  readonly prevNode: StoreNode | null;
}

/** `GET /v2/keys/…?wait=true`: an open request. The first event that concerns it is its answer. */
export interface Watcher {
  readonly id: number;
  readonly key: string;
  /** Also hears of everything below. */
  readonly isRecursive: boolean;
}

export interface Store {
  /** Of the last change; the next one gets the next number, whatever key it is about. */
  readonly index: number;
  readonly nodes: SortedMap<StoreNode>;
  /** By index. It may hold up to twice as many events as are kept, so that not every change copies them all. */
  readonly events: AppendList<StoreEvent>;
  readonly watchers: readonly Watcher[];
  /** Keys that go by themselves, by their time. */
  readonly expiring: SortedMap<string>;
  /** Bytes of all values in the tree. */
  readonly sizeInBytes: number;
}

export const EMPTY_STORE: Store = {
  index: 0,
  nodes: SortedMap.empty(),
  events: AppendList.empty(1),
  watchers: [],
  expiring: SortedMap.empty(),
  sizeInBytes: 0,
};

const MESSAGES = {
  100: 'Key not found',
  101: 'Compare failed',
  102: 'Not a file',
  104: 'Not a directory',
  105: 'Key already exists',
  107: 'Root is read only',
  108: 'Directory not empty',
  401: 'The event in requested index is outdated and cleared',
} as const;

export interface Failure {
  readonly errorCode: keyof typeof MESSAGES;
  readonly message: string;
  readonly cause: string;
  readonly index: number;
}

/** What a change came to: the store after it, its event, and whose request it answers. */
export interface Change {
  readonly store: Store;
  readonly event: StoreEvent;
  readonly answered: readonly Watcher[];
}

export const isFailure = (result: object): result is Failure => 'errorCode' in result;

function failure(errorCode: Failure['errorCode'], cause: string, index: number): Failure {
  return { errorCode, message: MESSAGES[errorCode], cause, index };
}

/** `/a//b/` → `/a/b` */
const clean = (key: string): string => `/${key.split('/').filter(Boolean).join('/')}`;
const parentOf = (key: string): string => key.slice(0, Math.max(1, key.lastIndexOf('/')));
/** Everything below a directory lies between its name with `/` and its name with the sign behind `/`. */
const below = ({ nodes }: Store, key: string): readonly StoreNode[] =>
  nodes.range(key === '/' ? '/' : `${key}/`, key === '/' ? '0' : `${key}0`).map(([, node]) => node);
export const timeKey = ({ expiresAtUs, key }: StoreNode): string =>
  `${String(expiresAtUs).padStart(16, '0')} ${key}`;
const bytesOf = (node: StoreNode | null | undefined): number => node?.value?.length ?? 0;

function withNode(store: Store, node: StoreNode): Store {
  const before = store.nodes.get(node.key);
  const rest =
    before === undefined || before.expiresAtUs === 0
      ? store.expiring
      : store.expiring.without(timeKey(before));
  return {
    ...store,
    nodes: store.nodes.with(node.key, node),
    expiring: node.expiresAtUs === 0 ? rest : rest.with(timeKey(node), node.key),
    sizeInBytes: store.sizeInBytes + bytesOf(node) - bytesOf(before),
  };
}

function withoutNode(store: Store, node: StoreNode): Store {
  return {
    ...store,
    nodes: store.nodes.without(node.key),
    expiring: node.expiresAtUs === 0 ? store.expiring : store.expiring.without(timeKey(node)),
    sizeInBytes: store.sizeInBytes - bytesOf(node),
  };
}

/** Directories above a key come with it; a file in the way is an error. */
function withParents(store: Store, key: string, index: number): Store | Failure {
  const parent = parentOf(key);
  if (parent === '/') return store;
  const known = store.nodes.get(parent);
  if (known !== undefined) return known.value === null ? store : failure(104, parent, store.index);
  const above = withParents(store, parent, index);
  if (isFailure(above)) return above;
  return withNode(above, {
    key: parent,
    value: null,
    createdIndex: index,
    modifiedIndex: index,
    expiresAtUs: 0,
  });
}

/** A key is hidden from those who watch a directory above it when a name in between begins with `_`. */
function watcherMatches(watcher: Watcher, key: string): boolean {
  if (watcher.key === key) return true;
  const from = watcher.key === '/' ? '' : watcher.key;
  return watcher.isRecursive && key.startsWith(`${from}/`) && !key.slice(from.length).includes('/_');
}

/** The same of an event that is past: who watches below a directory hears that it went. */
const hearsOf = (watcher: Watcher, { node, prevNode, action }: StoreEvent): boolean =>
  watcherMatches(watcher, node.key) ||
  ((action === 'delete' || action === 'expire') &&
    prevNode?.value === null &&
    watcher.key.startsWith(`${node.key}/`));

/** Puts an event behind the others and answers every request that waits for it; `gone` are keys that went with it. */
function publishEvent(store: Store, event: StoreEvent, gone: readonly StoreNode[] = []): Change {
  const events = store.events.append(event);
  const index = event.node.modifiedIndex;
  const answered = store.watchers.filter(
    (watcher) =>
      watcherMatches(watcher, event.node.key) || gone.some(({ key }) => watcherMatches(watcher, key)),
  );
  return {
    store: {
      ...store,
      index,
      events:
        events.size < 2 * EVENT_HISTORY_SIZE ? events : events.dropBefore(events.end - EVENT_HISTORY_SIZE),
      watchers:
        answered.length === 0 ? store.watchers : store.watchers.filter((one) => !answered.includes(one)),
    },
    event,
    answered,
  };
}

function write(
  store: Store,
  action: StoreEvent['action'],
  { key, value, expiresAtUs }: Pick<StoreNode, 'key' | 'value' | 'expiresAtUs'>,
): Change | Failure {
  if (key === '/') return failure(107, '/', store.index);
  const prevNode = store.nodes.get(key) ?? null;
  if (prevNode !== null && prevNode.value === null) return failure(102, key, store.index);
  const index = store.index + 1;
  const ready = withParents(store, key, index);
  if (isFailure(ready)) return ready;
  const createdIndex = action === 'compareAndSwap' ? (prevNode?.createdIndex ?? index) : index;
  const node: StoreNode = { key, value, createdIndex, modifiedIndex: index, expiresAtUs };
  return publishEvent(withNode(ready, node), { action, node, prevNode });
}

/** `PUT ?prevExist=false` */
export function create(store: Store, key: string, value: string, expiresAtUs = 0): Change | Failure {
  const path = clean(key);
  return store.nodes.has(path)
    ? failure(105, path, store.index)
    : write(store, 'create', { key: path, value, expiresAtUs });
}

/** `PUT`: whatever was there goes. */
export function set(store: Store, key: string, value: string, expiresAtUs = 0): Change | Failure {
  return write(store, 'set', { key: clean(key), value, expiresAtUs });
}

/** The file at a key if nobody has changed it since `prevIndex`. */
function unchanged(store: Store, key: string, prevIndex: number): StoreNode | Failure {
  const node = store.nodes.get(key);
  if (node === undefined) return failure(100, key, store.index);
  if (node.value === null) return failure(102, key, store.index);
  return node.modifiedIndex === prevIndex
    ? node
    : failure(101, `[${prevIndex} != ${node.modifiedIndex}]`, store.index);
}

/** `PUT ?prevIndex=…`: how Kubernetes changed its objects. */
export function compareAndSwap(
  store: Store,
  key: string,
  prevIndex: number,
  value: string,
  expiresAtUs = 0,
): Change | Failure {
  const path = clean(key);
  const found = unchanged(store, path, prevIndex);
  return isFailure(found) ? found : write(store, 'compareAndSwap', { key: path, value, expiresAtUs });
}

function remove(store: Store, action: StoreEvent['action'], prevNode: StoreNode): Change {
  const gone = prevNode.value === null ? below(store, prevNode.key) : [];
  const index = store.index + 1;
  const node: StoreNode = { ...prevNode, value: null, modifiedIndex: index, expiresAtUs: 0 };
  return publishEvent([...gone, prevNode].reduce(withoutNode, store), { action, node, prevNode }, gone);
}

/** `DELETE ?prevIndex=…` */
export function compareAndDelete(store: Store, key: string, prevIndex: number): Change | Failure {
  const found = unchanged(store, clean(key), prevIndex);
  return isFailure(found) ? found : remove(store, 'compareAndDelete', found);
}

/** `DELETE`, and with everything below it `DELETE ?recursive=true`. */
export function removeAll(store: Store, key: string, isRecursive: boolean): Change | Failure {
  const path = clean(key);
  if (path === '/') return failure(107, '/', store.index);
  const node = store.nodes.get(path);
  if (node === undefined) return failure(100, path, store.index);
  if (node.value === null && !isRecursive)
    return below(store, path).length > 0 ? failure(108, path, store.index) : failure(102, path, store.index);
  return remove(store, 'delete', node);
}

/** Takes away what is over at an instant: the leader has a SYNC go through the log every half second, and each member looks then. */
export function expire(store: Store, nowUs: number): Store {
  let next = store;
  for (const [, key] of store.expiring.range('', timeKey({ expiresAtUs: nowUs + 1, key: '' } as StoreNode))) {
    const node = next.nodes.get(key);
    if (node !== undefined) next = remove(next, 'expire', node).store;
  }
  return next;
}

/** Index of the oldest event that is still known; 0 while there was none. */
export function oldestEvent({ events, index }: Store): number {
  return events.size === 0 ? 0 : Math.max(events.first, index - EVENT_HISTORY_SIZE + 1);
}

/**
 * Opens a watch from an index on. One event that is known already is the answer, and whoever wants the next asks again; without one the request waits; and where
 * events may be missing that went long ago, there is only an error.
 */
export function watch(
  store: Store,
  watcher: Watcher,
  sinceIndex: number,
): { readonly store: Store; readonly answer: StoreEvent | null } | Failure {
  const one = { ...watcher, key: clean(watcher.key) };
  const oldest = oldestEvent(store);
  if (sinceIndex > 0 && sinceIndex < oldest)
    return failure(401, `the requested history has been cleared [${oldest}/${sinceIndex}]`, store.index);
  const since = sinceIndex === 0 ? store.index + 1 : sinceIndex;
  for (let index = since; index <= store.index; index += 1) {
    const event = store.events.at(index);
    if (event !== undefined && hearsOf(one, event)) return { store, answer: event };
  }
  return { store: { ...store, watchers: [...store.watchers, one] }, answer: null };
}
