import type { EtcdDetail } from '../../../../protocol/view-state.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { registryKey, type Replay } from './replay.ts';
import { EVENT_HISTORY_SIZE, isFailure, oldestEvent, watch } from './store.ts';

const KEYS_SHOWN = 3;
const VERSIONS_SHOWN = 4;
const PODS = 'pods/';
/** So many changes are looked through for keys to show. */
const LOOK_BACK = 5000;
/** Change all the time, and tell little. */
const RESTLESS = /^(leases|events)/;

/** One key, and what is known of it. */
export interface KeyRow {
  readonly key: string;
  /** Index of its newest value in the old store; 0 = it is gone, and nothing of it is left. */
  readonly index: number;
  /** Its versions in the new one, oldest first. */
  readonly versions: readonly { readonly revision: number; readonly isDeleted: boolean }[];
}

/** What a watch of Pods learns that comes back after a while: how many changes, or why none. */
export type WatchCatchUp = { readonly changes: number } | { readonly refusal: string };

/** The same run told by both stores. */
export interface Comparison {
  readonly rows: readonly KeyRow[];
  readonly v2: {
    readonly index: number;
    readonly oldest: number;
    /** Since when it knows every change. */
    readonly sinceUs: number;
    readonly keys: number;
    readonly sizeInBytes: number;
    readonly caught: WatchCatchUp;
  };
  readonly v3: {
    readonly revision: number;
    readonly compacted: number;
    readonly sinceUs: number;
    readonly keys: number;
    readonly watches: number;
    readonly caught: WatchCatchUp;
  };
}

interface Members {
  readonly newest: EtcdDetail;
  readonly watches: number;
}

/** The member that has come furthest, and the watches of all. */
function membersAt(trace: TraceWindow, members: readonly string[], us: number): Members | undefined {
  let newest: EtcdDetail | undefined;
  let watches = 0;
  for (const member of members) {
    const detail = trace.viewStateAt(member, us)?.detail;
    if (detail?.kind !== 'etcd') continue;
    watches += detail.watchers;
    if (newest === undefined || detail.revision > newest.revision) newest = detail;
  }
  return newest && { newest, watches };
}

/** Keys that changed last, Pods before all others. */
function rowsOf(trace: TraceWindow, replay: Replay, us: number, compacted: number): readonly KeyRow[] {
  const changes = replay.changes.slice(0, replay.countAt(us));
  const store = replay.at(us);
  const byKey = new Map<string, (typeof changes)[number][]>();
  for (let i = changes.length - 1; i >= Math.max(0, changes.length - LOOK_BACK); i -= 1) {
    const change = changes[i] as (typeof changes)[number];
    const known = byKey.get(change.key);
    if (known === undefined) byKey.set(change.key, [change]);
    else if (known.length < VERSIONS_SHOWN) known.unshift(change);
  }
  const keys = [...byKey.keys()];
  const rankOf = (key: string) => (key.startsWith(PODS) ? 0 : RESTLESS.test(key) ? 2 : 1);
  const chosen = keys.toSorted((one, other) => rankOf(one) - rankOf(other));
  return chosen.slice(0, KEYS_SHOWN).map((key) => {
    const versions = byKey.get(key) ?? [];
    const object = trace.objectHistory(key).findLast((one) => one.object !== null)?.object;
    const path = registryKey(key, object as KubeObject | undefined);
    // A compaction leaves of each key what is newer, and the newest of what is older unless it is a tombstone.
    const kept = versions.filter(
      ({ resourceVersion, verb }, i) =>
        resourceVersion > compacted ||
        (verb !== 'DELETED' && (versions[i + 1]?.resourceVersion ?? Number.POSITIVE_INFINITY) > compacted),
    );
    return {
      key: path,
      index: store.nodes.get(path)?.modifiedIndex ?? 0,
      versions: kept.map(({ resourceVersion, verb }) => ({
        revision: resourceVersion,
        isDeleted: verb === 'DELETED',
      })),
    };
  });
}

/** Both stores at an instant, and what a watch of Pods gets from each that has heard nothing for `awayInUs`. */
export function compareStores(
  replay: Replay,
  trace: TraceWindow,
  members: readonly string[],
  us: number,
  awayInUs: number,
): Comparison | null {
  const now = membersAt(trace, members, us);
  if (now === undefined) return null;
  const { newest, watches } = now;
  const thenUs = Math.max(0, us - awayInUs);
  const heard = membersAt(trace, members, thenUs)?.newest.revision ?? 1;
  const heardIndex = replay.at(thenUs).index;
  const store = replay.at(us);
  const count = replay.countAt(us);
  const missed = replay.changes.slice(replay.countAt(thenUs), count);
  const changes = missed.filter(({ key }) => key.startsWith(PODS)).length;
  const asked = watch(store, { id: 0, key: '/registry/pods', isRecursive: true }, heardIndex + 1);
  const compactedAt = replay.changes.findLast((change) => change.resourceVersion <= newest.compactedRevision);
  return {
    rows: rowsOf(trace, replay, us, newest.compactedRevision),
    v2: {
      index: store.index,
      oldest: oldestEvent(store),
      sinceUs: count > EVENT_HISTORY_SIZE ? (replay.changes[count - EVENT_HISTORY_SIZE]?.atUs ?? 0) : 0,
      keys: store.nodes.size,
      sizeInBytes: store.sizeInBytes,
      caught: isFailure(asked)
        ? { refusal: `${asked.errorCode} ${asked.message} (${asked.cause})` }
        : { changes },
    },
    v3: {
      revision: newest.revision,
      compacted: newest.compactedRevision,
      sinceUs: newest.compactedRevision > 0 ? (compactedAt?.atUs ?? 0) : 0,
      keys: newest.keys,
      watches,
      caught:
        heard + 1 <= newest.compactedRevision
          ? { refusal: 'mvcc: required revision has been compacted' }
          : { changes },
    },
  };
}
