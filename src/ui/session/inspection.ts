/** The selection, and the event details and fault impact that are fetched from the engine on demand. */
import type { EventId } from '../../protocol/ids.ts';
import type { UpdateOf } from './engine-port.ts';
import { firstPause } from '../playback/pause-conditions.ts';
import { showBanner } from './banners.ts';
import type { Core } from './session-core.ts';
import type { Selection, SessionState } from './state.ts';

type Deps = Core<'store' | 'engine' | 'trace' | 'playhead'>;

/** The id of the selected hop or event, or null if something else is selected. */
export const selectedEventId = (selection: Selection | null): EventId | null =>
  selection?.kind === 'hop' || selection?.kind === 'event' ? Number(selection.id) : null;

/** The selection for an object key. */
export const objectSelection = (key: string): Selection => ({
  kind: key.startsWith('pods/') ? 'pod' : 'object',
  id: key,
});

/** A part or a link between two. It has details, and no evidence. */
export const isComponent = (selection: Selection | null): boolean =>
  selection?.kind === 'part' || selection?.kind === 'edge';

export class Inspection {
  readonly #deps: Deps;
  #faultImpactAtUs = 0;
  #faultImpactId = 0;

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  /** Selecting a message pauses playback, so that the message stays on screen. */
  select(selection: Selection | null): void {
    const { store, playhead } = this.#deps;
    if (selection?.kind === 'hop') playhead.pause();
    store.setState({
      selection,
      ...(selection === null
        ? { pinned: false, inspectorTab: null, followedChain: null, isTerminalAside: false }
        : {}),
    });
    const event = selectedEventId(selection);
    if (event !== null) this.inspect(event);
  }

  /** Selects the first event in the span that meets a pause condition, and returns its time. */
  selectPauseEvent(fromUs: number, toUs: number): number | null {
    const { store, trace } = this.#deps;
    const found = firstPause(trace, store.getState().pauseWhen, fromUs, toUs);
    if (found === null) return null;
    const { event, when } = found;
    this.select({ kind: event.kind === 'hop' ? 'hop' : 'event', id: String(event.id) });
    showBanner(store, { id: 'pause', tone: 'note', text: { code: `transport.paused.${when}` } });
    return event.atUs;
  }

  inspect(event: EventId): void {
    const { store, engine } = this.#deps;
    const { details } = store.getState();
    if (details[event] !== undefined || !Number.isFinite(event)) return;
    store.setState({ details: { ...details, [event]: null } });
    engine.send({ kind: 'inspect', event });
  }

  onDetail({ detail }: UpdateOf<'detail'>): void {
    const { store } = this.#deps;
    if (detail !== null) store.setState({ details: { ...store.getState().details, [detail.event]: detail } });
  }

  /** After a rewind, later event ids are reused for other events. */
  dropDetailsFrom(us: number): void {
    const { store, trace } = this.#deps;
    const details: Record<EventId, SessionState['details'][EventId]> = {};
    for (const [id, detail] of Object.entries(store.getState().details)) {
      const event = trace.eventById(Number(id));
      if (event !== undefined && event.atUs < us) details[Number(id)] = detail;
    }
    store.setState({ details });
  }

  askFaultImpact(atUs: number): void {
    this.#faultImpactAtUs = Math.floor(atUs);
    this.#faultImpactId = this.#deps.engine.send({ kind: 'fault-impact', atUs: this.#faultImpactAtUs });
  }

  onFaultImpact({ id, rows }: UpdateOf<'fault-impact'>): void {
    if (id === this.#faultImpactId)
      this.#deps.store.setState({ faultImpact: { atUs: this.#faultImpactAtUs, rows } });
  }
}
