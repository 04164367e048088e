/**
 * Runs requests from real clients as session actions, and responds when the playhead reaches the response.
 */
import type { Action, JournalEntry } from '../../../protocol/action.ts';
import { isBackgroundAction } from '../../../protocol/external-program.ts';
import type { NoteEvent } from '../../../protocol/trace.ts';
import {
  endsExchange,
  type ExternalMessage,
  type TabToServerMessage,
} from '../../../protocol/external-client.ts';
import type { BranchInfo, ExternalResponse } from '../../../protocol/update.ts';
import type { Session } from '../session.ts';
import { CacheOrigins } from './cache-origins.ts';
import { type ExternalCall, clientOf, newExternalCall } from './external-call.ts';
import { nameOnBranch, programNameOf } from './program-name.ts';
import { ResponseIndex } from './response-index.ts';

const SECOND_IN_US = 1_000_000;
const WATCH_OPENS = {
  kind: 'response',
  code: 200,
  contentType: 'application/json',
  warnings: [],
  body: null,
};

type OutsideAction = Extract<Action, { readonly kind: 'http' | 'http-cancel' }>;

export interface ExternalCallsOptions {
  readonly session: Session;
  readonly say: (word: TabToServerMessage) => void;
  /** Nobody sees the page: it gets no frames, and nothing on it plays. */
  readonly isHidden: () => boolean;
  /** What a client was told; `gone`: the world that it asked is not shown any more. */
  readonly told: (call: ExternalCall, message: ExternalMessage | 'gone') => void;
  /** The first held call whose answer has not begun, while time stands still; null if none waits for that. */
  readonly waits: (call: ExternalCall | null) => void;
}

/**
 * Requests of real clients as acts of the session. Each is done at the playhead, and its answer goes out when the playhead passes the note that tells of it: who steps
 * through a request holds the client. What the client has heard must be true of what is shown: when that is undone or left, the call ends.
 */
export class ExternalCalls {
  private readonly options: ExternalCallsOptions;
  private readonly handedOut: ResponseIndex;
  private calls: readonly ExternalCall[] = [];
  /** Clients that lost a call because the page went back. They ask again by themselves, and nobody wants another future made of that. */
  private readonly leftBehind = new Set<string>();
  /** What they and all programs ask while the past is shown. */
  private postponed: readonly (() => Promise<void>)[] = [];
  private readonly origins = new CacheOrigins();
  private lastId = 0;
  private branches: readonly BranchInfo[] = [];
  private branch = '';
  /** One request after the other: an act drops whatever lies behind it, also what was just asked. */
  private turn: Promise<void> = Promise.resolve();
  /** An act that the engine has not taken yet. Whatever lies behind its instant will be dropped: nobody is told of it any more. */
  private acting: {
    readonly action: OutsideAction;
    readonly atUs: number;
    readonly taken: () => void;
  } | null = null;
  private isAsking = false;
  private hasPlayed = false;

  constructor(options: ExternalCallsOptions) {
    this.options = options;
    const { session } = options;
    this.handedOut = new ResponseIndex(session.trace);
    session.playhead.subscribe(() => this.look());
    session.store.subscribe(({ branches, branch, engine }) => {
      if (engine === 'broken') this.endAll();
      else if (branches !== this.branches || branch !== this.branch) this.readJournal(branches, branch);
    });
  }

  take(number: number, request: ExternalCall['request']): ExternalCall {
    const call = newExternalCall(number, request, programNameOf(request));
    this.calls = [...this.calls, call];
    // Not at once: the caller lists the call before it can be reported as gone.
    if (this.options.session.state.engine === 'broken') queueMicrotask(() => this.leave(call));
    else if (call.isHeld && this.isBack() && this.leftBehind.has(clientOf(call)))
      this.postponed = [...this.postponed, () => this.put(call)];
    else this.turn = this.turn.then(() => this.put(call));
    return call;
  }

  /** The client has closed its connection. The world hears of it, unless the page shows an earlier instant: going on there would be another future. */
  hangUp(number: number): void {
    const call = this.calls.find((one) => one.call === number);
    if (call === undefined) return;
    call.hasHungUp = true;
    if (call.id !== 0 && call.atUs < 0) return;
    this.drop(call);
    if (call.id !== 0) this.turn = this.turn.then(() => this.cancel(call));
  }

  private cancel(call: ExternalCall): Promise<void> {
    const action = { kind: 'http-cancel', request: call.id, ...programOf(call) } as const;
    return this.options.session.whenCurrent(action, async () => {
      if (this.holds(call, () => this.cancel(call))) return;
      if (!this.isBack()) await this.act(action);
    });
  }

