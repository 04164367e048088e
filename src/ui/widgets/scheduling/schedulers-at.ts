/** Leaves out other containers, because reading their view states is slow in a large cluster. */
import type { TraceWindow } from '../../trace/trace-window.ts';

export const schedulersAt = (trace: TraceWindow, us: number): readonly string[] => [
  ...trace.parts().filter((part) => part.startsWith('kube-scheduler/')),
  ...trace.dynamicComponents
    .presentAt(us)
    .filter(({ kind }) => kind === 'kube-scheduler')
    .map(({ id }) => id),
];
