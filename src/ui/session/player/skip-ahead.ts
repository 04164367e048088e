/** Skips from Live to the next change: the end of an image pull, a back-off, a grace period, a timeout, a `sleep`. */
import type { LogEvent, ObjectEvent, TraceEvent } from '../../../protocol/trace.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { lookAhead } from '../look-ahead.ts';
import type { PlayerHost } from '../player-host.ts';
import { runningCommandsAt } from '../../trace/terminal-commands.ts';
import type { Skip } from '../state.ts';

/** A healthy cluster with no running command has nothing to wait for. */
const QUIET_MAX_IN_US = 120_000_000;
/** Covers the longest back-off, and the five minutes until Pods are evicted from a dead node. */
const WAIT_MAX_IN_US = 330_000_000;
/** Changes that follow each other so closely are one change. */
const BURST_IN_US = 500_000;
const BOOKKEEPING = /^(?:events|leases)[./]/;

type Change = ObjectEvent | LogEvent;

function matters(event: TraceEvent): event is Change {
  if (event.kind === 'object') return !BOOKKEEPING.test(event.key);
  return event.kind === 'log' && event.part === 'kubectl';
}

/** The next change to an object, or line in a terminal, that is already computed. */
function nextChange({ foreground }: TraceWindow, us: number): Change | undefined {
  for (let i = countUpTo(foreground, us, ({ atUs }) => atUs); i < foreground.length; i += 1) {
    const event = foreground[i];
    if (event !== undefined && matters(event)) return event;
  }
  return undefined;
}

interface PodState {
  readonly metadata?: { readonly deletionTimestamp?: string };
  readonly status?: {
    readonly phase?: string;
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
  };
}

function isSettled({ metadata, status }: PodState): boolean {
  if (metadata?.deletionTimestamp !== undefined) return false;
  if (status?.phase === 'Succeeded' || status?.phase === 'Failed') return true;
  return status?.conditions?.some((each) => each.type === 'Ready' && each.status === 'True') ?? false;
}

function isWaiting({ trace, wholeTrace, playhead: { us } }: PlayerHost): boolean {
  return (
    trace.faultsAt(us).length > 0 ||
    runningCommandsAt(wholeTrace, us).length > 0 ||
    trace.objectsAt(us, 'pods/').some(({ object }) => !isSettled(object as PodState))
  );
}

/** If nothing changes, it skips all the time that it has searched. Undefined if the user has acted meanwhile. */
export async function skipAhead(session: PlayerHost, signal: AbortSignal): Promise<Skip | undefined> {
  const { trace, beside, playhead, state } = session;
  const fromUs = Math.floor(playhead.us);
  const untilUs = fromUs + (isWaiting(session) ? WAIT_MAX_IN_US : QUIET_MAX_IN_US);
  const next = () =>
    (state.compare === null ? [trace] : [trace, beside])
      .flatMap((shown) => nextChange(shown, fromUs) ?? [])
      .toSorted((a, b) => a.atUs - b.atUs)
      .find(({ atUs }) => atUs <= untilUs);
  if (!(await lookAhead(session, untilUs, () => signal.aborted || next() !== undefined))) return undefined;
  const change = next();
  const goalUs = change === undefined ? untilUs : change.atUs + BURST_IN_US;
  if (signal.aborted || !(await lookAhead(session, goalUs, () => signal.aborted)) || signal.aborted)
    return undefined;
  const toUs = Math.min(goalUs, trace.frontierUs);
  playhead.seek(Math.max(toUs, playhead.us));
  const changed = change?.kind === 'object' ? change.key : change && 'terminal';
  return { fromUs, toUs, changed };
}
