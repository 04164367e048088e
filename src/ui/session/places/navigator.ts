/** Runs the chart of places for the page's session. Nothing else changes `state.place` of that session. */
import { type Actor, createActor, fromPromise } from 'xstate';
import { isBackgroundAction } from '../../../protocol/external-program.ts';
import { discardedInputBanner } from '../banners.ts';
import { isAction } from '../input.ts';
import { isInLabs, isPlaceReady, type Place, type PlaceOf, showsCluster } from '../place.ts';
import { togglePresenting } from '../presenting.ts';
import type { Session } from '../session.ts';
import type { SessionState } from '../state.ts';
import { failureOf, Loader } from './loader.ts';
import { type ChartPlace, type PlaceEvent, placesChart } from './places.chart.ts';

export type Prepare = (loader: Loader) => Promise<void> | void;

/** What the page does for one kind of place. */
export interface PlaceDefinition<P extends Place = Place> {
  /** The settings that it starts with. */
  readonly settings?: (place: P) => Partial<SessionState>;
  /** Fetches the code of its views. */
  readonly download?: (place: P) => Promise<unknown>;
  /** Gets it ready from its data alone, as after a reload. A request can bring its own instead. */
  readonly prepare?: (loader: Loader, place: P) => Promise<void> | void;
  /** Runs while it is on screen. Returns the function that ends this. */
  readonly activate?: (place: P) => () => void;
}

export type PlaceDefinitions = { readonly [Kind in ChartPlace]?: PlaceDefinition<PlaceOf<Kind>> };

interface Request {
  readonly place: Place;
  readonly prepare: Prepare | undefined;
  readonly settle: (hasArrived: boolean) => void;
}

/** What a place may have opened on its cluster. */
const CLOSED: Partial<SessionState> = {
  canvas: { kind: 'cluster' },
  menu: null,
  preview: null,
  subjects: [],
  selection: null,
  pinned: false,
  faultMenu: null,
};

const requestOf = (event: PlaceEvent): Request | undefined =>
  'request' in event ? (event.request as Request) : undefined;

const hasWaitingAction = ({ waitingInput }: SessionState): boolean =>
  waitingInput.some((input) => isAction(input) && !isBackgroundAction(input));

function hasCopy(place: Place | undefined): boolean {
  if (place?.kind === 'what-if') return place.copy !== undefined;
  return place?.kind === 'counterexample' && place.branch !== undefined;
}

class Navigator {
  definitions: PlaceDefinitions = {};
  /** The place that was on screen before the current one. */
  previous: Place | undefined;
  readonly #session: Session;
  readonly #actor: Actor<typeof placesChart>;
  #request: Request | undefined;
  #deactivate: (() => void) | undefined;

