/** What a drawn thing rests on. The panel shows it, and the audit in `tests/audit` checks it. */
import type { ObjectMeta } from '../kube/json/value.ts';
import type { EventId, PartId } from './ids.ts';

/** Why a picture shows something that the run has not recorded. */
export type InferenceRule =
  /** Nobody sent this request. Its fate follows from the active faults. */
  | 'would-send'
  /** It has not happened yet at this step. */
  | 'next-step'
  /** Where Services, Ingresses or a kernel's rules would lead a request. */
  | 'routing'
  | 'network-policy'
  /** Where taints, labels and free resources allow a Pod. */
  | 'scheduling'
  | 'authorization'
  /** The component that reads objects of this kind. */
  | 'reader'
  /** A question, a preview or What if supposes it. */
  | 'supposed'
  /** How Kubernetes works in general. */
  | 'illustration';

/** Messages, phases, printed lines or notes of the trace. */
export interface Observed {
  readonly kind: 'observed';
  readonly events: readonly [EventId, ...EventId[]];
}

/** One version of an API object. A grouped step may show an earlier one than its own instant has. */
export interface StoredObject {
  readonly kind: 'object';
  readonly key: string;
  readonly uid: string;
  readonly resourceVersion: string;
  /** The object is drawn as deleted, and this is its last version. */
  readonly isDeleted?: true;
}

/** No object has this key. Without `atUs`, at the picture's own instant. */
export interface Absent {
  readonly kind: 'absent';
  readonly key: string;
  readonly atUs?: number;
}

/** A part's view state, such as a runtime's containers. Without `atUs`, at the picture's own instant. */
export interface PartState {
  readonly kind: 'state';
  readonly part: PartId;
  readonly atUs?: number;
}

/** Several sources. A `count` is drawn as their number. */
export interface Several {
  readonly kind: 'all' | 'count';
  readonly of: readonly Evidence[];
}

export interface Inferred {
  readonly kind: 'inferred';
  readonly rule: InferenceRule;
  readonly from: readonly Evidence[];
  /** A command that would show whether the inference holds. */
  readonly test?: string;
  /** Who would send the request. */
  readonly sender?: PartId;
  /** Set if the fate of a write depends on a majority of etcd's members. */
  readonly majority?: { readonly needed: number; readonly members: number };
}

export type Evidence = Observed | StoredObject | Absent | PartState | Several | Inferred;

export interface Cited {
  readonly evidence: Evidence;
}

type EventRef = EventId | { readonly id: EventId };

const idOf = (event: EventRef): EventId => (typeof event === 'number' ? event : event.id);

/** Undefined without an event, so that the caller has to decide what to draw instead. */
export function observedAll(events: readonly (EventRef | undefined)[]): Observed | undefined {
  const ids = new Set(events.flatMap((event) => (event === undefined ? [] : idOf(event))));
  const [first, ...rest] = [...ids].filter((id) => id !== 0);
  return first === undefined ? undefined : { kind: 'observed', events: [first, ...rest] };
}

export const observed = (first: EventRef, ...rest: readonly (EventRef | undefined)[]): Observed =>
  observedAll([first, ...rest]) ?? { kind: 'observed', events: [idOf(first)] };

interface Versioned {
  readonly metadata: Pick<ObjectMeta, 'uid' | 'resourceVersion'>;
}

/** Frames are compared by value, which is quick for identical objects. */
const citations = new WeakMap<Versioned, StoredObject>();

export function stored(key: string, object: Versioned): StoredObject {
  const known = citations.get(object);
  if (known?.key === key) return known;
  const { uid = '', resourceVersion = '' } = object.metadata;
  const citation: StoredObject = { kind: 'object', key, uid, resourceVersion };
  citations.set(object, citation);
  return citation;
}

export const deleted = (key: string, lastVersion: Versioned): StoredObject => ({
  ...stored(key, lastVersion),
  isDeleted: true,
});

export const absent = (key: string, atUs?: number): Absent => ({
  kind: 'absent',
  key,
  ...(atUs !== undefined && { atUs }),
});

export const stateOf = (part: PartId, atUs?: number): PartState => ({
  kind: 'state',
  part,
  ...(atUs !== undefined && { atUs }),
});

export const allOf = (first: Evidence, ...rest: readonly Evidence[]): Evidence =>
  rest.length === 0 ? first : { kind: 'all', of: [first, ...rest] };

export const counted = (things: readonly Cited[]): Several => ({
  kind: 'count',
  of: things.map(({ evidence }) => evidence),
});

export const inferred = (
  rule: InferenceRule,
  from: readonly (Evidence | undefined)[] = [],
  test?: string,
): Inferred => ({
  kind: 'inferred',
  rule,
  from: from.filter((source) => source !== undefined),
  ...(test !== undefined && { test }),
});

/** Something that rests on an inference, even in part, is drawn as one. */
export const isInferred = (evidence: Evidence | undefined): boolean =>
  evidence?.kind === 'inferred' || (evidence?.kind === 'all' && evidence.of.some(isInferred));
