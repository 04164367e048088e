/** Tracks which cluster is in focus, and which parts and links it has at the playhead. */
import type { NoteEvent } from '../../protocol/trace.ts';
import type { WorldTopology } from '../trace/machines.ts';
import { CLOSE_UPS, without } from './canvas.ts';
import type { UpdateOf } from './engine-port.ts';
import type { Core } from './session-core.ts';

type Deps = Core<'store' | 'engine' | 'trace' | 'clusters' | 'playhead'>;

export class Topology {
  readonly #deps: Deps;
  #initial: WorldTopology = { roster: [], links: [] };
  /** The last addition or removal of a machine that the store reflects. */
  #lastMachineChange: NoteEvent | undefined;
  /** The command that requested the trace for the latest change of focus. */
  #focusId = 0;

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  membersAt(us: number): WorldTopology {
    return this.#deps.trace.machines.membersAt(this.#initial, us);
  }

  /** Publishes a new roster only when a machine was added or removed, to avoid redrawing the map. */
  followPlayhead(): void {
    const { store, trace, playhead } = this.#deps;
    const change = trace.machines.upTo(playhead.us).at(-1);
    if (change === this.#lastMachineChange) return;
    this.#lastMachineChange = change;
    store.setState(this.membersAt(playhead.us));
  }

  onStarted({ roster, links, charts, epochSeconds, branch }: UpdateOf<'started'>): void {
    const { store, clusters } = this.#deps;
    this.#initial = clusters.begin({ roster, links });
    this.#lastMachineChange = undefined;
    store.setState({
      ...this.#initial,
      clusters: clusters.names,
      cluster: clusters.focus,
      allClusters: clusters.names.length > 0,
      charts,
      epochSeconds,
      branch,
    });
  }

  /** With `allClusters`, the map keeps showing every cluster. */
  focus(cluster: string, allClusters: boolean): void {
    const { store, engine } = this.#deps;
    if (!store.getState().clusters.includes(cluster)) return;
    store.setState({ allClusters });
    if (cluster === store.getState().cluster) return;
    store.setState({
      cluster,
      selection: null,
      pinned: false,
      canvas: without(store.getState().canvas, ...CLOSE_UPS),
      highlight: [],
    });
    this.#focusId = engine.send({ kind: 'tell-again' });
  }

  showAll(): void {
    const { store } = this.#deps;
    if (store.getState().clusters.length > 0)
      store.setState({ allClusters: true, canvas: without(store.getState().canvas, ...CLOSE_UPS) });
  }

  /** The engine has resent the trace after a change of focus. */
  onTraceResent(update: UpdateOf<'told-again'>): void {
    const { store, trace, clusters, playhead } = this.#deps;
    if (update.id !== this.#focusId) return;
    this.#initial = clusters.turnTo(store.getState().cluster);
    this.#lastMachineChange = undefined;
    store.setState(this.#initial);
    trace.apply(clusters.seen(update.trace));
    playhead.told();
  }
}
