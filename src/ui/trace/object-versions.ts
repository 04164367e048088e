import { withStructuralSharing } from '../../base/encoding/json-change.ts';
import type { ObjectAt } from '../../protocol/update.ts';
import { cutLists, keptCount, listOf } from './timed-lists.ts';
import { countUpTo, firstFrom, insertSorted, lastUpTo } from './sorted-index.ts';

const timeOf = (entry: ObjectAt) => entry.atUs;
const keyOf = (entry: ObjectAt) => entry.key;
const NONE: readonly never[] = [];
const PEER_VERSIONS_MAX = 8;
/** A list of at least this length is kept and updated, because several views ask for it many times a second. */
const KEPT_LIST_MIN = 100;

interface KeptList {
  /** How many writes it includes. */
  readonly epoch: number;
  readonly list: readonly ObjectAt[];
}

/** The versions of the API objects, by key and by time. */
export class ObjectVersions {
  /** Every write and deletion, oldest first. */
  readonly all: ObjectAt[] = [];
  readonly #byKey = new Map<string, ObjectAt[]>();
  /** By kind and version number: the third version of a Pod resembles the third version of the Pod before. */
  readonly #newestPeers = new Map<string, unknown>();
  /** The keys of `#byKey`. New ones are appended, and sorting an almost sorted list takes linear time. */
  #keys: string[] = [];
  #areKeysSorted = true;
  readonly #listsByPrefix = new Map<string, KeptList>();

  /** Each version arrives as a full copy, so it is made to share what it can with its predecessor and a peer. */
  add({ atUs, key, object }: ObjectAt): void {
    const history = this.historyOf(key);
    const last = history.at(-1);
    const peer = `${key.slice(0, key.indexOf('/'))} ${Math.min(history.length, PEER_VERSIONS_MAX)}`;
    const shared = withStructuralSharing(last?.object, object, this.#newestPeers.get(peer));
    if (shared !== null) this.#newestPeers.set(peer, shared);
    this.#insert({ atUs, key: last?.key ?? key, object: shared });
  }

  #insert(version: ObjectAt): void {
    if (!this.#byKey.has(version.key)) {
      this.#keys.push(version.key);
      this.#areKeysSorted = false;
    }
    insertSorted(listOf(this.#byKey, version.key), version, timeOf);
    if (insertSorted(this.all, version, timeOf) < this.all.length - 1) this.#listsByPrefix.clear();
  }

  replace(versions: readonly ObjectAt[]): void {
    this.cut(0);
    for (const version of versions) this.#insert(version);
  }

  /** Drops the versions at or after `us`. */
  cut(us: number): void {
    this.#listsByPrefix.clear();
    cutLists(this.#byKey, us);
    this.all.length = keptCount(this.all, us);
    this.#keys = this.#keys.filter((key) => this.#byKey.has(key));
  }

  historyOf(key: string): readonly ObjectAt[] {
    return this.#byKey.get(key) ?? NONE;
  }

  at(key: string, us: number): ObjectAt | undefined {
    const found = lastUpTo(this.historyOf(key), us, timeOf);
    return found?.object === null ? undefined : found;
  }

  /** The objects that exist at `us` and whose key begins with `prefix`, sorted by key. */
  listAt(us: number, prefix: string): readonly ObjectAt[] {
    const kept = this.#listsByPrefix.get(prefix);
    const epoch = countUpTo(this.all, us, timeOf);
    const isClose = kept !== undefined && Math.abs(epoch - kept.epoch) < kept.list.length;
    const list = isClose ? this.#updated(kept, epoch, us, prefix) : this.#list(us, prefix);
    if (list.length >= KEPT_LIST_MIN) this.#listsByPrefix.set(prefix, { epoch, list });
    return list;
  }

  #updated(kept: KeptList, epoch: number, us: number, prefix: string): readonly ObjectAt[] {
    const writes = this.all.slice(Math.min(epoch, kept.epoch), Math.max(epoch, kept.epoch));
    const keys = new Set(writes.map(keyOf).filter((key) => key.startsWith(prefix)));
    if (keys.size === 0) return kept.list;
    const list = [...kept.list];
    for (const key of keys) {
      const i = firstFrom(list, key, keyOf);
      const version = this.at(key, us);
      list.splice(i, Number(list[i]?.key === key), ...(version === undefined ? [] : [version]));
    }
    return list;
  }

  #list(us: number, prefix: string): readonly ObjectAt[] {
    const found: ObjectAt[] = [];
    const keys = this.#areKeysSorted ? this.#keys : this.#keys.sort();
    this.#areKeysSorted = true;
    for (let i = firstFrom(keys, prefix, String); keys[i]?.startsWith(prefix) === true; i += 1) {
      const version = this.at(keys[i] as string, us);
      if (version !== undefined) found.push(version);
    }
    return found;
  }
}
