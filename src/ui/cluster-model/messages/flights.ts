/**
 * What moves in Live. A write takes milliseconds, so each step of the user's own objects is shown slowed down, in the
 * order of its causes. The plan depends only on the trace, so a frame depends only on the playhead.
 */
import type { KubeObject } from '../../../kube/json/value.ts';
import { printedPodStatus } from '../../../kube/pods/pod-status.ts';
import { type App, appOf, isSystemObject, isWorkload } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { WEBHOOK_CALLED, WEBHOOK_RETURNED, type WebhookReturned } from '../../../protocol/addons/webhooks.ts';
import { isCliManager } from '../../../protocol/helm.ts';
import type { HopEvent, NoteEvent, ObjectEvent, TraceEvent } from '../../../protocol/trace.ts';
import type { Status } from '../../../protocol/view-state.ts';
import { LIVE_MOTION_IN_US } from '../../playback/live-clock.ts';
import { patchOf, shortPatchLine } from '../../trace/api-requests/webhook-calls.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { podGlyph } from '../../widgets/objects/pod-glyph.ts';
import {
  APISERVER,
  cardOfNode,
  CONTROLLERS,
  ETCD,
  isOwnCard,
  KUBECTL,
  SCHEDULER,
} from '../components/topology.ts';
import { programWriteOf } from '../../trace/program-writes.ts';

export const FLIGHT_IN_US = 440_000;
const RECORDED_WITHIN_IN_US = 20_000;
const STAGGER_IN_US = 150_000;
/** A flight that would wait longer is left out, so that the picture stays current. */
const WAIT_MAX_IN_US = LIVE_MOTION_IN_US - FLIGHT_IN_US;

/** A request's detour: to the admission gate, its review to the webhook's Pod, and the reply back. */
export interface WebhookLeg {
  readonly kind: 'arrival' | 'review' | 'reply';
  readonly uid: string;
}

export type Cargo =
  | WebhookLeg
  | { readonly kind: 'record' | 'delete' }
  | { readonly kind: 'binding'; readonly node: string }
  | { readonly kind: 'status'; readonly word: string; readonly status: Status };

export interface Flight {
  readonly id: number;
  /** When it really happened. */
  readonly atUs: number;
  readonly startUs: number;
  /** Cards. Except on a detour, one of them is etcd: a write goes there, and a watch event comes from there. */
  readonly from: string;
  readonly to: string;
  readonly key: string;
  readonly objectKind: string;
  readonly name: string;
  readonly app: App;
  readonly cargo: Cargo;
  /** The record has already come as far as the admission gate. */
  readonly isAdmitted?: boolean;
  /** A webhook's change to the record. */
  readonly patch?: string | undefined;
}

const CARD_OF_MANAGER: Readonly<Record<string, string>> = {
  'kube-controller-manager': CONTROLLERS,
  'kube-scheduler': SCHEDULER,
};
const STARTING = new Set(['Pending', 'ContainerCreating', 'PodInitializing']);
const BOOKKEEPING = new Set(['Event', 'Lease', 'EndpointSlice', 'Endpoints', 'ControllerRevision']);

const nodeNameOf = (object: KubeObject | undefined): string =>
  object?.kind === 'Pod' ? ((object as unknown as Pod).spec.nodeName ?? '') : '';

function statusCargoOf(pod: Pod, before: Pod): Cargo | undefined {
  const word = printedPodStatus(pod).status;
  if (pod.metadata.deletionTimestamp || STARTING.has(word) || word === printedPodStatus(before).status)
    return undefined;
  return { kind: 'status', word, status: podGlyph(word, pod) };
}

/** Undefined for a write that is not worth a motion, such as a controller's status update. */
function cargoOf(
  { verb, manager }: ObjectEvent,
  object: KubeObject,
  before: KubeObject | undefined,
  from: string,
): Cargo | undefined {
  const wasDeleting = Boolean(before?.metadata.deletionTimestamp);
  if (wasDeleting) return undefined;
  if (verb === 'DELETED' || object.metadata.deletionTimestamp) return { kind: 'delete' };
  if (before === undefined) return { kind: 'record' };
  if (nodeNameOf(object) !== nodeNameOf(before)) return { kind: 'binding', node: nodeNameOf(object) };
  if (manager === 'kubelet' && object.kind === 'Pod')
    return statusCargoOf(object as unknown as Pod, before as unknown as Pod);
  const isOwnChange = isOwnCard(from) && (object.metadata.generation ?? -1) !== before.metadata.generation;
  return isCliManager(manager) || isOwnChange ? { kind: 'record' } : undefined;
}

