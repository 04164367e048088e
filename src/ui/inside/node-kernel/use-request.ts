import { useEffect, useState } from 'react';
import type { PartId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { useAtPlayhead, useSession, useSessionState } from '../../session/hooks.ts';
import { isOnNetwork, mostInformativeRequest } from './connections.ts';
import { useEndpointNames } from './endpoint-names.ts';

/** While time runs, another request is shown this often at most: nobody reads rules faster. */
const HELD_MS = 2_000;
/** The engine knows all about a request that is this much behind its frontier. */
const SETTLED_IN_US = 5_000;

/** The request that is chosen, else the last that a kernel had to find a Pod for; while the world runs it stays long enough to be read. */
export function useRequest(kernel: PartId): HopEvent | undefined {
  const session = useSession();
  const playing = useSessionState((state) => state.playing);
  const chosen = useSessionState((state) => (state.selection?.kind === 'hop' ? state.selection.id : ''));
  const nameOf = useEndpointNames();
  const last = useAtPlayhead((trace, us) =>
    mostInformativeRequest(
      trace,
      kernel,
      Math.min(us, trace.frontierUs - SETTLED_IN_US),
      (endpoint) => nameOf(endpoint) !== endpoint,
    ),
  );
  const [held, setHeld] = useState(last);
  useEffect(() => {
    if (last === held) return undefined;
    const timer = setTimeout(() => setHeld(last), playing && held !== undefined ? HELD_MS : 0);
    return () => clearTimeout(timer);
  }, [last, held, playing]);
  const selected = session.trace.hopById(Number(chosen));
  return selected !== undefined && isOnNetwork(selected) ? selected : held;
}