  constructor(session: Session) {
    this.#session = session;
    const chart = placesChart.provide({
      actors: { load: fromPromise(({ signal }) => this.#load(signal)) },
      actions: {
        enter: ({ event }) => this.#enter(requestOf(event)),
        leave: ({ event }) => this.#leave(requestOf(event)?.place),
        showLoading: () => session.set({ placeStatus: { kind: 'loading', stage: 'download', done: 0 } }),
        showFailure: ({ event }) => this.#fail(Reflect.get(event, 'error')),
        activate: () => this.#activate(),
        deactivate: () => this.#stop(),
        endReplay: () => session.state.replay !== null && session.player.reset(),
        endPresent: () => togglePresenting(session),
      },
      guards: {
        hasCopy: ({ event }) => hasCopy(requestOf(event)?.place),
        forbidsPresent: () => isInLabs(session.state) || session.state.place.kind === 'snapshot',
      },
    });
    this.#actor = createActor(chart).start();
    if (session.state.presenting !== null) this.send({ type: 'present' });
    session.store.subscribe((state, before) => this.#follow(state, before));
    session.onRestored(() => this.send({ type: 'restored' }));
  }

  send(event: PlaceEvent<Request>): void {
    this.#actor.send(event);
  }

  open(place: Place, prepare: Prepare | undefined): Promise<boolean> {
    return new Promise((settle) => {
      const event = {
        type: `open.${place.kind as ChartPlace}`,
        request: { place, prepare, settle },
      } as const;
      if (this.#actor.getSnapshot().can(event)) this.send(event);
      else settle(false);
    });
  }

  get #definition(): PlaceDefinition {
    return (this.definitions[this.#request?.place.kind as ChartPlace] ?? {}) as PlaceDefinition;
  }

  #follow(state: SessionState, before: SessionState): void {
    if ((state.replay === null) !== (before.replay === null))
      this.send({ type: state.replay === null ? 'end-replay' : 'replay' });
    if ((state.presenting === null) !== (before.presenting === null))
      this.send({ type: state.presenting === null ? 'end-present' : 'present' });
    if (state.waitingInput !== before.waitingInput && this.#needsCluster(state)) ensureCluster(this.#session);
    // The user has undone the action that stopped the engine, or reset the cluster.
    if (before.engine === 'broken' && state.engine !== 'broken') this.send({ type: 'retry' });
  }

  /** A dropped file or a real kubectl has sent an action while no cluster is on screen. */
  #needsCluster(state: SessionState): boolean {
    const { kind } = state.place;
    const isBusy = kind === 'start' || kind === 'lab' || (kind === 'snapshot' && isPlaceReady(state));
    return !isBusy && hasWaitingAction(state);
  }

  #enter(request: Request | undefined): void {
    if (request === undefined) return;
    this.#request = request;
    const { place } = request;
    const placeStatus = { kind: 'loading', stage: 'download', done: 0 } as const;
    this.#session.set({ ...this.#definition.settings?.(place), place, placeStatus });
  }

  async #load(signal: AbortSignal): Promise<void> {
    const loader = new Loader(this.#session, this.previous, signal);
    const { download, prepare } = this.#definition;
    const { place } = this.#session.state;
    const own = this.#request?.prepare;
    await loader.wait(() => download?.(place));
    await (own === undefined ? prepare?.(loader, place) : own(loader));
  }

  #fail(error: unknown): void {
    this.#session.set({ placeStatus: failureOf(error) });
    this.#request?.settle(false);
  }

  #activate(): void {
    const request = this.#request;
    if (request === undefined) return;
    // If the place has to load again, it continues from where it is.
    this.#request = { ...request, prepare: undefined };
    this.#deactivate = this.#definition.activate?.(this.#session.state.place);
    this.#session.set({ placeStatus: { kind: 'ready' } });
    // A link can open in the middle of a replay.
    if (this.#session.state.replay !== null) this.send({ type: 'replay' });
    request.settle(true);
  }

  #stop(): void {
    this.#deactivate?.();
    this.#deactivate = undefined;
  }

  #leave(next: Place | undefined): void {
    const session = this.#session;
    const { state } = session;
    this.#request?.settle(false);
    if (isPlaceReady(state)) this.previous = state.place;
    const hadCluster = showsCluster(state);
    // Input without a cluster on screen is meant for the Playground, or for where the address leads.
    const handsOn = !hadCluster && (next?.kind === 'playground' || state.place.kind === 'start');
    if (!handsOn && hasWaitingAction(state)) session.say(discardedInputBanner);
    session.leavePlace({ keepsInput: handsOn });
    if (!hadCluster) return;
    session.player.reset();
    session.playhead.finishMotion();
    session.compare(null);
    session.set(CLOSED);
    session.playhead.pause();
  }
}

const navigators = new WeakMap<Session, Navigator>();

function navigatorOf({ page }: Session): Navigator {
  const known = navigators.get(page) ?? new Navigator(page);
  navigators.set(page, known);
  return known;
}

export function definePlaces(session: Session, definitions: PlaceDefinitions): void {
  navigatorOf(session).definitions = definitions;
}

/** Resolves to true when the place is on screen, and to false if it has failed or the user has gone elsewhere. */
export const goTo = (session: Session, place: Place, prepare?: Prepare): Promise<boolean> =>
  navigatorOf(session).open(place, prepare);

/** Where Close and Cancel lead. */
export const previousPlaceOf = (session: Session): Place | undefined => navigatorOf(session).previous;

export function retryPlace(session: Session): void {
  if (session.state.engine === 'broken') session.restartEngine();
  navigatorOf(session).send({ type: 'retry' });
}

/** Changes the data of the current place, such as a lesson's step, if it is of this kind. */
export function updatePlace<Kind extends ChartPlace>(
  { page }: Session,
  kind: Kind,
  change: Partial<PlaceOf<Kind>>,
): void {
  const { place } = page.state;
  const isNew = Object.entries(change).some(([name, value]) => Reflect.get(place, name) !== value);
  if (place.kind === kind && isNew) page.set({ place: { ...place, ...change } });
}

/** Call it before something that needs a cluster on screen. Input waits until the Playground is there. */
export function ensureCluster(session: Session): void {
  if (!showsCluster(session.state)) void goTo(session, { kind: 'playground' });
}
