import type { ObjectEvent } from '../../../../protocol/trace.ts';
import { etcdKeyOf, kindOf } from '../../../../kube/kinds/kinds.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import {
  compareAndDelete,
  compareAndSwap,
  create,
  EMPTY_STORE,
  expire,
  isFailure,
  type Store,
} from './store.ts';

/** --event-ttl: Events were written with a time to live of their own. */
const EVENT_TTL_IN_US = 3_600_000_000;
/** The old store is kept after so many changes, so that going back costs little. */
const KEPT_EVERY = 200;

/** Where etcd keeps an object: `pods/default/web` → `/registry/pods/default/web`. */
export function registryKey(key: string, object: KubeObject | undefined): string {
  const [resource = '', ...path] = key.split('/');
  const kind = object && kindOf(object.apiVersion, object.kind);
  if (kind) return etcdKeyOf(kind, path.length > 1 ? (path[0] as string) : '', path.at(-1) ?? '');
  const [plural, ...group] = resource.split('.');
  return ['/registry', ...(group.length > 0 ? [group.join('.')] : []), plural, ...path].join('/');
}

const revisionOf = (object: unknown): number =>
  Number((object as KubeObject | undefined)?.metadata.resourceVersion ?? 0);

interface Point {
  /** How many changes were made. */
  readonly count: number;
  readonly store: Store;
}

/** The very changes of a run, made in the old store: the same keys, values and order. */
export class Replay {
  /** Every change that the page knows of, by time. */
  readonly changes: ObjectEvent[] = [];
  private readonly trace: TraceWindow;
  private seen = 0;
  private cuts = -1;
  private now: Point = { count: 0, store: EMPTY_STORE };
  private kept: Point[] = [];

  constructor(trace: TraceWindow) {
    this.trace = trace;
  }

  /** How many changes were made up to an instant. */
  countAt(us: number): number {
    this.read();
    let low = 0;
    let high = this.changes.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.changes[middle] as ObjectEvent).atUs <= us) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** The old store as it would have been at an instant. */
  at(us: number): Store {
    const count = this.countAt(us);
    if (count < this.now.count) this.now = this.kept.findLast((point) => point.count <= count) as Point;
    while (this.now.count < count) {
      const change = this.changes[this.now.count] as ObjectEvent;
      this.now = { count: this.now.count + 1, store: this.changed(this.now.store, change) };
      if (this.now.count % KEPT_EVERY === 0 && this.now.count > (this.kept.at(-1)?.count ?? 0))
        this.kept.push(this.now);
    }
    return this.now.store;
  }

  /** Takes in what the page has learned since. */
  private read(): void {
    const { trace } = this;
    if (trace.cuts !== this.cuts) {
      this.cuts = trace.cuts;
      this.seen = 0;
      this.changes.length = 0;
      this.now = { count: 0, store: this.first() };
      this.kept = [this.now];
    }
    for (; this.seen < trace.events.length; this.seen += 1) {
      const event = trace.events[this.seen];
      if (event?.kind === 'object') this.changes.push(event);
    }
  }

  /** What the cluster held at the start of the trace, in the order in which it was written. */
  private first(): Store {
    let store = EMPTY_STORE;
    const objects = this.trace
      .objectsAt(Math.max(0, this.trace.startUs - 1))
      .toSorted((a, b) => revisionOf(a.object) - revisionOf(b.object));
    for (const { key, object } of objects) {
      const result = create(store, registryKey(key, object as KubeObject), JSON.stringify(object));
      if (!isFailure(result)) store = result.store;
    }
    return store;
  }

  private changed(before: Store, { key, verb, atUs }: ObjectEvent): Store {
    const store = expire(before, atUs);
    const object = this.trace.objectAt(key, atUs)?.object as KubeObject | undefined;
    const last = object ?? (this.trace.objectAt(key, atUs - 1)?.object as KubeObject | undefined);
    const path = registryKey(key, last);
    const known = store.nodes.get(path);
    const text = object === undefined ? '' : JSON.stringify(object);
    const expiresAtUs = key.startsWith('events') ? atUs + EVENT_TTL_IN_US : 0;
    const result =
      known === undefined
        ? create(store, path, text, expiresAtUs)
        : verb === 'DELETED'
          ? compareAndDelete(store, path, known.modifiedIndex)
          : compareAndSwap(store, path, known.modifiedIndex, text, expiresAtUs);
    return isFailure(result) ? store : result.store;
  }
}
