import { EMPTY_SUMMARY, extendSummary } from '../../protocol/trace-summary.ts';
import type { ViewState } from '../../protocol/view-state.ts';
import type { ActiveFault } from '../../protocol/fault.ts';
import type { EventId, PartId } from '../../protocol/ids.ts';
import type { HopEvent, LogEvent, NoteEvent, PhaseEvent, TraceEvent } from '../../protocol/trace.ts';
import type {
  UnsampledSpan,
  ViewStateAt,
  FaultsAt,
  ObjectAt,
  TraceUpdate,
  WindowStart,
} from '../../protocol/update.ts';
import { ColourLog } from './colour-log.ts';
import { EventIndex } from './event-index.ts';
import { ViewStateTrack } from './view-state-track.ts';
import { isProgramJoining, MachineHistory } from './machines.ts';
import { DynamicComponents } from './dynamic-components.ts';
import { ObjectVersions } from './object-versions.ts';
import { addTo, cutLists, keptCount, listOf } from './timed-lists.ts';
import { StringPool } from './string-pool.ts';
import { Tempo } from './tempo.ts';
import { countUpTo, firstFrom, insertSorted, lastUpTo } from './sorted-index.ts';
import { TrafficLog } from './traffic/traffic-log.ts';
import type { DiagnosedSnapshot } from '../../diagnosis/rule.ts';

const timeOf = (entry: { readonly atUs: number }) => entry.atUs;
const NO_EVENTS: readonly never[] = [];
/** Two spans of sampled requests that lie nearer to each other are one. */
const SAMPLED_GAP_IN_US = 1_000_000;

/** An API object as it was at an instant. */
export interface ObjectNow {
  readonly key: string;
  /** When this version was stored. */
  readonly atUs: number;
  readonly object: unknown;
}

/**
 * The page's window of the current branch, from `startUs` to `frontierUs`, with the indexes that views need.
 * It is mutable and outside React, because one update may bring a thousand events. Views read it through hooks.
 */
export class TraceWindow {
  /** Grows with every change; a cheap "is it still the same?". */
  version = 0;
  /** Grows when something that was known is dropped: what was derived from it is void. */
  cuts = 0;
  /** Before its start, the lists hold only what a summary keeps (`protocol/trace-summary.ts`). */
  start: WindowStart = EMPTY_SUMMARY;
  frontierUs = 0;
  hash = '';
  branch = '';
  /** Set if the objects are a real cluster's. Such a trace has one instant and no events. */
  imported: DiagnosedSnapshot | undefined;
  /** Shared by a session's traces, and never cut. */
  colourLog = new ColourLog();

  /** All events by time. */
  readonly events: TraceEvent[] = [];
  readonly hops: HopEvent[] = [];
  readonly notes: NoteEvent[] = [];
  /** Parts that come and go while the world runs. */
  readonly dynamicComponents = new DynamicComponents();
  readonly machines = new MachineHistory();
  /** What goes over the cluster's network. */
  readonly traffic = new TrafficLog();
  /** Spans of time of which only a sample of the requests is here, by time. */
  readonly #sampled: { readonly fromUs: number; toUs: number }[] = [];
  /** One such span in full: whoever asks what happened there, or for one of its messages, is answered out of both. */
  #closeUp: { readonly fromUs: number; readonly toUs: number; readonly trace: TraceWindow } | null = null;
  /** Events that are not background, by time. */
  readonly foreground: TraceEvent[] = [];
  /** Latest instant at which a known foreground event still lasts. */
  foregroundEndUs = 0;
  /** Requests in the foreground, for openRequests. */
  readonly #requests: HopEvent[] = [];
  /** Earliest instant from which the trace was dropped since `takeCut`, or -1. */
  cutAtUs = -1;
  readonly #byId = new EventIndex();
  readonly #exchanges = new Map<EventId, HopEvent[]>();
  readonly #phases = new Map<PartId, PhaseEvent[]>();
  readonly #logs = new Map<string, LogEvent[]>();
  readonly #viewStates = new Map<PartId, ViewStateTrack>();
  /** The keys of `#viewStates`, once `parts` has sorted them. */
  #parts: readonly PartId[] | undefined;
  readonly #objects = new ObjectVersions();
  readonly #faults: FaultsAt[] = [];
  /** dueMaxUs[i] = latest arrival among hops[0..i]: lets hopsInFlight stop looking back early. */
  #dueMaxUs: number[] = [];
  readonly #tempo = new Tempo();
  #texts = new StringPool();
  readonly #listeners = new Set<() => void>();

