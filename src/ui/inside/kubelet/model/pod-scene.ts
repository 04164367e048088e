/** Everything that the views read about one Pod at one instant. */
import type { Container, Pod } from '../../../../kube/types/pod.ts';
import type { PhaseEvent } from '../../../../protocol/trace.ts';
import type { KubeletDetail, PodRow, RuntimeDetail } from '../../../../protocol/view-state.ts';
import { countUpTo, lastUpTo } from '../../../trace/sorted-index.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import {
  type PodHistory,
  podKeyOf,
  type PodSample,
  sampleAt,
  timeOf,
} from '../../../trace/kubelet/pod-history.ts';

export interface NodeParts {
  readonly kubelet: string;
  readonly runtime: string;
}

export interface PodScene {
  readonly trace: TraceWindow;
  readonly us: number;
  readonly history: PodHistory;
  readonly now: PodSample;
  readonly row: PodRow;
  /** The API object, or its last version. Undefined for a static Pod that has never had a mirror Pod. */
  readonly pod: Pod | undefined;
  readonly kubelet: KubeletDetail | undefined;
  readonly runtime: RuntimeDetail | undefined;
  /** The runtime's state changes of the sandbox and the containers. The kubelet sees some of them a second later. */
  readonly phases: readonly PhaseEvent[];
}

export function podSceneAt(trace: TraceWindow, parts: NodeParts, history: PodHistory, us: number): PodScene {
  const now = sampleAt(history, us);
  const { key } = now.row;
  // A later Pod may have the same name.
  const untilUs = now.presence === 'gone' ? now.atUs : us;
  const all = trace.phasesOf(parts.runtime);
  const phases = all
    .slice(countUpTo(all, history[0].atUs - 1, timeOf), countUpTo(all, untilUs, timeOf))
    .filter(({ subject, to }) => to !== 'Removed' && (subject === key || subject.startsWith(`${key}/`)));
  const stored = trace
    .objectHistory(podKeyOf(history))
    .findLast(({ atUs, object }) => atUs <= untilUs && object !== null);
  const kubelet = trace.viewStateAt(parts.kubelet, us)?.detail;
  const runtime = trace.viewStateAt(parts.runtime, us)?.detail;
  return {
    trace,
    us,
    history,
    now,
    row: now.row,
    pod: stored?.object as Pod | undefined,
    kubelet: kubelet?.kind === 'kubelet' ? kubelet : undefined,
    runtime: runtime?.kind === 'runtime' ? runtime : undefined,
    phases,
  };
}

/** The phases of one container, or of the sandbox if no name is given. */
export function phasesOf({ phases, row }: PodScene, container = ''): readonly PhaseEvent[] {
  const subject = container === '' ? row.key : `${row.key}/${container}`;
  return phases.filter((phase) => phase.subject === subject);
}

export const stateAt = (phases: readonly PhaseEvent[], us: number): string =>
  lastUpTo(phases, us, timeOf)?.to ?? '';

export const containersOf = (pod: Pod | undefined): readonly Container[] => [
  ...(pod?.spec.initContainers ?? []),
  ...(pod?.spec.containers ?? []),
  ...(pod?.spec.ephemeralContainers ?? []),
];

export const specOf = ({ pod }: PodScene, name: string): Container | undefined =>
  containersOf(pod).find((container) => container.name === name);
