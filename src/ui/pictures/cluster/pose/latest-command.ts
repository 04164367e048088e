/** Finds the objects that the user's latest command wrote. */

import { isReleaseSecretKey } from '../../../../protocol/helm.ts';
import { isLabSession } from '../../../../protocol/terminal.ts';
import type { HopEvent, TraceEvent } from '../../../../protocol/trace.ts';
import { incrementalReader } from '../../../trace/incremental-reader.ts';
import { countUpTo } from '../../../trace/sorted-index.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { KUBECTL } from '../../../cluster-model/components/topology.ts';
import { isApiRequest, nearestCause } from '../../../cluster-model/objects/writes.ts';

interface OwnWrite {
  readonly atUs: number;
  readonly key: string;
  readonly root: number;
}

const SUBJECTS_MAX = 12;

function ownWriteOf(trace: TraceWindow, event: TraceEvent): OwnWrite | null {
  if (event.kind !== 'object' || event.manager === 'kube-apiserver' || isReleaseSecretKey(event.key))
    return null;
  const request = nearestCause(trace, event, isApiRequest) as HopEvent | undefined;
  if (request?.from !== KUBECTL) return null;
  const root = trace.causesOf(request.id).at(-1);
  // A lab's setup would give away what it has broken.
  const isLab = trace.effectsOf(root?.id ?? 0).some((one) => one.kind === 'log' && isLabSession(one.source));
  return root === undefined || isLab ? null : { atUs: event.atUs, key: event.key, root: root.id };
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