  /** Calls `listen` after every change; returns the way out. */
  subscribe(listen: () => void): () => void {
    this.#listeners.add(listen);
    return () => this.#listeners.delete(listen);
  }

  importObjects(snapshot: DiagnosedSnapshot): void {
    this.imported = snapshot;
    this.#objects.replace(snapshot.objects.all.map(({ key, object }) => ({ key, object, atUs: 0 })));
  }

  apply(update: TraceUpdate): void {
    if (update.branch !== this.branch) this.clear();
    this.branch = update.branch;
    if (update.window !== undefined) this.#restart(update.window);
    else if (update.rewindToUs >= 0) this.#dropFrom(update.rewindToUs, update.keptEvents);
    for (const event of update.events) this.#add(this.#texts.in(event));
    for (const { part, piece } of update.viewStatePieces ?? []) this.#trackOf(part).addPiece(piece);
    for (const { atUs, part, json } of update.viewStates) this.#trackOf(part).add(atUs, json);
    for (const version of update.objects) this.#objects.add(version);
    for (const faults of update.faults) insertSorted(this.#faults, faults, timeOf);
    if (update.sampled !== undefined) this.#addSampled(update.sampled);
    if (update.dropBeforeUs !== undefined) this.#summarizeBefore(update.dropBeforeUs);
    this.frontierUs = update.frontierUs;
    this.hash = update.hash;
    this.#changed();
  }

  get startUs(): number {
    return this.start.startUs;
  }

  #restart(start: WindowStart): void {
    this.#dropFrom(0);
    this.#texts = new StringPool();
    this.start = start;
  }

  /** Reduces everything before `us` to a summary, and rebuilds the indexes. */
  #summarizeBefore(us: number): void {
    const { events, objectWrites } = this;
    const [eventCount, writeCount] = [keptCount(events, us), keptCount(objectWrites, us)];
    const old = {
      events: events.slice(0, eventCount),
      objects: objectWrites.slice(0, writeCount),
      faults: [],
    };
    const summary = extendSummary({ ...EMPTY_SUMMARY, ...this.start }, old, us);
    const keptEvents = [...summary.events, ...events.slice(eventCount)];
    this.#objects.replace([...summary.objects, ...objectWrites.slice(writeCount)]);
    for (const [part, track] of this.#viewStates) {
      const lifetime = this.dynamicComponents.at(part, Number.POSITIVE_INFINITY);
      if ((lifetime?.leftAtUs ?? us) < us) this.#viewStates.delete(part);
      else track.dropBefore(us);
    }
    this.#parts = undefined;
    while ((this.#sampled[0]?.toUs ?? us) < us) this.#sampled.shift();
    this.cuts += 1;
    this.cutAtUs = 0;
    this.#dropEvents(0);
    for (const event of keptEvents) this.#add(event);
    this.#texts = new StringPool();
    this.start = { startUs: us, lastEvent: summary.lastEvent, fingerprint: summary.fingerprint };
  }

  #trackOf(part: PartId): ViewStateTrack {
    let track = this.#viewStates.get(part);
    if (track === undefined) {
      this.#viewStates.set(part, (track = new ViewStateTrack()));
      this.#parts = this.#parts?.toSpliced(firstFrom(this.#parts, part, String), 0, part);
    }
    return track;
  }

