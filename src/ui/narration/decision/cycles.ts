import type { Decision, SchedulerDetail } from '../../../protocol/view-state.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { PhaseEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { ExtensionPointSpan } from './extension-point-span.ts';

/** One try to find a node for a Pod: what was decided, and when each extension point was reached. */
export interface SchedulingCycle {
  readonly scheduler: PartId;
  readonly decision: Decision;
  /** Filters that every node may come before, in their order; the decision's own lists end where a node was refused. */
  readonly filters: readonly string[];
  readonly marks: readonly ExtensionPointSpan[];
}

const CHARTS: ReadonlySet<string> = new Set(['scheduling-cycle', 'binding-cycle']);

interface Known {
  version: number;
  readonly byPod: Map<string, readonly SchedulingCycle[]>;
}

const knownOf = new WeakMap<TraceWindow, Known>();

/** All tries for a Pod (`pods/default/web`), oldest first; the same list while nothing of them changed. */
export function schedulingCyclesOf(trace: TraceWindow, pod: string): readonly SchedulingCycle[] {
  const known = knownOf.get(trace) ?? { version: -1, byPod: new Map<string, readonly SchedulingCycle[]>() };
  knownOf.set(trace, known);
  const last = known.byPod.get(pod);
  if (known.version === trace.version && last !== undefined) return last;
  // Lists of other Pods are void now, too, but serve to hand out the same reference again.
  if (known.version !== trace.version) {
    known.byPod.clear();
    known.version = trace.version;
  }
  const found = findCycles(trace, pod);
  const same =
    last !== undefined && last.length === found.length && found.every((c, i) => isSame(c, last[i]));
  const list = same ? last : found;
  known.byPod.set(pod, list);
  return list;
}

function isSame(a: SchedulingCycle, b: SchedulingCycle | undefined): boolean {
  return (
    b !== undefined &&
    a.decision === b.decision &&
    a.marks.length === b.marks.length &&
    a.marks.every((mark, i) => mark.event === b.marks[i]?.event && mark.untilUs === b.marks[i].untilUs)
  );
}

function findCycles(trace: TraceWindow, pod: string): readonly SchedulingCycle[] {
  const found: SchedulingCycle[] = [];
  for (const scheduler of trace.parts()) {
    if (!scheduler.startsWith('kube-scheduler')) continue;
    let phases: PhaseEvent[] = [];
    const end = () => {
      const cycle = cycleOf(trace, scheduler, phases);
      if (cycle !== undefined) found.push(cycle);
    };
    for (const phase of trace.phasesOf(scheduler)) {
      if (phase.subject !== pod || !CHARTS.has(phase.chart)) continue;
      if (phase.to === 'PreFilter') {
        end();
        phases = [];
      }
      phases.push(phase);
    }
    end();
  }
  return found.sort((a, b) => a.decision.startedAtUs - b.decision.startedAtUs);
}

function cycleOf(
  trace: TraceWindow,
  scheduler: PartId,
  phases: readonly PhaseEvent[],
): SchedulingCycle | undefined {
  const [first] = phases;
  // What comes before the first cycle (the Pod enters the queue) is none.
  if (first?.to !== 'PreFilter') return undefined;
  const detail = detailAt(trace, scheduler, first.atUs);
  // The scheduler hands a decision out as soon as its cycle begins.
  const decision = detail?.decision;
  if (!detail || !decision || `pods/${decision.pod}` !== first.subject) return undefined;
  const profile = detail.profile.find(({ point }) => point === 'Filter')?.plugins ?? [];
  const own =
    decision.user?.runs.flatMap(({ name, points }) => (points.includes('filter') ? [name] : [])) ?? [];
  const filters = [...profile, ...own].filter((plugin) => !decision.skippedFilters.includes(plugin));
  const marks = phases.map((phase, i) => ({
    point: phase.to,
    atUs: phase.atUs,
    untilUs: phases[i + 1]?.atUs ?? phase.untilUs ?? phase.atUs,
    event: phase.id,
  }));
  return { scheduler, decision, filters, marks };
}

function detailAt(trace: TraceWindow, scheduler: PartId, us: number): SchedulerDetail | undefined {
  const detail = trace.viewStateAt(scheduler, us)?.detail;
  return detail?.kind === 'kube-scheduler' ? detail : undefined;
}
