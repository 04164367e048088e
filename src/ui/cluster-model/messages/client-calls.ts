/** Picks the terminal's requests that Live shows apart from writes: queries, refusals and streams. */
import type { HopEvent, PhaseEvent, TraceEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { KUBECTL } from '../components/topology.ts';
import { isApiRequest } from '../objects/writes.ts';
import { type Call, CALL_KINDS, type CallKind, callOf } from './calls.ts';
import { endsRequest } from './open-requests.ts';

/** Writes have flights of their own, and a request without a response is drawn as a stuck message. */
const SHAPES: Readonly<Record<CallKind, 'round-trip' | 'stream' | 'none'>> = {
  write: 'none',
  unanswered: 'none',
  rejected: 'round-trip',
  'port-forward': 'stream',
  exec: 'stream',
  log: 'stream',
  proxy: 'round-trip',
  aggregated: 'round-trip',
  'dry-run': 'round-trip',
  unchanged: 'round-trip',
  review: 'round-trip',
  watch: 'stream',
  read: 'round-trip',
  catalog: 'round-trip',
};

/** A program sends its next request sooner than this, and the next program takes longer to start. */
const PAUSE_IN_US = 30_000;
const RESPONSE_WITHIN_IN_US = 1_000_000;
/** A stream that is over in milliseconds is still shown for this long. */
const STREAM_MIN_IN_US = 1_400_000;

export interface Stream {
  readonly call: Call;
  readonly startUs: number;
  /** Infinite while it is open. */
  endUs: number;
}

/** A stream's own failure counts as a refusal. */
const shapeOf = ({ kind, code }: Call) =>
  SHAPES[kind] === 'stream' && code >= 400 ? 'round-trip' : SHAPES[kind];

/** The lowest rank is the point of a program's requests. A refusal is shown even among writes. */
const rankOf = ({ kind }: Call): number => (kind === 'rejected' ? -1 : CALL_KINDS.indexOf(kind));

/** Takes the events in order, so that its result does not depend on how far the engine has run ahead. */
export class ClientCalls {
  readonly #trace: TraceWindow;
  readonly #onRoundTrip: (call: Call, atUs: number) => void;
  readonly #streams: Stream[] = [];
  /** By the subject of their phases: the requests without a response so far. */
  readonly #sent = new Map<string, { readonly request: HopEvent; readonly phases: PhaseEvent[] }>();
  /** By kube-apiserver's hop to the kubelet. */
  readonly #relayed = new Map<number, Call>();
  #open: readonly Stream[] = [];
  /** The point of the running program so far, and when it counts as final. */
  #point: Call | undefined;
  #finalAtUs = 0;

  constructor(trace: TraceWindow, onRoundTrip: (call: Call, atUs: number) => void) {
    this.#trace = trace;
    this.#onRoundTrip = onRoundTrip;
  }

  streamsAt(us: number): readonly Stream[] {
    return this.#streams.filter(
      ({ startUs, endUs }) => startUs <= us && us < Math.max(endUs, startUs + STREAM_MIN_IN_US),
    );
  }

  /** Call it once all events up to `us` have been read. */
  advanceTo(us: number): void {
    const call = this.#point;
    if (call === undefined || us < this.#finalAtUs) return;
    this.#point = undefined;
    if (shapeOf(call) === 'round-trip') this.#onRoundTrip(call, this.#finalAtUs);
  }

  read(event: TraceEvent): void {
    this.advanceTo(event.atUs - 1);
    if (this.#open.length > 0) this.#close(event);
    if (event.kind === 'phase') this.#readPhase(event);
    if (event.kind !== 'hop') return;
    if (event.from === KUBECTL && isApiRequest(event) && !event.background) this.#readRequest(event);
    else if (event.to === KUBECTL) this.#readResponse(event);
    else if (event.wire === 'cri') this.#readRuntimeCall(event);
  }

  #readRequest(request: HopEvent): void {
    this.#sent.set(`req ${request.id}`, { request, phases: [] });
    this.#finalAtUs = request.atUs + RESPONSE_WITHIN_IN_US;
  }

  #readPhase(phase: PhaseEvent): void {
    const sent = this.#sent.get(phase.subject);
    sent?.phases.push(phase);
    if (sent === undefined || phase.to !== 'kubelet') return;
    const call = callOf(this.#trace, sent.request, sent.phases);
    if (!call.onward || SHAPES[call.kind] !== 'stream') return;
    this.#relayed.set(call.onward.id, call);
    this.#point = undefined;
  }

  /** A stream has reached its Pod once the kubelet calls the runtime. */
  #readRuntimeCall({ cause, atUs }: HopEvent): void {
    const call = this.#relayed.get(cause);
    if (this.#relayed.delete(cause) && call) this.#start(call, atUs);
  }

  #readResponse({ exchange, atUs }: HopEvent): void {
    const sent = this.#sent.get(`req ${exchange}`);
    if (sent === undefined) return;
    this.#sent.delete(`req ${exchange}`);
    const call = callOf(this.#trace, sent.request, sent.phases);
    this.#finalAtUs = atUs + PAUSE_IN_US;
    if (this.#point && rankOf(call) >= rankOf(this.#point) && call.kind !== 'watch') return;
    // kubectl delete watches only to wait for its own write.
    if (call.kind === 'watch' && this.#point?.kind === 'write') return;
    if (call.kind === 'watch') this.#start(call, atUs);
    this.#point = call;
  }

  #start(call: Call, startUs: number): void {
    const stream = { call, startUs, endUs: Number.POSITIVE_INFINITY };
    this.#streams.push(stream);
    this.#open = [...this.#open, stream];
  }

  #close(event: TraceEvent): void {
    const ended = this.#open.filter(({ call }) => endsRequest(event, call.request));
    for (const stream of ended) stream.endUs = event.atUs;
    if (ended.length > 0) this.#open = this.#open.filter((stream) => !ended.includes(stream));
  }
}
