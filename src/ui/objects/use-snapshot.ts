import { useEffect, useState } from 'react';
import { useSession } from '../session/hooks.ts';
import type { Session } from '../session/session.ts';
import { listeningPortsAt } from '../trace/listening-ports.ts';
import { type RelatedObjects, relationsAt } from '../trace/relations-at.ts';

export interface Snapshot extends RelatedObjects {
  readonly atUs: number;
}

/** These are written all the time and have no card, unless a lesson step is about them. */
const ROUTINE = /^(?:events|leases|nodes)[./]/;
/** While playing, a cluster of 500 Pods is drawn again once a second, and a small one ten times. */
const INTERVAL_PER_POD_IN_MS = 2;
const INTERVAL_MIN_IN_MS = 100;

/** A process can open a port without a write to the API. */
function portsAt({ trace, playhead }: Session): string {
  const portsOf = listeningPortsAt(trace, playhead.us);
  return trace
    .objectsAt(playhead.us, 'pods/')
    .map(({ key }) => portsOf(key) ?? '?')
    .join(' ');
}

function snapshotOf({ trace, playhead }: Session): Snapshot {
  return { ...relationsAt(trace, playhead.us), atUs: playhead.us };
}

/** The objects and their relations at the playhead. The result changes only when they do, and is throttled. */
export function useSnapshot(subjects: ReadonlySet<string>): Snapshot {
  const session = useSession();
  const [snapshot, setSnapshot] = useState(() => snapshotOf(session));
  useEffect(() => {
    const { trace, playhead } = session;
    let seen = { cuts: -1, epoch: 0, second: -1, ports: '' };
    let drawnAtMs = -Infinity;
    let intervalInMs = 0;
    const update = () => {
      if (playhead.playing && performance.now() - drawnAtMs < intervalInMs) return;
      const { cuts } = trace;
      const [epoch, second] = [trace.objectEpoch(playhead.us), Math.floor(playhead.us / 1_000_000)];
      const isWritten =
        cuts !== seen.cuts ||
        trace.hasWriteBetween(seen.epoch, epoch, (key) => !ROUTINE.test(key) || subjects.has(key));
      const ports = isWritten || second !== seen.second ? portsAt(session) : seen.ports;
      const hasChanged = isWritten || ports !== seen.ports;
      seen = { cuts, epoch, second, ports };
      if (!hasChanged) return;
      drawnAtMs = performance.now();
      const next = snapshotOf(session);
      intervalInMs = Math.max(INTERVAL_MIN_IN_MS, next.index.list('pods').length * INTERVAL_PER_POD_IN_MS);
      setSnapshot(next);
    };
    update();
    const stops = [playhead.subscribe(update), session.store.subscribe(update)];
    return () => {
      for (const stop of stops) stop();
    };
  }, [session, subjects]);
  return snapshot;
}
