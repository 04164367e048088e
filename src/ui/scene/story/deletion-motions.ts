/** The motions from the request that deletes a Pod to the removal of its record. */
import type { ObjectEvent } from '../../../protocol/trace.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { arrivalAt } from './arrival.ts';
import { stopMotions } from './kubelet-motions.ts';
import type { Motion } from './motion.ts';
import { commandBehind, nodeOf, type PodLife, requestBehind } from './pod-lives.ts';
import { podRecordOf } from './pod-record.ts';

function deletionBehind(trace: TraceWindow, write: ObjectEvent | undefined) {
  const request = write && requestBehind(trace, write);
  if (write === undefined || request === undefined) return undefined;
  const { atUs, id, from, verb, label } = request;
  const facts = {
    client: from,
    verb: label.includes('/eviction') ? 'Eviction' : verb,
    line: commandBehind(trace, id),
  };
  return { fromUs: atUs, untilUs: write.atUs, event: id, ...facts };
}

export function deletionMotions(trace: TraceWindow, life: PodLife): readonly Motion[] {
  const removal = deletionBehind(trace, life.removal);
  const remove: readonly Motion[] = removal === undefined ? [] : [{ kind: 'remove', ...removal }];
  const marked = life.writes.find(({ pod }) => pod.metadata.deletionTimestamp);
  const deletion = deletionBehind(trace, marked?.event);
  // Without a grace period, one request marks the record and removes it.
  if (marked === undefined || deletion === undefined || deletion.event === removal?.event) return remove;
  const hops = life.hops.filter(({ atUs }) => atUs > deletion.fromUs);
  const call = hops.find(({ verb }) => verb === 'StopContainer');
  const arrival = arrivalAt(trace, `kubelet/${nodeOf(life)}`, hops, call);
  const graceInSeconds = marked.pod.metadata.deletionGracePeriodSeconds ?? 0;
  return [
    { kind: 'delete', ...deletion, record: podRecordOf(marked.pod), graceInSeconds },
    ...(arrival === undefined ? [] : [{ kind: 'terminate', ...arrival } as const]),
    ...stopMotions(trace, life, hops),
    ...remove,
  ];
}
