/** Ranks machines by their relevance at the playhead, to choose which ones get a card. */
import type { PartId } from '../../../protocol/ids.ts';
import type { TraceEvent } from '../../../protocol/trace.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import type { Selection } from '../../session/state.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { nodeOf } from '../../scene/cluster/model/pod-view.ts';
import { captionFocusHop } from '../../scene/cluster/model/caption-focus.ts';

/** Events that are looked at backwards for what happened last. */
const LOOK_BACK = 400;

export interface RelevanceInput {
  readonly trace: TraceWindow;
  readonly us: number;
  readonly selection: Selection | null;
  /** What the caption speaks of: a part's id, an object's key or `hop:12`; empty if nothing. */
  readonly spokenOf: string;
  /** What the current lesson step is about. */
  readonly subjects?: readonly string[];
  /** Machine of a part; nothing for parts that stand on none that is drawn. */
  readonly machineOf: ReadonlyMap<PartId, string>;
  readonly max: number;
}

/** In order of priority: a lesson's subjects, the selection, the caption's focus, then recent activity. */
export function relevantMachines(concern: RelevanceInput): readonly string[] {
  const { trace, us, max } = concern;
  const directed = (concern.subjects ?? []).flatMap((key) => machinesOfKey(key, concern));
  const found = new Set<string>([...directed, ...chosenMachines(concern), ...captionMachines(concern)]);
  const events = trace.foreground;
  const end = countUpTo(events, us, (event) => event.atUs);
  for (let index = end - 1; index >= Math.max(0, end - LOOK_BACK) && found.size < max; index -= 1) {
    const event = events[index];
    if (event) for (const machine of machinesOf(event, concern)) if (found.size < max) found.add(machine);
  }
  return [...found].slice(0, max).sort();
}

function chosenMachines(concern: RelevanceInput): readonly string[] {
  const { trace, selection } = concern;
  if (selection === null) return [];
  const { kind, id } = selection;
  if (kind === 'hop' || kind === 'event') {
    const event = trace.eventById(Number(id));
    return event ? machinesOf(event, concern) : [];
  }
  return machinesOfKey(id, concern);
}

function captionMachines(concern: RelevanceInput): readonly string[] {
  const hop = captionFocusHop(concern.spokenOf);
  const event = hop === 0 ? undefined : concern.trace.eventById(hop);
  return event ? machinesOf(event, concern) : machinesOfKey(concern.spokenOf, concern);
}

function machinesOfKey(key: string, { trace, us, machineOf }: RelevanceInput): readonly string[] {
  if (key.startsWith('pods/')) return known([nodeOf(trace.objectAt(key, us)?.object)]);
  if (key.startsWith('nodes/')) return [key.slice('nodes/'.length)];
  return known(
    key.split('~').map((part) => machineOf.get(part) ?? machineOf.get(part.replace(/^[^/]+/, 'kubelet'))),
  );
}

function machinesOf(event: TraceEvent, { machineOf }: RelevanceInput): readonly string[] {
  if (event.kind === 'hop') return known([machineOf.get(event.from), machineOf.get(event.to)]);
  return event.kind === 'phase' ? known([machineOf.get(event.part)]) : [];
}

const known = (machines: readonly (string | undefined)[]): readonly string[] =>
  machines.filter((machine): machine is string => machine !== undefined && machine !== '');