/** The write of an unknown client is shown from kube-apiserver on. */
function writerOf({ manager }: ObjectEvent, object: KubeObject): string {
  if (manager === 'kubelet') return cardOfNode(nodeNameOf(object));
  return isCliManager(manager) ? KUBECTL : (CARD_OF_MANAGER[manager] ?? APISERVER);
}

/** Who acts on a write. Other watchers get it too, but are not shown. */
function watcherOf({ cargo, from }: Flight, object: KubeObject): string | undefined {
  if (object.kind !== 'Pod') return from !== CONTROLLERS && isWorkload(object) ? CONTROLLERS : undefined;
  if (cargo.kind === 'status') return undefined;
  return nodeNameOf(object) === '' ? SCHEDULER : cardOfNode(nodeNameOf(object));
}

export class FlightPlan {
  /** In the order of `atUs`. */
  readonly #flights: Flight[] = [];
  /** By object key: the last write, and the watcher that has not had it yet. */
  readonly #awaited = new Map<string, { readonly write: Flight; readonly watcher: string }>();
  /** By object key: the last write that a controller of the user's may yet get a watch event for. */
  readonly #news = new Map<string, Flight>();
  /** By object key: such an event that came first, from another kube-apiserver. */
  readonly #heard = new Map<string, HopEvent>();
  /** By object key or card: when the last flight arrives. */
  readonly #arrivalsUs = new Map<string, number>();
  readonly #departuresUs = new Map<string, number>();
  /** By object key: the request that has been shown waiting for a webhook. */
  readonly #admitted = new Map<string, { readonly exchange: number; readonly patch?: string | undefined }>();
  readonly #trace: TraceWindow;
  readonly #cardOf: (part: string) => string | undefined;
  #cuts = -1;
  #read = 0;

  constructor(trace: TraceWindow, cardOf: (part: string) => string | undefined) {
    this.#trace = trace;
    this.#cardOf = cardOf;
  }

