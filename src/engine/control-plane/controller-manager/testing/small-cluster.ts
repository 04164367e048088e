import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { schemaOfKind } from '../../../../kube/kinds/schema.ts';
import { strategicMergePatch } from '../../../../kube/patch/strategic-merge-patch.ts';
import { type JsonObject, type KubeObject, keyOf, objectKey } from '../../../../kube/json/value.ts';
import type { Action, Controller, Plan, View } from '../../../client-go/controller.ts';
import type { Change, InformerSet } from '../../../client-go/informer.ts';
import { EPOCH_SECONDS, NOW_US } from './view.ts';

/** A key that is looked at more often will never be left alone. */
const LOOKS_MAX = 100;

interface ApiPathParts {
  readonly plural: string;
  /** `namespace/name`; only the namespace where a new object gets its name from the server. */
  readonly key: string;
  readonly subresource: string | undefined;
}

function parseApiPath(path: string): ApiPathParts {
  const parts = path.split('/').slice(path.startsWith('/api/') ? 3 : 4);
  const namespace = parts[0] === 'namespaces' && parts.length > 2 ? parts[1] : undefined;
  const [plural = '', name = '', subresource] = namespace === undefined ? parts : parts.slice(2);
  return { plural, key: objectKey(namespace, name), subresource };
}

function patched(object: KubeObject, patch: unknown): KubeObject {
  return strategicMergePatch(object, patch as JsonObject, schemaOfKind(object.apiVersion, object.kind));
}

/** What a look at a key came to. */
export interface ReconcileResult {
  readonly error: string | null;
  /** `PUT endpoints/default/web`, one for each request. */
  readonly writes: readonly string[];
}

/** One controller before objects that its writes change at once: no network, no time, no other controllers. */
export class SmallCluster<M> {
  /** `Normal Created made it`, in their order. */
  readonly events: string[] = [];
  private readonly controller: Controller<M>;
  private readonly stores = new Map<string, { store: SortedMap<KubeObject> }>();
  private readonly queue = new Set<string>();
  private memory: M;
  private made = 0;
  /** What the server has, by `PLURAL KEY`: ahead of the informers while a plan is carried out. */
  private readonly stored = new Map<string, KubeObject>();
  /** What the informers will show once the answer to the request has come. */
  private unseen: (() => void)[] = [];

  constructor(controller: Controller<M>, ...others: readonly string[]) {
    this.controller = controller;
    this.memory = controller.initial;
    for (const informer of [...controller.informers, ...others])
      this.stores.set(informer, { store: SortedMap.empty() });
  }

  private get caches(): InformerSet {
    return { informers: this.stores } as unknown as InformerSet;
  }

  private get view(): View<M> {
    return { caches: this.caches, memory: this.memory, nowUs: NOW_US, epochSeconds: EPOCH_SECONDS };
  }

  all<T extends KubeObject>(plural: string): readonly T[] {
    return [...(this.stores.get(plural)?.store.values() ?? [])] as unknown as readonly T[];
  }

  get<T extends KubeObject>(plural: string, key: string): T | undefined {
    return this.stores.get(plural)?.store.get(key) as T | undefined;
  }

  private observe(change: Change): void {
    const { memory, keys, later = [] } = this.controller.observe(this.memory, change, this.caches);
    this.memory = memory;
    for (const key of [...keys, ...later.map((item) => item.key)]) this.queue.add(key);
  }

  /** Creates an object or puts it in place of what is there. */
  put(informer: string, sent: KubeObject): void {
    this.showStored(informer, this.store(informer, sent));
  }

  /** An object as the server would store it. */
  private store(informer: string, sent: KubeObject): KubeObject {
    this.made += 1;
    const { metadata } = sent;
    const name = metadata.name ?? `${metadata.generateName}${this.made}`;
    const place = `${informer} ${objectKey(metadata.namespace, name)}`;
    const old = this.stored.get(place);
    const object = {
      ...sent,
      metadata: {
        ...metadata,
        name,
        uid: metadata.uid ?? old?.metadata.uid ?? `uid-${this.made}`,
        generation: (old?.metadata.generation ?? 0) + 1,
        resourceVersion: String(this.made),
      },
    };
    this.stored.set(place, object);
    return object;
  }

