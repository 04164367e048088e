/** Finds the objects that the user's latest command wrote. */

import { isReleaseSecretKey } from '../../../../protocol/helm.ts';
import type { HopEvent, TraceEvent } from '../../../../protocol/trace.ts';
import { incrementalReader } from '../../../trace/incremental-reader.ts';
import { countUpTo } from '../../../trace/sorted-index.ts';
import { TraceWindow } from '../../../trace/trace-window.ts';
import { KUBECTL } from '../../cluster/model/topology.ts';
import { isApiRequest, nearestCause } from '../story/writes.ts';

interface OwnWrite {
  readonly atUs: number;
  readonly key: string;
  readonly root: number | undefined;
}

const SUBJECTS_MAX = 12;

function ownWriteOf(trace: TraceWindow, event: TraceEvent): OwnWrite | null {
  if (event.kind !== 'object' || event.manager === 'kube-apiserver' || isReleaseSecretKey(event.key))
    return null;
  const request = nearestCause(trace, event, isApiRequest) as HopEvent | undefined;
  return request?.from === KUBECTL
    ? { atUs: event.atUs, key: event.key, root: trace.causesOf(request.id).at(-1)?.id }
    : null;
}

/** A command that writes nothing, such as a query, leaves the subject as it is. */
export function latestCommandReader(trace: TraceWindow): (us: number) => readonly string[] {
  const read = incrementalReader(trace, trace.foreground, (event) => ownWriteOf(trace, event));
  return (us) => {
    const writes = read();
    const end = countUpTo(writes, us, ({ atUs }) => atUs);
    const own = writes
      .slice(Math.max(0, end - SUBJECTS_MAX), end)
      .filter(({ root }) => root === writes[end - 1]?.root);
    // Where only some fit, the last one is named.
    return [...new Set(own.map(({ key }) => key).toReversed())];
  };
}