  /** The flights that have happened and have not arrived yet, including those that wait for their turn. */
  at(us: number): readonly Flight[] {
    this.#readUpTo(us);
    const upTo = (atUs: number) => countUpTo(this.#flights, atUs, (flight) => flight.atUs);
    return this.#flights
      .slice(upTo(us - LIVE_MOTION_IN_US), upTo(us))
      .filter(({ startUs }) => us < startUs + FLIGHT_IN_US);
  }

  #readUpTo(us: number): void {
    const { foreground, cuts, frontierUs } = this.#trace;
    if (cuts !== this.#cuts) {
      for (const known of [
        this.#awaited,
        this.#news,
        this.#heard,
        this.#admitted,
        this.#arrivalsUs,
        this.#departuresUs,
      ])
        known.clear();
      [this.#cuts, this.#read, this.#flights.length] = [cuts, 0, 0];
    }
    const end = countUpTo(foreground, Math.min(us, frontierUs - 1), ({ atUs }) => atUs);
    for (; this.#read < end; this.#read += 1) {
      const event = foreground[this.#read] as TraceEvent;
      if (event.kind === 'object') this.#readWrite(event);
      else if (event.kind === 'hop' && event.role === 'event') this.#readWatchEvent(event);
      else if (event.kind === 'note') this.#readWebhookNote(event);
    }
  }

  #readWebhookNote({ id, atUs, code, params }: NoteEvent): void {
    if (code !== WEBHOOK_CALLED && code !== WEBHOOK_RETURNED) return;
    const { uid, exchange, subject: key, kind: objectKind, name } = params as WebhookReturned;
    const from = this.#cardOf(this.#trace.hopById(exchange)?.from ?? '') ?? APISERVER;
    const stored = this.#trace.objectHistory(key).find(({ object }) => object !== null)?.object as
      | KubeObject
      | undefined;
    const app = appOf(
      stored ?? { apiVersion: '', kind: objectKind, metadata: { name, namespace: key.split('/')[1] } },
    );
    const isKnown = this.#admitted.get(key)?.exchange === exchange;
    const patch = isKnown ? this.#admitted.get(key)?.patch : undefined;
    const add = (kind: WebhookLeg['kind'], share: number) =>
      this.#add({
        id: id + share,
        atUs,
        from,
        to: kind,
        key,
        objectKind,
        name,
        app,
        patch,
        cargo: { kind, uid },
      });
    if (!isKnown) add('arrival', 0.5);
    const [change] = patchOf({ result: params as WebhookReturned });
    this.#admitted.set(key, { exchange, patch: patch ?? (change && shortPatchLine(change)) });
    add(code === WEBHOOK_CALLED ? 'review' : 'reply', 0);
  }

  #readWrite(event: ObjectEvent): void {
    const { id, atUs, key } = event;
    const before = this.#trace.objectAt(key, atUs - 1)?.object as KubeObject | undefined;
    const object = (this.#trace.objectAt(key, atUs)?.object as KubeObject | undefined) ?? before;
    if (object === undefined || BOOKKEEPING.has(object.kind)) return;
    const request = programWriteOf(this.#trace, event);
    const from = (request && this.#cardOf(request.part)) ?? this.#writerOf(event, object);
    const cargo =
      from === KUBECTL || !isSystemObject(object) ? cargoOf(event, object, before, from) : undefined;
    if (cargo === undefined) return;
    const about = { key, objectKind: object.kind, name: object.metadata.name ?? '', app: appOf(object) };
    this.#addPrompt(request, { atUs, to: from, ...about });
    const { patch } = this.#admitted.get(key) ?? {};
    const isAdmitted = this.#admitted.delete(key);
    const write = this.#add({ id, atUs, from, to: ETCD, cargo, isAdmitted, patch, ...about });
    if (write) this.#await(write, object);
  }

  #await(write: Flight, object: KubeObject): void {
    const { key, from, cargo } = write;
    const watcher = watcherOf(write, object);
    if (watcher) this.#awaited.set(key, { write, watcher });
    if (isOwnCard(from) || (cargo.kind !== 'record' && cargo.kind !== 'delete')) return;
    this.#news.set(key, write);
    const heard = this.#heard.get(key);
    if (heard && write.atUs - heard.atUs < RECORDED_WITHIN_IN_US)
      this.#readWatchEvent({ ...heard, atUs: write.atUs });
  }

  /** The user's controller is recognized by its request, because it chooses its manager's name. */
  #writerOf(write: ObjectEvent, object: KubeObject): string {
    let event = this.#trace.eventById(write.cause);
    while (event && !(event.kind === 'hop' && event.wire === 'http' && event.role === 'request'))
      event = this.#trace.eventById(event.cause);
    return event?.kind === 'hop' && isOwnCard(this.#cardOf(event.from))
      ? event.from
      : writerOf(write, object);
  }

  /** Which watch event matters to a real program is known only once it writes. */
  #addPrompt(
    request: NoteEvent | undefined,
    flight: Omit<Flight, 'id' | 'startUs' | 'from' | 'cargo'>,
  ): void {
    if (request?.params['prompt'] === flight.key)
      this.#add({ ...flight, id: request.id, from: ETCD, cargo: { kind: 'record' } });
  }

  #readWatchEvent(hop: HopEvent): void {
    const { id, atUs, subject, to } = hop;
    const isOwn = isOwnCard(this.#cardOf(to));
    const news = isOwn ? this.#news.get(subject) : undefined;
    if (news) this.#heard.delete(subject);
    else if (isOwn) this.#heard.set(subject, hop);
    const awaited = news ? { write: news, watcher: to } : this.#awaited.get(subject);
    if (awaited === undefined || awaited.watcher !== this.#cardOf(to)) return;
    (news ? this.#news : this.#awaited).delete(subject);
    const cargo = { kind: awaited.write.cargo.kind === 'delete' ? 'delete' : 'record' } as const;
    this.#add({
      ...awaited.write,
      id,
      atUs,
      from: ETCD,
      to: awaited.watcher,
      cargo,
      isAdmitted: false,
      patch: undefined,
    });
  }

  #add(planned: Omit<Flight, 'startUs'>): Flight | undefined {
    const { atUs, key, from, to } = planned;
    const lane = `${from} ${to}`;
    const startUs = Math.max(
      atUs,
      this.#arrivalsUs.get(key) ?? 0,
      // What a controller writes follows from what it has seen.
      from === CONTROLLERS || isOwnCard(from) ? (this.#arrivalsUs.get(from) ?? 0) : 0,
      (this.#departuresUs.get(lane) ?? -STAGGER_IN_US) + STAGGER_IN_US,
    );
    if (startUs - atUs > WAIT_MAX_IN_US) return undefined;
    const flight = { ...planned, startUs };
    this.#flights.push(flight);
    this.#departuresUs.set(lane, startUs);
    for (const place of [key, to]) this.#arrivalsUs.set(place, startUs + FLIGHT_IN_US);
    return flight;
  }
}
