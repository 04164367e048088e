/** The clusters of a world that has several: all of it under its own names, and the one that the page looks into. In a world of one cluster nothing is kept here. */
import type { Action } from '../../../protocol/action.ts';
import { clusterOf, localName } from '../../../protocol/cluster-id.ts';
import type { UnsampledSpan, LinkEntry, RosterEntry, TraceUpdate } from '../../../protocol/update.ts';
import { TraceWindow } from '../trace-window.ts';
import { toWorldAction, clustersOfFault, kubectlContextOf, ClusterLens } from './cluster-lens.ts';

interface World {
  readonly roster: readonly RosterEntry[];
  readonly links: readonly LinkEntry[];
}

const NOBODY: World = { roster: [], links: [] };

export class Clusters {
  /** All clusters together, under the names that the world has for their things. Empty in a world of one. */
  readonly trace = new TraceWindow();
  /** In the order of the roster; the first is the one above the others. */
  names: readonly string[] = [];
  world: World = NOBODY;
  #lens: ClusterLens | null = null;

  /** A world began. Gives the roster and links that the page shows. */
  begin(world: World): World {
    this.trace.clear();
    this.names = [...new Set(world.roster.map(({ id }) => clusterOf(id)))].filter((name) => name !== '');
    this.world = this.names.length === 0 ? NOBODY : world;
    this.#lens = null;
    return this.names.length === 0 ? world : this.turnTo(this.names[0] ?? '');
  }

  turnTo(cluster: string): World {
    this.#lens = new ClusterLens(cluster);
    return { roster: this.#lens.roster(this.world.roster), links: this.#lens.links(this.world.links) };
  }

  /** The cluster whose names the page uses; empty in a world of one. */
  get focus(): string {
    return this.#lens?.cluster ?? '';
  }

  /** The trace of the whole run, where `own` is what the page tells of. */
  wholeOf(own: TraceWindow): TraceWindow {
    return this.#lens === null ? own : this.trace;
  }

  seen(update: TraceUpdate): TraceUpdate {
    if (this.#lens === null) return update;
    this.trace.apply(update);
    return this.#lens.trace(update);
  }

  seenBeside(update: TraceUpdate): TraceUpdate {
    return this.#lens?.trace(update) ?? update;
  }

  seenClosely(closeUp: UnsampledSpan | null): UnsampledSpan | null {
    return this.#lens === null ? closeUp : this.#lens.closeUp(closeUp);
  }

  /** The cluster in which an action does something first; empty if it is none, or several. */
  concernedBy(action: Action): string {
    if (action.kind === 'fault')
      return clustersOfFault(action.fault).length === 1 ? (clustersOfFault(action.fault)[0] ?? '') : '';
    return action.kind === 'kubectl' ? this.#contextOf(action.line, this.trace.frontierUs) : '';
  }

  /** The context that a line names, or the current one. */
  #contextOf(line: string, us: number): string {
    const detail = this.trace.viewStateAt('kubectl', us)?.detail;
    return kubectlContextOf(line) || (detail?.kind === 'kubectl' ? (detail.context ?? '') : '');
  }

  /** What a line of kubectl may name: objects of its cluster, and contexts. Null in a world of one cluster. */
  namesFor(line: string, us: number): readonly string[] | null {
    if (this.names.length === 0) return null;
    const objects = this.trace.objectsAt(us, `${this.#contextOf(line, us)}:`);
    return [...this.names.map((name) => `contexts/${name}`), ...objects.map(({ key }) => localName(key))];
  }

  /** What a person does, in the names of the world. */
  meant(action: Action): Action {
    return toWorldAction(this.focus, action);
  }
}
