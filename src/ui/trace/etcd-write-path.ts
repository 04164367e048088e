/** Finds the Raft log entry that a request to etcd became. */
import type { EtcdDetail } from '../../protocol/view-state.ts';
import type { PartId } from '../../protocol/ids.ts';
import type { HopEvent } from '../../protocol/trace.ts';
import type { TraceWindow } from './trace-window.ts';

export interface WritePathState {
  readonly leader: PartId;
  /** 0 if the request has no entry, or none yet. */
  readonly index: number;
  readonly term: number;
}

const detailAt = (trace: TraceWindow, member: PartId, us: number): EtcdDetail | undefined => {
  const detail = trace.viewStateAt(member, us)?.detail;
  return detail?.kind === 'etcd' ? detail : undefined;
};

/** The member that was asked as it was last while the client still waited: then it knew the entry best. */
function lastWaiting(trace: TraceWindow, request: HopEvent, answeredAtUs: number): EtcdDetail | undefined {
  const { exchange, to } = request;
  let waitsUs = request.dueAtUs;
  let goneUs = answeredAtUs;
  while (goneUs - waitsUs > 1) {
    const us = Math.floor((waitsUs + goneUs) / 2);
    const isWaiting = detailAt(trace, to, us)?.requests.some((one) => one.exchange === exchange);
    if (isWaiting === true) waitsUs = us;
    else goneUs = us;
  }
  return detailAt(trace, to, waitsUs);
}

export function writePathStateOf(trace: TraceWindow, request: HopEvent, us: number): WritePathState {
  const answer = trace.answerOf(request.exchange);
  const now = detailAt(trace, request.to, us);
  const waiting = answer !== undefined && answer.atUs <= us ? lastWaiting(trace, request, answer.atUs) : now;
  const index = waiting?.requests.find((one) => one.exchange === request.exchange)?.index ?? 0;
  const term = waiting?.log.find((entry) => entry.index === index)?.term ?? 0;
  return { leader: now?.leader ?? '', index, term };
}
