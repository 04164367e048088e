/** Finds the objects that the user's latest command wrote. */

import { isReleaseSecretKey } from '../../../../protocol/helm.ts';
import { isLabSession } from '../../../../protocol/terminal.ts';
import type { HopEvent, TraceEvent } from '../../../../protocol/trace.ts';
import { actionOf, promptsIn } from '../../../session/player/chapters.ts';
import { incrementalReader } from '../../../trace/incremental-reader.ts';
import { countUpTo } from '../../../trace/sorted-index.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { KUBECTL } from '../../../cluster-model/components/topology.ts';
import { isApiRequest, nearestCause } from '../../../cluster-model/objects/writes.ts';
import type { Moment } from './moment.ts';

interface OwnWrite {
  readonly atUs: number;
  readonly key: string;
  readonly root: number;
}

type LatestCommand = Pick<Moment, 'latest' | 'featured'>;

export const NO_COMMAND: LatestCommand = { latest: [], featured: [] };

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

/** The ID of its note, or 0. */
function latestActionAt(trace: TraceWindow, us: number): number {
  const prompt = promptsIn(trace).findLast(
    (one) => one.atUs <= us && !(one.kind === 'log' && isLabSession(one.source)),
  );
  return (prompt && actionOf(trace, prompt)?.id) ?? 0;
}

/** Reads the latest command that wrote anything. */
export function latestCommandReader(trace: TraceWindow): (us: number) => LatestCommand {
  const read = incrementalReader(trace, trace.foreground, (event) => ownWriteOf(trace, event));
  return (us) => {
    const writes = read();
    const end = countUpTo(writes, us, ({ atUs }) => atUs);
    const action = writes[end - 1]?.root ?? 0;
    const own = writes.slice(Math.max(0, end - SUBJECTS_MAX), end).filter(({ root }) => root === action);
    // Where only some fit, the last one is named.
    const latest = [...new Set(own.map(({ key }) => key).toReversed())];
    return { latest, featured: latestActionAt(trace, us) > action ? [] : latest };
  };
}
