/**
 * Views a multi-cluster world from inside one cluster. The trace uses that cluster's local names, as in a
 * single-cluster world; other clusters are left out, except for their messages to this one.
 */
import { clusterOf, nameFor, nameIn } from '../../../protocol/cluster-id.ts';
import type { Action } from '../../../protocol/action.ts';
import type { Fault } from '../../../protocol/fault.ts';
import type { NoteEvent, TraceEvent } from '../../../protocol/trace.ts';
import type {
  UnsampledSpan,
  ViewStateChangeAt,
  ViewStateChunk,
  LinkEntry,
  RosterEntry,
  TraceUpdate,
} from '../../../protocol/update.ts';

type Names = Readonly<Record<string, unknown>>;

/** The same record with some of its texts under other names. */
function renamed<T extends object>(record: T, fields: readonly string[], name: (text: string) => string): T {
  const changed = { ...(record as Names) } as Record<string, unknown>;
  for (const field of fields) {
    const text = (record as Names)[field];
    if (typeof text === 'string') changed[field] = name(text);
  }
  return changed as T;
}

const PARTS_OF_FAULT = ['part', 'machine', 'a', 'b', 'from', 'to'];
const NAMES_OF_MESSAGE = ['from', 'to', 'subject'];

function faultBy(name: (text: string) => string, fault: Fault): Fault {
  const own = renamed(fault, PARTS_OF_FAULT, name);
  return 'aim' in own && own.aim !== undefined
    ? { ...own, aim: renamed(own.aim, NAMES_OF_MESSAGE, name) }
    : own;
}

/** `kubectl` at the beginning of a command of a line. */
const KUBECTL = /(^|[;&|]\s*)kubectl(?=\s)/g;
const NAMED = /\s--context[=\s]\s*([\w.-]+)/;

/** The context that a line names; empty if it leaves that to kubectl's own file. */
export const kubectlContextOf = (line: string): string => NAMED.exec(line)?.[1] ?? '';

/** The clusters that a fault lies on. */
export function clustersOfFault(fault: Fault): readonly string[] {
  const names = PARTS_OF_FAULT.map((field) => (fault as Names)[field]);
  const clusters = names.flatMap((name) => (typeof name === 'string' ? [clusterOf(name)] : []));
  return [...new Set(clusters)].filter((name) => name !== '');
}

/** The line for a cluster, unless it names one itself. */
export const commandForCluster = (cluster: string, line: string): string =>
  cluster === '' || kubectlContextOf(line) !== ''
    ? line
    : line.replace(KUBECTL, `$1kubectl --context ${cluster}`);

/** The action in the names of the world. A line of kubectl is for the cluster in which somebody pressed the button. */
export function toWorldAction(cluster: string, action: Action): Action {
  if (cluster === '') return action;
  const known = (name: string) => nameIn(cluster, name);
  switch (action.kind) {
    case 'kubectl':
      return { ...action, line: commandForCluster(cluster, action.line) };
    case 'fault':
      return { ...action, fault: faultBy(known, action.fault) };
    case 'add-machine':
    case 'remove-machine':
      return { ...action, machine: known(action.machine) };
    case 'faults':
      return { ...action, begin: action.begin.map((fault) => faultBy(known, fault)) };
    default:
      return action;
  }
}

/** Who came with a note, and to whom he is joined. */
function joined(note: NoteEvent, own: (name: string) => string): unknown {
  const { entry, links } = note.data as { readonly entry: RosterEntry; readonly links: readonly LinkEntry[] };
  return {
    entry: renamed(entry, ['id', 'machine'], own),
    links: links.map((link) => renamed(link, ['a', 'b'], own)),
  };
}

export class ClusterLens {
  readonly cluster: string;

  constructor(cluster: string) {
    this.cluster = cluster;
  }

  readonly #own = (name: string): string => nameFor(this.cluster, name);

  /** Whether something of this name is in the cluster, or outside of all. */
  #isHere(name: string): boolean {
    const cluster = clusterOf(name);
    return cluster === '' || cluster === this.cluster;
  }

  roster(all: readonly RosterEntry[]): readonly RosterEntry[] {
    return all
      .filter(({ id }) => this.#isHere(id))
      .map((entry) => renamed(entry, ['id', 'machine'], this.#own));
  }

  links(all: readonly LinkEntry[]): readonly LinkEntry[] {
    return all
      .filter(({ a, b }) => this.#isHere(a) && this.#isHere(b))
      .map((link) => renamed(link, ['a', 'b'], this.#own));
  }

  trace(update: TraceUpdate): TraceUpdate {
    return {
      ...update,
      events: this.#events(update.events),
      viewStatePieces: this.#viewStates(update.viewStatePieces ?? []),
      viewStates: this.#viewStates(update.viewStates),
      objects: update.objects
        .filter(({ key }) => clusterOf(key) === this.cluster)
        .map((object) => ({ ...object, key: this.#own(object.key) })),
      faults: update.faults.map(({ atUs, faults }) => ({
        atUs,
        faults: faults.map((active) => ({ ...active, fault: faultBy(this.#own, active.fault) })),
      })),
    };
  }

  closeUp(closeUp: UnsampledSpan | null): UnsampledSpan | null {
    return (
      closeUp && {
        ...closeUp,
        events: this.#events(closeUp.events),
        viewStates: this.#viewStates(closeUp.viewStates),
      }
    );
  }

  #viewStates<T extends ViewStateChangeAt | ViewStateChunk>(changes: readonly T[]): readonly T[] {
    return changes
      .filter(({ part }) => this.#isHere(part))
      .map((told) => ({ ...told, part: this.#own(told.part) }));
  }

  #events(events: readonly TraceEvent[]): readonly TraceEvent[] {
    return events.flatMap((event) => {
      const seen = this.#event(event);
      return seen === null ? [] : [seen];
    });
  }

  #event(event: TraceEvent): TraceEvent | null {
    if (event.kind === 'hop') {
      // What kubectl asks of another cluster is that cluster's business; what another cluster asks here is this one's.
      const [from, to] = [clusterOf(event.from), clusterOf(event.to)];
      const isSeen = from === this.cluster || to === this.cluster || (from === '' && to === '');
      return isSeen ? renamed(event, NAMES_OF_MESSAGE, this.#own) : null;
    }
    if (!this.#isHere(event.part)) return null;
    const part = this.#own(event.part);
    switch (event.kind) {
      case 'object':
        return { ...event, part, key: this.#own(event.key) };
      case 'log':
        return { ...event, part, source: this.#own(event.source) };
      case 'phase':
        return part === event.part ? event : { ...event, part };
      case 'note':
        return this.#note(event, part);
    }
  }

  #note(note: NoteEvent, part: string): NoteEvent | null {
    if (note.code === 'root.action' && this.#isForOther(String(note.params['line'] ?? ''))) return null;
    const params = renamed(note.params, Object.keys(note.params), this.#own);
    return note.code === 'part.joined'
      ? { ...note, part, params, data: joined(note, this.#own) }
      : { ...note, part, params };
  }

  #isForOther(line: string): boolean {
    const named = kubectlContextOf(line);
    return named !== '' && named !== this.cluster;
  }
}
