/** Follows real writes from their clients into etcd and through Raft. */
import { observed } from '../../../protocol/evidence.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { memberAt } from '../../forms/control-plane/raft/members.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Incident } from './incident.ts';
import { apiRequestOf, hopsOf } from './observed.ts';
import { roleOf } from '../parts/roles.ts';
import type { Flow } from './view.ts';

export interface EtcdWrite {
  /** From a client to kube-apiserver. */
  readonly request: HopEvent;
  /** From kube-apiserver to its member. */
  readonly call: HopEvent;
}

/** The writes since the action whose clients have a box in the picture. */
export const etcdWritesOf = (incident: Incident, untilUs: number): readonly EtcdWrite[] =>
  hopsOf(incident, untilUs)
    .filter(({ verb }) => verb === 'Txn')
    .flatMap((call) => {
      const request = apiRequestOf(incident.trace, call);
      const isOwn = request?.to === call.from && request.verb !== 'GET';
      return isOwn && /^(?:controllers|scheduler|kubelet|client)$/.test(roleOf(request.from))
        ? { request, call }
        : [];
    });

export const etcdWriteFlow = (
  { request, call }: EtcdWrite,
  flow: Omit<Flow, 'stops' | 'evidence'>,
): Flow => ({
  ...flow,
  stops: [request.from, call.from, call.to],
  evidence: observed(request, call),
});

/** The Raft message that carries a write's entry from one member to another, before the write is answered. */
export const raftHopOf = (
  trace: TraceWindow,
  { request, call }: EtcdWrite,
  verb: 'MsgProp' | 'MsgApp',
  to: PartId,
): HopEvent | undefined =>
  trace
    .eventsBetween(call.atUs, trace.answerOf(call.id)?.atUs ?? call.atUs)
    .filter((event) => event.kind === 'hop')
    .find(
      (hop) => hop.verb === verb && hop.to === to && hop.subject !== '' && hop.subject === request.subject,
    );

/** The leader sends an entry as it appends it. */
export const entryIndexOf = (trace: TraceWindow, append: HopEvent): number =>
  memberAt(trace, append.from, append.atUs).lastIndex;
