/** The trace and the API's history, indexed for the checks. */
import type { Evidence, StoredObject } from '../../../src/protocol/evidence.ts';
import type { EventId } from '../../../src/protocol/ids.ts';
import type { HopEvent, TraceEvent } from '../../../src/protocol/trace.ts';
import type { RunRecord } from './input.ts';

export interface ApiObject {
  readonly kind: string;
  readonly metadata: {
    readonly name?: string;
    readonly uid?: string;
    readonly resourceVersion?: string;
    readonly deletionTimestamp?: string;
    readonly ownerReferences?: readonly { readonly uid: string; readonly controller?: boolean }[];
  };
  readonly spec?: { readonly nodeName?: string; readonly replicas?: number };
  readonly status?: {
    readonly phase?: string;
    readonly readyReplicas?: number;
    readonly numberReady?: number;
    readonly succeeded?: number;
  };
}

/** From `fromUs` until just before `toUs`. */
export interface Span {
  readonly fromUs: number;
  readonly toUs: number;
}

export interface Version extends Span {
  readonly key: string;
  readonly object: ApiObject;
}

export function append<Key, Value>(lists: Map<Key, Value[]>, key: Key, value: Value): void {
  const list = lists.get(key);
  if (list) list.push(value);
  else lists.set(key, [value]);
}

/** The evidence itself and all that it contains, except what an inference starts from. */
export const leavesOf = (evidence: Evidence | undefined): readonly Evidence[] => {
  if (evidence === undefined) return [];
  return 'of' in evidence ? evidence.of.flatMap(leavesOf) : [evidence];
};

/** The same, and also what inferences start from. */
export const sourcesOf = (evidence: Evidence | undefined): readonly Evidence[] =>
  leavesOf(evidence).flatMap((leaf) => (leaf.kind === 'inferred' ? leaf.from.flatMap(sourcesOf) : leaf));

export const objectsIn = (evidence: Evidence | undefined): readonly StoredObject[] =>
  leavesOf(evidence).filter((leaf) => leaf.kind === 'object');

export const isApiServer = (part: string): boolean => /(?:^|:)\w+-apiserver(?:\/|$)/.test(part);

export class History {
  readonly record: RunRecord;
  readonly #events = new Map<EventId, TraceEvent>();
  readonly #effects = new Map<EventId, TraceEvent[]>();
  readonly #exchanges = new Map<EventId, HopEvent[]>();
  readonly #versions = new Map<string, Version[]>();
  readonly #keys = new Map<string | undefined, string>();
  readonly kinds = new Set<string>();
  /** The names of calls between programs, such as `RunPodSandbox`. */
  readonly calls = new Set<string>();

  constructor(record: RunRecord) {
    this.record = record;
    for (const event of record.events) {
      this.#events.set(event.id, event);
      append(this.#effects, event.cause, event);
      if (event.kind !== 'hop') continue;
      if (event.exchange > 0) append(this.#exchanges, event.exchange, event);
      if (/^[A-Z][a-z]+[A-Z]\w+$/.test(event.verb)) this.calls.add(event.verb);
    }
    for (const { key, atUs, object } of record.objectWrites)
      this.#addWrite(key, atUs, object as ApiObject | null);
  }

  #addWrite(key: string, atUs: number, object: ApiObject | null): void {
    const versions = this.#versions.get(key) ?? [];
    const last = versions.at(-1);
    if (last?.toUs === Infinity) versions[versions.length - 1] = { ...last, toUs: atUs };
    if (object === null) return;
    append(this.#versions, key, { key, object, fromUs: atUs, toUs: Infinity });
    if (object.metadata.uid) this.#keys.set(object.metadata.uid, key);
    this.kinds.add(object.kind);
  }

  event(id: EventId): TraceEvent | undefined {
    return this.#events.get(id);
  }

  eventsIn(evidence: Evidence | undefined): readonly TraceEvent[] {
    return leavesOf(evidence).flatMap((leaf) =>
      leaf.kind === 'observed' ? leaf.events.flatMap((id) => this.event(id) ?? []) : [],
    );
  }

  effectsOf({ id }: TraceEvent): readonly TraceEvent[] {
    return this.#effects.get(id) ?? [];
  }

  /** Without the event itself, and with its root last. */
  causesOf(event: TraceEvent): readonly TraceEvent[] {
    const causes: TraceEvent[] = [];
    for (let one = this.event(event.cause); one !== undefined; one = this.event(one.cause)) causes.push(one);
    return causes;
  }

  requestOf(hop: HopEvent): HopEvent {
    const request = this.event(hop.exchange);
    return request?.kind === 'hop' ? request : hop;
  }

  answerOf(hop: HopEvent): HopEvent | undefined {
    return this.#exchanges.get(hop.exchange)?.find(({ role }) => role === 'answer');
  }

  /** The objects that a request to kube-apiserver wrote. */
  writesOf(request: HopEvent): readonly Version[] {
    const reached: TraceEvent[] = [request];
    // A watch event or a response leads on to other components' work.
    const staysInside = (event: TraceEvent) => event.kind !== 'hop' || event.wire !== 'http';
    for (const event of reached) reached.push(...this.effectsOf(event).filter(staysInside));
    return reached.flatMap((event) => {
      if (event.kind !== 'object') return [];
      const at = event.verb === 'DELETED' ? event.atUs - 1 : event.atUs;
      return this.versionsOf(event.key).findLast(({ fromUs }) => fromUs <= at) ?? [];
    });
  }

  versionsOf(key: string): readonly Version[] {
    return this.#versions.get(key) ?? [];
  }

  /** All versions of the object with this UID. */
  lifeOf(uid: string | undefined): readonly Version[] {
    return this.versionsOf(this.#keys.get(uid) ?? '').filter(({ object }) => object.metadata.uid === uid);
  }

  version({ key, uid, resourceVersion }: StoredObject): Version | undefined {
    return this.versionsOf(key).find(
      ({ object: { metadata } }) =>
        (metadata.uid ?? '') === uid && (metadata.resourceVersion ?? '') === resourceVersion,
    );
  }

  get allVersions(): readonly Version[] {
    return [...this.#versions.values()].flat();
  }
}

/** The instants that two lists of spans have in common. */
export const shared = (some: readonly Span[], others: readonly Span[]): readonly Span[] =>
  some
    .flatMap((a) =>
      others.map((b) => ({ fromUs: Math.max(a.fromUs, b.fromUs), toUs: Math.min(a.toUs, b.toUs) })),
    )
    .filter(({ fromUs, toUs }) => fromUs < toUs);