  /** The server is gone, and all clients with it. */
  endAll(): void {
    const { calls } = this;
    this.calls = [];
    this.acting?.taken();
    for (const call of calls) this.options.told(call, 'gone');
    this.options.waits(null);
  }

  /** Another session takes over: clients lose their connections. */
  leaveAll(): void {
    for (const call of this.calls) this.leave(call);
    this.postponed = [];
    this.acting?.taken();
  }

  /** A second has passed on the clocks of those who wait. */
  tick(): void {
    const { playhead } = this.options.session;
    if (this.options.isHidden() && playhead.playing) playhead.seek(playhead.us + SECOND_IN_US);
  }

  /** The page shows an instant before the latest that was seen. */
  private isBack(): boolean {
    const { playhead } = this.options.session;
    return playhead.isInPast || Math.floor(playhead.destinationUs) < (this.journal().at(-1)?.atUs ?? 0);
  }

  /** Programs send requests by themselves, and a request in the past would start a branch that nobody asked for. */
  private holds({ program }: ExternalCall, retry: () => Promise<void>): boolean {
    const isHeld = program !== undefined && (this.isBack() || this.options.session.playhead.isReplaying);
    if (isHeld) this.postponed = [...this.postponed, retry];
    return isHeld;
  }

  private journal(): readonly JournalEntry[] {
    const { branches, branch } = this.options.session.state;
    return branches.find(({ id }) => id === branch)?.journal ?? [];
  }

  private nextId(): number {
    const known = this.options.session.state.branches.flatMap(({ journal }) =>
      journal.map(({ action }) => (action.kind === 'http' ? action.request.id : 0)),
    );
    this.lastId = known.reduce((a, b) => Math.max(a, b), this.lastId) + 1;
    return this.lastId;
  }

  private async put(call: ExternalCall): Promise<void> {
    const isWanted = () => !call.hasHungUp && this.calls.includes(call);
    const actionOf = () =>
      ({ kind: 'http', request: { id: call.id, ...call.request }, ...programOf(call) }) as const;
    let isHeld = false;
    if (isWanted())
      await this.options.session.whenCurrent(actionOf(), async () => {
        isHeld = isWanted() && this.holds(call, () => this.put(call));
        if (isHeld || !isWanted()) return;
        call.program &&= nameOnBranch(call.program, this.journal());
        if (this.origins.isStale(call, this.journal(), this.options.session.playhead.us))
          return this.expire(call);
        // Only now: during a replay, the ids in the journal are not known yet.
        call.id = this.nextId();
        await this.act(actionOf());
      });
    if (isHeld) return this.look();
    if (call.id !== 0) return call.hasHungUp ? this.hangUp(call.call) : undefined;
    // Still wanted means that the user has discarded it.
    if (isWanted()) this.leave(call);
    else this.drop(call);
  }

  /** The server ends an open watch that is gone with 410, as kube-apiserver ends one that is too old. */
  private expire(call: ExternalCall): void {
    this.options.say({ call: call.call, message: WATCH_OPENS });
    this.leave(call);
  }

  /** A request starts playback only on a page that has never played, and so was never paused. */
  private async act(action: OutsideAction): Promise<void> {
    const { playhead, state } = this.options.session;
    const mayPlay = playhead.isLive || !state.reducedMotion;
    if (!this.hasPlayed && mayPlay && (playhead.isLive || !isBackgroundAction(action))) playhead.play();
    const isTaken = new Promise<void>((taken) => {
      this.acting = { action, atUs: Math.floor(playhead.us), taken };
    });
    await this.options.session.act(action);
    await isTaken;
    this.acting = null;
    this.look();
  }

  /** Finds the calls in the journal of the branch that is shown; what was there and is not any more was undone, or left. */
  private readJournal(branches: readonly BranchInfo[], branch: string): void {
    this.branches = branches;
    this.branch = branch;
    if (this.calls.length === 0 && this.acting === null) return;
    const made = new Map<number, number>();
    for (const { atUs, action } of branches.find(({ id }) => id === branch)?.journal ?? []) {
      if (action.kind === 'http') made.set(action.request.id, atUs);
      if (this.acting !== null && isSame(action, this.acting.action)) this.acting.taken();
    }
    for (const call of this.calls) {
      const atUs = made.get(call.id);
      if (atUs === undefined && call.atUs >= 0) this.leave(call);
      else if (atUs !== undefined && call.atUs < 0) call.atUs = atUs;
    }
  }

