/** Which revisions etcd still has, and which of them a disconnected kube-apiserver needs. */
import { faultTargetOf } from '../../../../protocol/fault.ts';
import type { PartId } from '../../../../protocol/ids.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { etcdDetailAt } from './members.ts';

/** etcd v2 kept this many events (v2store/store.go, `newWatchHub(1000)`). */
export const V2_HISTORY_SIZE = 1000;

export interface History {
  readonly revision: number;
  /** The newest revision that each store has discarded. */
  readonly discarded: { readonly v2: number; readonly v3: number };
  /** The revision at which a kube-apiserver was last isolated. */
  readonly watch:
    | { readonly revision: number; readonly isBack: boolean; readonly server: PartId }
    | undefined;
}

export function historyAt(trace: TraceWindow, members: readonly PartId[], us: number): History {
  const highest = (field: 'revision' | 'compactedRevision', atUs: number) =>
    Math.max(0, ...members.map((id) => etcdDetailAt(trace, id, atUs)?.[field] ?? 0));
  // A fault at the instant of a hold belongs to the next step.
  const isolation = trace.faultHistory
    .flatMap(({ faults }) => faults)
    .findLast(
      ({ fault, sinceUs }) =>
        sinceUs < us && fault.kind === 'isolate' && fault.part.startsWith('kube-apiserver'),
    );
  const revision = highest('revision', us);
  return {
    revision,
    discarded: { v2: Math.max(0, revision - V2_HISTORY_SIZE), v3: highest('compactedRevision', us) },
    watch: isolation && {
      revision: highest('revision', isolation.sinceUs),
      server: faultTargetOf(isolation.fault) ?? '',
      isBack: !trace.faultsAt(us - 1).some(({ id }) => id === isolation.id),
    },
  };
}
