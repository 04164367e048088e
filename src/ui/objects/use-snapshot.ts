import { useEffect, useState } from 'react';
import { useSession } from '../session/hooks.ts';
import type { Session } from '../session/session.ts';
import { listeningPortsAt } from '../trace/listening-ports.ts';
import type { ObjectNow } from '../trace/trace-window.ts';
import { type RelatedObjects, relationsAt } from '../widgets/objects/relations-at.ts';

export interface Snapshot extends RelatedObjects {
  readonly atUs: number;
}

/** These are written all the time and have no card. */
const ROUTINE = /^(?:events|leases|nodes)[./]/;
/** While playing, a cluster of 500 Pods is drawn again once a second, and a small one ten times. */
const INTERVAL_PER_POD_IN_MS = 2;
const INTERVAL_MIN_IN_MS = 100;

/** Everything that the graph is computed from. Comparing it is much cheaper than computing the graph. */
function inputsAt({ trace }: Session, us: number): readonly (ObjectNow | string)[] {
  const portsOf = listeningPortsAt(trace, us);
  const objects = trace.objectsAt(us).filter(({ key }) => !ROUTINE.test(key));
  return [
    ...objects,
    objects.map(({ key }) => (key.startsWith('pods/') ? (portsOf(key) ?? '?') : '')).join(' '),
  ];
}

function snapshotOf({ trace, playhead }: Session): Snapshot {
  return { ...relationsAt(trace, playhead.us), atUs: playhead.us };
}

/** The objects and their relations at the playhead. The result changes only when they do, and is throttled. */
export function useSnapshot(): Snapshot {
  const session = useSession();
  const [snapshot, setSnapshot] = useState(() => snapshotOf(session));
  useEffect(() => {
    const { trace, playhead } = session;
    let inputs: ReturnType<typeof inputsAt> = [];
    let stamp = '';
    let checkedInMs = -Infinity;
    let intervalInMs = 0;
    const update = () => {
      if (playhead.playing && performance.now() - checkedInMs < intervalInMs) return;
      // A process can open a port without a write to the API.
      const now = `${trace.cuts} ${trace.objectEpoch(playhead.us)} ${Math.floor(playhead.us / 1_000_000)}`;
      if (now === stamp) return;
      [stamp, checkedInMs] = [now, performance.now()];
      const fresh = inputsAt(session, playhead.us);
      if (fresh.length === inputs.length && fresh.every((input, i) => input === inputs[i])) return;
      inputs = fresh;
      const next = snapshotOf(session);
      intervalInMs = Math.max(INTERVAL_MIN_IN_MS, next.index.list('pods').length * INTERVAL_PER_POD_IN_MS);
      setSnapshot(next);
    };
    update();
    const stops = [playhead.subscribe(update), session.store.subscribe(update)];
    return () => {
      for (const stop of stops) stop();
    };
  }, [session]);
  return snapshot;
}