  private look(): void {
    const { session, waits } = this.options;
    const { playhead } = session;
    this.hasPlayed ||= playhead.playing;
    const isUp = session.state.engine === 'ready' || session.state.engine === 'busy';
    if (isUp) this.catchUp();
    if (this.calls.length === 0 || !isUp) return;
    const made = this.calls.filter((call) => call.atUs >= 0);
    this.handedOut.read(Math.min(...made.map((call) => call.atUs)));
    for (const call of made) {
      // A program is only held by a look at the past. It loses a call when the history changes.
      const isBefore = call.program === undefined && playhead.us < call.atUs;
      if ((isBefore && call.wasSeen) || this.isUntrue(call)) this.leave(call);
      call.wasSeen ||= !isBefore;
    }
    this.hurry();
    this.handOut();
    const waiting =
      playhead.playing || playhead.isReplaying
        ? undefined
        : this.calls.find((call) => call.isHeld && call.givenEvent === 0 && !call.hasHungUp);
    waits(waiting ?? null);
  }

  private catchUp(): void {
    if (this.leftBehind.size === 0 && this.postponed.length === 0) return;
    if (this.isBack() || this.options.session.playhead.isReplaying) return;
    this.leftBehind.clear();
    for (const retry of this.postponed) this.turn = this.turn.then(retry);
    this.postponed = [];
  }

  /** The last that the client has heard did not happen here. */
  private isUntrue(call: ExternalCall): boolean {
    const { startUs, frontierUs } = this.options.session.trace;
    if (call.givenEvent === 0 || call.givenAtUs < startUs) return false;
    const last = this.handedOut.of(call.id).findLast(({ id }) => id === call.givenEvent);
    return last === undefined ? frontierUs > call.givenAtUs : last.atUs !== call.givenAtUs;
  }

  /** Nobody sees the messages on their way: whoever waits for an answer gets it as soon as there is one. */
  private hurry(): void {
    const { session, isHidden } = this.options;
    const { playhead } = session;
    if (!playhead.playing || !isHidden()) return;
    for (const call of this.calls) {
      const first = call.givenEvent === 0 ? this.handedOut.of(call.id)[0] : undefined;
      if (first !== undefined && first.atUs > playhead.us) return playhead.seek(first.atUs);
    }
  }

  private due(): readonly NoteEvent[] {
    const us = Math.min(this.options.session.playhead.us, this.acting?.atUs ?? Number.POSITIVE_INFINITY);
    return this.calls.flatMap((call) =>
      this.handedOut
        .of(call.id)
        .filter((note) => note.id > call.givenEvent && (!call.isHeld || note.atUs <= us)),
    );
  }

  /** Asks the engine for what is due; whatever comes due meanwhile is asked for next. */
  private handOut(): void {
    if (this.isAsking) return;
    const due = this.due();
    if (due.length === 0) return;
    this.isAsking = true;
    const asked = new Map(due.map((note) => [note.id, note]));
    this.options.session.ask({ kind: 'outside', events: [...asked.keys()] }, (update) => {
      // An engine that was replaced does not answer any more.
      if (update.kind !== 'outside' && update.kind !== 'started') return false;
      this.isAsking = false;
      if (update.kind === 'started') return true;
      // An act may have come between: then another message can stand at that number.
      const meant = update.answers.filter(
        ({ event, request }) => Number(asked.get(event)?.params['request']) === request,
      );
      for (const answer of meant) this.give(answer, asked.get(answer.event)?.atUs ?? 0);
      if (meant.length > 0) this.handOut();
      return true;
    });
  }

  private give({ event, request, message }: ExternalResponse, atUs: number): void {
    const call = this.calls.find((one) => one.id === request);
    if (call === undefined) return;
    call.givenEvent = event;
    call.givenAtUs = atUs;
    if (bringsObjects(message)) this.origins.record(call, this.journal(), atUs);
    if (endsExchange(message)) this.drop(call);
    this.options.say({ call: call.call, message });
    this.options.told(call, message);
  }

  private leave(call: ExternalCall): void {
    this.drop(call);
    this.leftBehind.add(clientOf(call));
    this.options.say({ call: call.call, gone: true });
    this.options.told(call, 'gone');
  }

  private drop(call: ExternalCall): void {
    this.calls = this.calls.filter((one) => one !== call);
    if (this.calls.length === 0) this.options.waits(null);
  }
}

const programOf = ({ program }: ExternalCall) => (program === undefined ? {} : { program });

const bringsObjects = (message: ExternalMessage): boolean =>
  message?.kind === 'stream' || (message?.code === 200 && message.body !== null);

function isSame(a: Action, b: OutsideAction): boolean {
  if (a.kind === 'http') return b.kind === 'http' && a.request.id === b.request.id;
  return a.kind === 'http-cancel' && b.kind === 'http-cancel' && a.request === b.request;
}