  private showStored(informer: string, object: KubeObject): void {
    const known = this.stores.get(informer) as { store: SortedMap<KubeObject> };
    const key = keyOf(object);
    const old = known.store.get(key);
    known.store = known.store.with(key, object);
    this.observe(
      old ? { informer, type: 'update', key, old, object } : { informer, type: 'add', key, object },
    );
  }

  /** The same controller before a cache that has not seen an object yet. */
  without(informer: string, key: string): SmallCluster<M> {
    const other = new SmallCluster(this.controller);
    for (const [name, { store }] of this.stores) other.stores.set(name, { store });
    other.stores.set(informer, {
      store: (this.stores.get(informer)?.store ?? SortedMap.empty()).without(key),
    });
    other.memory = this.memory;
    return other;
  }

  remove(informer: string, key: string): void {
    const known = this.stores.get(informer) as { store: SortedMap<KubeObject> };
    const object = known.store.get(key);
    this.stored.delete(`${informer} ${key}`);
    if (object === undefined) return;
    known.store = known.store.without(key);
    this.observe({ informer, type: 'delete', key, object });
  }

  /** The informer has shown all that was there when it began. */
  synced(informer: string): void {
    this.observe({ informer, type: 'synced' });
  }

  /** The informer shows these objects from now on, and no others. */
  show(informer: string, objects: readonly KubeObject[]): void {
    const keys = new Set(objects.map(keyOf));
    for (const object of this.all(informer))
      if (!keys.has(keyOf(object))) this.remove(informer, keyOf(object));
    for (const object of objects) this.put(informer, object);
  }

  /** Carries out a request. */
  private write({ method, path, body }: Action): unknown {
    const { plural, key, subresource } = parseApiPath(path);
    const old = this.stored.get(`${plural} ${key}`);
    if (method === 'DELETE') {
      this.unseen.push(() => this.remove(plural, key));
      return null;
    }
    if (method === 'GET') return old;
    const sent = method === 'PATCH' ? patched(old as KubeObject, body) : (body as KubeObject);
    const whole = subresource === 'status' ? { ...sent, spec: old?.['spec'] } : sent;
    const object = this.store(plural, whole);
    this.unseen.push(() => this.showStored(plural, object));
    return object;
  }

  private catchUp(): void {
    const { unseen } = this;
    this.unseen = [];
    for (const show of unseen) show();
  }

  /** Looks at a key until its plan is carried out. */
  look(key: string): ReconcileResult {
    this.queue.delete(key);
    const writes: string[] = [];
    let plan: Plan = this.controller.reconcile(key, this.view);
    for (;;) {
      for (const { type, reason, message } of plan.events ?? [])
        this.events.push(`${type} ${reason} ${message}`);
      for (const woken of plan.wake ?? []) this.queue.add(woken);
      this.memory = this.controller.begun?.(this.memory, key, plan, NOW_US) ?? this.memory;
      this.catchUp();
      const actions = plan.batches.flatMap(({ actions: own, when }) => (when === 'failed' ? [] : own));
      const answers = actions.map((action) => ({ action, code: 200, body: this.write(action) }));
      for (const action of actions) {
        writes.push(`${action.method} ${action.subject}`);
        this.memory = this.controller.settled?.(this.memory, key, action, true) ?? this.memory;
        const { onSuccess } = action;
        if (onSuccess) this.events.push(`${onSuccess.type} ${onSuccess.reason} ${onSuccess.message}`);
      }
      if (plan.then === undefined) {
        this.catchUp();
        return { error: plan.failure ?? null, writes };
      }
      const proceed = this.controller.proceed as NonNullable<Controller<M>['proceed']>;
      plan = proceed(key, this.view, plan.then, answers);
    }
  }

  /** Looks at whatever the controller wants to look at, until that is nothing. */
  settle(): readonly string[] {
    const writes: string[] = [];
    const looks = new Map<string, number>();
    while (this.queue.size > 0) {
      const [key] = this.queue as Iterable<string> as readonly [string];
      const count = (looks.get(key) ?? 0) + 1;
      looks.set(key, count);
      if (count > LOOKS_MAX) throw new Error(`${key} is looked at again and again`);
      writes.push(...this.look(key).writes);
    }
    return writes;
  }
}
