/** Reads the nodes for each frame, and reuses them until an object is written. */
import type { SchedulerDetail } from '../../../protocol/view-state.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Timeline } from '../timeline.ts';
import { nodesAt, type SceneNode } from './cluster.ts';
import { WHAT_IF_SWITCH } from './decision-frame.ts';

const NONE: SchedulerDetail['binding'] = [];

/** What if shows the cluster as it was at the decision. So does the first step, for a playhead before it. */
function instantOf(timeline: Timeline, us: number): number {
  const whatIf = timeline.latest('whatIf');
  if (whatIf !== undefined && timeline.whatIf > WHAT_IF_SWITCH) return whatIf.motion.decision.startedAtUs;
  return Math.max(us, timeline.motions[0]?.fromUs ?? us);
}

export class NodeReader {
  #key = '';
  #nodes: readonly SceneNode[] = [];

  read(trace: TraceWindow, timeline: Timeline, playheadUs: number): readonly SceneNode[] {
    const us = instantOf(timeline, playheadUs);
    const scheduler = timeline.motions.find((motion) => motion.kind === 'filter')?.scheduler ?? '';
    const detail = trace.viewStateAt(scheduler, us)?.detail;
    const assumed = detail?.kind === 'kube-scheduler' ? detail.binding : NONE;
    const key = `${trace.cuts} ${trace.objectEpoch(us)} ${assumed.map(({ pod }) => pod).join()}`;
    if (key !== this.#key) this.#nodes = nodesAt(trace, us, assumed);
    this.#key = key;
    return this.#nodes;
  }
}