  #addSampled({ fromUs, toUs }: NonNullable<TraceUpdate['sampled']>): void {
    const last = this.#sampled.at(-1);
    if (last !== undefined && fromUs - last.toUs < SAMPLED_GAP_IN_US) last.toUs = Math.max(last.toUs, toUs);
    else this.#sampled.push({ fromUs, toUs });
  }

  /** True where more requests went by than are told here. */
  isSampledAt(t: number): boolean {
    return this.#sampled.some(({ fromUs, toUs }) => fromUs <= t && t <= toUs);
  }

  /** Takes the place of the close-up before; null: nobody looks closely any more. */
  lookClosely(closeUp: UnsampledSpan | null): void {
    if (closeUp === null && this.#closeUp === null) return;
    if (closeUp === null) this.#closeUp = null;
    else {
      const { branch, fromUs, toUs, events, viewStates } = closeUp;
      const trace = new TraceWindow();
      const rest = { objects: [], faults: [], frontierUs: toUs, hash: '' };
      trace.apply({ kind: 'trace', branch, rewindToUs: -1, keptEvents: 0, events, viewStates, ...rest });
      this.#closeUp = { fromUs, toUs, trace };
    }
    this.traffic.closeUp = this.#closeUp && { ...this.#closeUp, log: this.#closeUp.trace.traffic };
    this.#changed();
  }

  /** The span that is here in full. */
  get closeSpan(): { readonly fromUs: number; readonly toUs: number } | null {
    return this.#closeUp;
  }

  /** Messages on their way within that span, beside those in `hops`. */
  get closeHops(): readonly HopEvent[] {
    return this.#closeUp?.trace.hops ?? NO_EVENTS;
  }

  #closeAt(t: number): TraceWindow | undefined {
    const closeUp = this.#closeUp;
    return closeUp !== null && closeUp.fromUs <= t && t <= closeUp.toUs ? closeUp.trace : undefined;
  }

  clear(): void {
    this.#restart(EMPTY_SUMMARY);
    this.frontierUs = 0;
    this.branch = '';
    this.#changed();
  }

  /** How new a message is: 1 for the first of its sort after an action, less for those that were just seen. 1 for all other events. */
  shareOf(id: EventId): number {
    return this.#byId.shareOf(id);
  }

  eventById(id: EventId): TraceEvent | undefined {
    return this.#byId.get(id) ?? this.#closeUp?.trace.eventById(id);
  }

  hopById(id: EventId): HopEvent | undefined {
    const event = this.eventById(id);
    return event?.kind === 'hop' ? event : undefined;
  }

  /** Messages on the way at `t`: sent at or before, not yet arrived. Oldest first. */
  hopsInFlight(t: number): readonly HopEvent[] {
    const found: HopEvent[] = [];
    for (let i = countUpTo(this.hops, t, timeOf) - 1; i >= 0; i -= 1) {
      if ((this.#dueMaxUs[i] as number) <= t) break;
      const hop = this.hops[i] as HopEvent;
      if (hop.dueAtUs > t) found.push(hop);
    }
    found.reverse();
    return inOrder(found, this.#closeAt(t)?.hopsInFlight(t));
  }

  /** Requests that wait for their answer at `t` (arrived or not, answer not yet sent), oldest first. Watches are among them. */
  openRequests(t: number, foregroundOnly = true): readonly HopEvent[] {
    const open: HopEvent[] = [];
    for (const request of foregroundOnly ? this.#requests : this.hops) {
      if (request.atUs > t) break;
      if (request.role !== 'request') continue;
      const answer = this.answerOf(request.exchange);
      if (answer === undefined || answer.atUs > t) open.push(request);
    }
    return open;
  }

  /** The hop that ended an exchange, if it is known. */
  answerOf(exchange: EventId): HopEvent | undefined {
    return this.byExchange(exchange).find((hop) => hop.role === 'answer');
  }

  /** All hops of an exchange, the request first. */
  byExchange(exchange: EventId): readonly HopEvent[] {
    return this.#exchanges.get(exchange) ?? this.#closeUp?.trace.byExchange(exchange) ?? NO_EVENTS;
  }

  /** From the event back to its root: the event itself first, the human action, timer, fault or boot last. */
  causesOf(id: EventId): readonly TraceEvent[] {
    const chain: TraceEvent[] = [];
    for (let event = this.eventById(id); event !== undefined; event = this.eventById(event.cause)) {
      chain.push(event);
      if (event.cause === 0 || event.cause >= event.id) break;
    }
    return chain;
  }

  /** What an event caused directly, by time. */
  effectsOf(id: EventId): readonly TraceEvent[] {
    return inOrder(this.#byId.effectsOf(id), this.#closeUp?.trace.effectsOf(id));
  }

  /** All parts that something was told of, by name. */
  parts(): readonly PartId[] {
    return (this.#parts ??= [...this.#viewStates.keys()].sort());
  }

  phasesOf(part: PartId): readonly PhaseEvent[] {
    return this.#phases.get(part) ?? NO_EVENTS;
  }

  viewStateAt(part: PartId, t: number): ViewState | undefined {
    return this.#closeAt(t)?.viewStateAt(part, t) ?? this.#viewStates.get(part)?.at(t);
  }

  /** The first face of a part that is so while the one before it was not. */
  firstTurnOf(part: PartId, isSo: (viewState: ViewState) => boolean): ViewStateAt | undefined {
    return this.#viewStates.get(part)?.firstTurn(isSo);
  }

  /** A part's view states from an instant on, oldest first. */
  viewStatesFrom(part: PartId, t: number): Iterable<ViewStateAt> {
    return this.#viewStates.get(part)?.from(t) ?? NO_EVENTS;
  }

  /** The stored object at `t`; undefined if it did not exist (never, not yet, or no longer). */
  objectAt(key: string, t: number): ObjectNow | undefined {
    return this.#objects.at(key, t);
  }

  /** All versions of an object, with null for its deletion: for "deleted at …". */
  objectHistory(key: string): readonly ObjectAt[] {
    return this.#objects.historyOf(key);
  }

  /** Objects that exist at `t` whose key begins with `prefix` (`pods/`, `nodes/`), by key. */
  objectsAt(t: number, prefix = ''): readonly ObjectNow[] {
    return this.#objects.listAt(t, prefix);
  }

  /** Every write and deletion of an object, oldest first. */
  get objectWrites(): readonly ObjectAt[] {
    return this.#objects.all;
  }

  /** How many object writes happened up to `t`: equal numbers of one version mean equal objects. */
  objectEpoch(t: number): number {
    return countUpTo(this.#objects.all, t, timeOf);
  }

  /** Whether a write between two epochs, in either order, has a key that passes `test`. */
  hasWriteBetween(epoch: number, otherEpoch: number, test: (key: string) => boolean): boolean {
    for (let i = Math.min(epoch, otherEpoch); i < Math.max(epoch, otherEpoch); i += 1)
      if (test(this.#objects.all[i]?.key ?? '')) return true;
    return false;
  }

  /** Lines that a source (terminal session, container) has printed up to `t`. */
  logsOf(source: string, t: number): readonly LogEvent[] {
    const lines = this.#logs.get(source);
    const printed = lines === undefined ? NO_EVENTS : lines.slice(0, countUpTo(lines, t, timeOf));
    return inOrder(printed, this.#closeAt(t)?.logsOf(source, t));
  }

  logCount(source: string, t: number): number {
    const closely = this.#closeAt(t)?.logCount(source, t) ?? 0;
    return countUpTo(this.#logs.get(source) ?? NO_EVENTS, t, timeOf) + closely;
  }

  logSources(): readonly string[] {
    return [...this.#logs.keys()].sort();
  }

  faultsAt(t: number): readonly ActiveFault[] {
    return lastUpTo(this.#faults, t, timeOf)?.faults ?? NO_EVENTS;
  }

  /** What was broken from when on, by time; a new entry whenever something breaks or is healed. */
  get faultHistory(): readonly FaultsAt[] {
    return this.#faults;
  }

  /** Events with from < time ≤ to. */
  eventsBetween(fromUs: number, toUs: number): readonly TraceEvent[] {
    return this.events.slice(countUpTo(this.events, fromUs, timeOf), countUpTo(this.events, toUs, timeOf));
  }

  /** How many events lie at or before `t`. */
  eventCount(t: number): number {
    return countUpTo(this.events, t, timeOf);
  }

  /** Answers `cutAtUs` and sets it back. */
  takeCut(): number {
    const cutAtUs = this.cutAtUs;
    this.cutAtUs = -1;
    return cutAtUs;
  }

  #add(event: TraceEvent): void {
    if (this.#byId.get(event.id) !== undefined) return;
    this.#byId.add(event, event.background ? 1 : this.#tempo.shareOf(event));
    insertSorted(this.events, event, timeOf);
    if (!event.background) {
      insertSorted(this.foreground, event, timeOf);
      this.foregroundEndUs = Math.max(this.foregroundEndUs, endOf(event));
    }
    if (event.kind === 'hop') this.#addHop(event);
    else if (event.kind === 'phase') insertSorted(listOf(this.#phases, event.part), event, timeOf);
    else if (event.kind === 'log') insertSorted(listOf(this.#logs, event.source), event, timeOf);
    else if (event.kind === 'note') {
      insertSorted(this.notes, event, timeOf);
      if (!isProgramJoining(event)) this.dynamicComponents.add(event);
      this.machines.add(event);
      this.traffic.addNote(event);
    }
  }

  #addHop(hop: HopEvent): void {
    if (!hop.background && hop.role === 'request') insertSorted(this.#requests, hop, timeOf);
    this.traffic.addHop(hop, this.hopById(hop.exchange));
    const place = insertSorted(this.hops, hop, timeOf);
    this.#dueMaxUs.length = Math.min(this.#dueMaxUs.length, place);
    for (let i = this.#dueMaxUs.length; i < this.hops.length; i += 1) {
      this.#dueMaxUs.push(Math.max(this.#dueMaxUs[i - 1] ?? 0, (this.hops[i] as HopEvent).dueAtUs));
    }
    if (hop.exchange > 0) addTo(this.#exchanges, hop.exchange, hop);
  }

  /**
   * Forgets everything at or after `us`. The engine may have kept what happened at `us` itself and not tell it again: events older than
   * the first that it tells (`firstId`) stay then, and so do faces and objects of that instant (a newer one of the same time wins).
   */
  #dropFrom(us: number, keptEvents = 0): void {
    this.cuts += 1;
    this.cutAtUs = this.cutAtUs < 0 ? us : Math.min(this.cutAtUs, us);
    const stays = this.events
      .slice(keptCount(this.events, us))
      .filter((event) => event.atUs === us && event.id <= keptEvents);
    this.#dropEvents(us);
    this.#dropSampled(us);
    const behind = us === 0 ? us : us + 1;
    for (const [part, track] of this.#viewStates) {
      track.cut(behind);
      if (track.isEmpty) this.#viewStates.delete(part);
    }
    this.#parts = undefined;
    this.#objects.cut(behind);
    this.#faults.length = keptCount(this.#faults, behind);
    for (const event of stays) this.#add(event);
  }

  #dropSampled(us: number): void {
    while ((this.#sampled.at(-1)?.fromUs ?? -1) >= us) this.#sampled.pop();
    const last = this.#sampled.at(-1);
    if (last !== undefined) last.toUs = Math.min(last.toUs, us);
    if ((this.#closeUp?.toUs ?? -1) < us) return;
    this.#closeUp = null;
    this.traffic.closeUp = null;
  }

  #dropEvents(us: number): void {
    this.events.length = keptCount(this.events, us);
    this.#byId.truncate(this.events.length);
    this.#tempo.cut(us);
    this.dynamicComponents.cut(us);
    this.machines.cut(us);
    this.traffic.cut(us);
    this.hops.length = keptCount(this.hops, us);
    this.#dueMaxUs.length = this.hops.length;
    this.notes.length = keptCount(this.notes, us);
    this.foreground.length = keptCount(this.foreground, us);
    this.foregroundEndUs = this.foreground.reduce((end, event) => Math.max(end, endOf(event)), 0);
    this.#requests.length = keptCount(this.#requests, us);
    cutLists(this.#exchanges, us);
    cutLists(this.#phases, us);
    cutLists(this.#logs, us);
  }

  #changed(): void {
    this.version += 1;
    for (const listen of this.#listeners) listen();
  }
}

/** When an event is over: a message has arrived, work of known length is done. */
function endOf(event: TraceEvent): number {
  if (event.kind === 'hop') return event.dueAtUs;
  return event.kind === 'phase' ? (event.untilUs ?? event.atUs) : event.atUs;
}

/** What is told of unasked and what is seen closely, as it happened; the first list itself when there is nothing to add. */
function inOrder<T extends TraceEvent>(told: readonly T[], closely: readonly T[] | undefined): readonly T[] {
  if (closely === undefined || closely.length === 0) return told;
  return [...told, ...closely].sort((one, two) => one.id - two.id);
}
