/** The old store on disk: all of it as one JSON text, written anew every 10,000 changes. Models Save and Recovery of api/v2store/store.go. */
import { AppendList } from '../../../../base/collections/append-list.ts';
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import {
  EMPTY_STORE,
  type StoreEvent,
  EVENT_HISTORY_SIZE,
  type StoreNode,
  oldestEvent,
  type Store,
  timeKey,
} from './store.ts';

/** What Go writes for no time. */
const NEVER = '0001-01-01T00:00:00Z';

interface SavedNode {
  readonly Path: string;
  readonly CreatedIndex: number;
  readonly ModifiedIndex: number;
  readonly ExpireTime: string;
  readonly Value: string;
  readonly Children: Readonly<Record<string, SavedNode>> | null;
}

interface SavedStore {
  readonly Root: SavedNode;
  readonly WatcherHub: {
    readonly EventHistory: {
      readonly Queue: {
        readonly Events: readonly StoreEvent[];
        readonly Size: number;
        readonly Capacity: number;
      };
      readonly StartIndex: number;
      readonly LastIndex: number;
    };
  };
  readonly CurrentIndex: number;
  readonly CurrentVersion: 2;
}

const ROOT: StoreNode = { key: '/', value: null, createdIndex: 0, modifiedIndex: 0, expiresAtUs: 0 };

/** Children of every directory, in one pass over all keys. */
function childrenOf({ nodes }: Store): ReadonlyMap<string, readonly StoreNode[]> {
  const found = new Map<string, StoreNode[]>();
  for (const node of nodes.values()) {
    const parent = node.key.slice(0, Math.max(1, node.key.lastIndexOf('/')));
    const siblings = found.get(parent);
    if (siblings === undefined) found.set(parent, [node]);
    else siblings.push(node);
  }
  return found;
}

/** The tree, the events that are kept and the index as one text; watchers are not in it. Times are counted from `epochSeconds`. */
export function snapshotOf(store: Store, epochSeconds: number): string {
  const children = childrenOf(store);
  const saved = (node: StoreNode): SavedNode => ({
    Path: node.key,
    CreatedIndex: node.createdIndex,
    ModifiedIndex: node.modifiedIndex,
    ExpireTime:
      node.expiresAtUs === 0
        ? NEVER
        : new Date(epochSeconds * 1000 + Math.round(node.expiresAtUs / 1000)).toISOString(),
    Value: node.value ?? '',
    Children:
      node.value === null
        ? Object.fromEntries(
            (children.get(node.key) ?? []).map((child) => [
              child.key.slice(child.key.lastIndexOf('/') + 1),
              saved(child),
            ]),
          )
        : null,
  });
  const events = store.events.slice(oldestEvent(store));
  const text: SavedStore = {
    Root: saved(ROOT),
    WatcherHub: {
      EventHistory: {
        Queue: { Events: events, Size: events.length, Capacity: EVENT_HISTORY_SIZE },
        StartIndex: oldestEvent(store),
        LastIndex: store.index,
      },
    },
    CurrentIndex: store.index,
    CurrentVersion: 2,
  };
  return JSON.stringify(text);
}

/** A store out of such a text. Whoever watched must ask again. */
export function restoreSnapshot(text: string, epochSeconds: number): Store {
  const { Root, WatcherHub, CurrentIndex } = JSON.parse(text) as SavedStore;
  const { StartIndex, Queue } = WatcherHub.EventHistory;
  const nodes: StoreNode[] = [];
  const read = ({ Children, ...node }: SavedNode): void => {
    nodes.push({
      key: node.Path,
      value: Children === null ? node.Value : null,
      createdIndex: node.CreatedIndex,
      modifiedIndex: node.ModifiedIndex,
      expiresAtUs: node.ExpireTime === NEVER ? 0 : (Date.parse(node.ExpireTime) - epochSeconds * 1000) * 1000,
    });
    for (const child of Object.values(Children ?? {})) read(child);
  };
  for (const child of Object.values(Root.Children ?? {})) read(child);
  const timed = nodes.filter(({ expiresAtUs }) => expiresAtUs > 0);
  return {
    ...EMPTY_STORE,
    index: CurrentIndex,
    nodes: SortedMap.from(nodes.map((node) => [node.key, node] as const)),
    events: Queue.Events.reduce(
      (all, event) => all.append(event),
      AppendList.empty<StoreEvent>(Math.max(1, StartIndex)),
    ),
    expiring: SortedMap.from(timed.map((node) => [timeKey(node), node.key] as const)),
    sizeInBytes: nodes.reduce((sum, { value }) => sum + (value?.length ?? 0), 0),
  };
}
