/** Which replica a shared card shows. */
import type { PartId } from '../../../protocol/ids.ts';
import type { ViewState } from '../../../protocol/view-state.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { partFaultOn } from './part-fault.ts';

const isApiserver = (part: PartId): boolean => part.startsWith('kube-apiserver/');

function isBusy(viewState: ViewState | undefined): boolean {
  const detail = viewState?.detail;
  if (detail?.kind === 'kube-scheduler' || detail?.kind === 'kube-controller-manager') return detail.leader;
  return detail?.kind === 'kube-apiserver' && detail.requests.length > 0;
}

/** The replica that works or leads, else the first that runs. A faulty API server does not speak for the others. */
export function shownPartAt(trace: TraceWindow, us: number, parts: readonly PartId[]): PartId {
  const running = parts.filter((part) => trace.viewStateAt(part, us)?.status !== 'stopped');
  const healthy = running.filter((part) => partFaultOn(trace, us, part) === null);
  const candidates = healthy.some(isApiserver) ? healthy : running;
  const busy = [...healthy, ...candidates].find((part) => isBusy(trace.viewStateAt(part, us)));
  return busy ?? healthy[0] ?? running[0] ?? parts[0] ?? '';
}
