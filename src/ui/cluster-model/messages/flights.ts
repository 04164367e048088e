/**
 * What moves in Live. A write takes milliseconds, so each step of the user's own objects is shown slowed down, in the
 * order of its causes. Everything passes kube-apiserver, so one motion plays at a time, and siblings share theirs.
 * The plan depends only on the trace. What a chapter has just played is left out of it.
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
  isNodeCard,
  isOwnCard,
  KUBECTL,
  SCHEDULER,
} from '../components/topology.ts';
import { programWriteOf } from '../../trace/program-writes.ts';
import type { Call } from './calls.ts';
import { ClientCalls, type Stream } from './client-calls.ts';

export const FLIGHT_IN_US = 440_000;
const ROUND_TRIP_IN_US = 3 * FLIGHT_IN_US;
const RECORDED_WITHIN_IN_US = 20_000;
/** A sibling that comes this late still joins a motion. */
const JOINS_WITHIN_IN_US = 200_000;
/** A motion that has waited longer plays twice as fast. A Deployment's first Pod just does not. */
const HURRY_AFTER_IN_US = 6.2 * FLIGHT_IN_US;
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

interface Span {
  readonly startUs: number;
  readonly endUs: number;
}

/** A request that writes nothing, and its response. */
export interface RoundTrip extends Span {
  readonly call: Call;
}

export interface Flight extends Span {
  readonly id: number;
  /** When it really happened. */
  readonly atUs: number;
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
/** Stands for all of the user's controllers. */
const OWN = 'own';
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

/** Flights in the same lane can share a motion. All nodes count as one place. */
function laneOf({ id, from, to, cargo, objectKind }: Omit<Flight, keyof Span>): string {
  const places = [from, to].map((card) => (isNodeCard(card) ? 'nodes' : card));
  const subject = 'uid' in cargo ? id : cargo.kind === 'status' ? cargo.word : from !== KUBECTL && objectKind;
  return [...places, cargo.kind, subject].join();
}

export class FlightPlan {
  /** In the order of `atUs`. */
  readonly #flights: Flight[] = [];
  /** By object key: the last write, and the watcher that has not had it yet. */
  readonly #awaited = new Map<string, { readonly write: Flight; readonly watcher: string }>();
  /** By object key: the last write that a controller of the user's may yet get a watch event for. */
  readonly #news = new Map<string, Flight>();
  /** By object key and card: a watch event that came before its write was recorded, from another kube-apiserver. */
  readonly #heard = new Map<string, HopEvent>();
  /** By object key or card: when the last flight arrives. */
  readonly #arrivalsUs = new Map<string, number>();
  /** By lane: the last motion. */
  readonly #motions = new Map<string, Span>();
  readonly #roundTrips: RoundTrip[] = [];
  /** By object key: the request that has been shown waiting for a webhook. */
  readonly #admitted = new Map<string, { readonly exchange: number; readonly patch?: string | undefined }>();
  readonly #trace: TraceWindow;
  readonly #cardOf: (part: string) => string | undefined;
  readonly #playedToUs: () => number;
  #calls: ClientCalls;
  /** When the last motion ends. */
  #freeAtUs = 0;
  #cuts = -1;
  #read = 0;

  constructor(trace: TraceWindow, cardOf: (part: string) => string | undefined, playedToUs = () => 0) {
    this.#trace = trace;
    this.#playedToUs = playedToUs;
    this.#cardOf = cardOf;
    this.#calls = this.#newCalls();
  }

  /** The flights that have happened and have not arrived yet, including those that wait for their turn. */
  at(us: number): readonly Flight[] {
    this.#readUpTo(us);
    const upTo = (atUs: number) => countUpTo(this.#flights, atUs, (flight) => flight.atUs);
    return this.#flights
      .slice(upTo(us - LIVE_MOTION_IN_US), upTo(us))
      .filter(({ atUs, endUs }) => us < endUs && !this.#isPlayed(atUs, us));
  }

  roundTripAt(us: number): RoundTrip | undefined {
    this.#readUpTo(us);
    const last = this.#roundTrips[countUpTo(this.#roundTrips, us, ({ startUs }) => startUs) - 1];
    return last && us < last.endUs && !this.#isPlayed(last.call.request.atUs, us) ? last : undefined;
  }

  streamsAt(us: number): readonly Stream[] {
    this.#readUpTo(us);
    return this.#calls.streamsAt(us);
  }

  /** A playhead that has gone back shows everything again. */
  #isPlayed(atUs: number, us: number): boolean {
    return atUs <= this.#playedToUs() && this.#playedToUs() <= us;
  }

  #newCalls(): ClientCalls {
    return new ClientCalls(this.#trace, (call, atUs) => {
      const startUs = Math.max(atUs, this.#freeAtUs);
      // A loop of queries must not hold up the writes.
      const isQueued = (this.#roundTrips.at(-1)?.startUs ?? 0) > atUs;
      if (isQueued || startUs - atUs > LIVE_MOTION_IN_US - ROUND_TRIP_IN_US) return;
      this.#freeAtUs = startUs + ROUND_TRIP_IN_US;
      this.#roundTrips.push({ call, startUs, endUs: this.#freeAtUs });
    });
  }

  #readUpTo(us: number): void {
    const { events, cuts, frontierUs } = this.#trace;
    if (cuts !== this.#cuts) {
      for (const known of [
        this.#awaited,
        this.#news,
        this.#heard,
        this.#admitted,
        this.#arrivalsUs,
        this.#motions,
      ])
        known.clear();
      [this.#cuts, this.#read, this.#freeAtUs, this.#calls] = [cuts, 0, 0, this.#newCalls()];
      [this.#flights.length, this.#roundTrips.length] = [0, 0];
    }
    const untilUs = Math.min(us, frontierUs - 1);
    const end = countUpTo(events, untilUs, ({ atUs }) => atUs);
    for (; this.#read < end; this.#read += 1) {
      const event = events[this.#read] as TraceEvent;
      // A timeout or a probe can end a request, and what they cause is background.
      this.#calls.read(event);
      if (event.background) continue;
      if (event.kind === 'object') this.#readWrite(event);
      else if (event.kind === 'hop' && event.role === 'event') this.#readWatchEvent(event);
      else if (event.kind === 'note') this.#readWebhookNote(event);
    }
    this.#calls.advanceTo(untilUs);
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
    if (!isOwnCard(from) && (cargo.kind === 'record' || cargo.kind === 'delete')) this.#news.set(key, write);
    for (const card of [OWN, watcher]) {
      const heard = this.#heard.get(`${key} ${card}`);
      if (heard && write.atUs - heard.atUs < RECORDED_WITHIN_IN_US)
        this.#readWatchEvent({ ...heard, atUs: write.atUs });
    }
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
    flight: Omit<Flight, keyof Span | 'id' | 'from' | 'cargo'>,
  ): void {
    if (request?.params['prompt'] === flight.key)
      this.#add({ ...flight, id: request.id, from: ETCD, cargo: { kind: 'record' } });
  }

  #readWatchEvent(hop: HopEvent): void {
    const { id, atUs, subject, to } = hop;
    const card = this.#cardOf(to);
    const hearer = `${subject} ${isOwnCard(card) ? OWN : card}`;
    const news = isOwnCard(card) ? this.#news.get(subject) : undefined;
    const awaited = news ? { write: news, watcher: to } : this.#awaited.get(subject);
    if (awaited === undefined || awaited.watcher !== card) {
      this.#heard.set(hearer, hop);
      return;
    }
    this.#heard.delete(hearer);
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

  #add(planned: Omit<Flight, keyof Span>): Flight | undefined {
    const { atUs, key, from, to } = planned;
    const readyUs = Math.max(
      atUs - JOINS_WITHIN_IN_US,
      this.#arrivalsUs.get(key) ?? 0,
      // What a controller writes follows from what it has seen.
      from === CONTROLLERS || isOwnCard(from) ? (this.#arrivalsUs.get(from) ?? 0) : 0,
    );
    const last = this.#motions.get(laneOf(planned));
    const span = last && last.startUs >= readyUs ? last : this.#nextMotion(atUs);
    if (span === undefined) return undefined;
    const flight = { ...planned, ...span };
    this.#flights.push(flight);
    this.#motions.set(laneOf(planned), span);
    for (const place of [key, to])
      this.#arrivalsUs.set(place, Math.max(span.endUs, this.#arrivalsUs.get(place) ?? 0));
    return flight;
  }

  #nextMotion(atUs: number): Span | undefined {
    const startUs = Math.max(atUs, this.#freeAtUs);
    if (startUs - atUs > WAIT_MAX_IN_US) return undefined;
    this.#freeAtUs = startUs + FLIGHT_IN_US / (startUs - atUs > HURRY_AFTER_IN_US ? 2 : 1);
    return { startUs, endUs: this.#freeAtUs };
  }
}
