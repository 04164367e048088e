/** Whether a command has finished its own work: it has exited, or it would go on until the user stops it. */
import { lazy } from '../../../base/lazy.ts';
import type { LogEvent, NoteEvent } from '../../../protocol/trace.ts';
import { KUBECTL } from '../../cluster-model/components/topology.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Call } from '../../cluster-model/messages/calls.ts';
import { readCommand } from '../command/exchanges.ts';
import { hasBackgroundJob } from '../command/runs.ts';

export interface Progress {
  /** Infinite while it runs. */
  readonly exitUs: number;
  /** It has a watch open, as when it waits for a deletion. */
  readonly isWatchingAt: (us: number) => boolean;
  readonly streamsOnAt: (us: number) => boolean;
}

/** A stream that has printed nothing for this long has shown what there is. */
const SILENT_IN_US = 4 * SECOND_IN_US;
/** A loop or a busy stream has made its point after this long, if it has printed in this many different seconds. */
const REPEATS = { afterInUs: 20 * SECOND_IN_US, seconds: 6 } as const;
/** A job in the background begins its work after the exit code. */
const JOB_START_IN_US = 2 * SECOND_IN_US;
/** The kubelet reports within this time that a program in a container has ended that container. */
export const EXIT_REPORT_IN_US = 1_500_000;

/** Other programs watch in order to wait for something, and then exit. */
const isEndless = ({ kind, query, facts }: Call): boolean =>
  kind === 'port-forward' ||
  query.get('follow') === 'true' ||
  (kind === 'watch' && /^kubectl (?:get|events)\b/.test(facts?.program ?? ''));

export function progressOf(trace: TraceWindow, action: NoteEvent, prompt: LogEvent): Progress {
  const logs = trace.logsOf(prompt.source, trace.frontierUs).filter(({ id }) => id > prompt.id);
  const exit = logs.find(({ stream }) => stream === 'exit' || stream === 'prompt');
  const hasJob = hasBackgroundJob(prompt, logs);
  const calls = lazy(() => (readCommand(trace, action)?.exchanges ?? []).flatMap(({ allCalls }) => allCalls));
  const hasOpen = (us: number, isMeant: (call: Call) => boolean) =>
    calls()
      .filter(isMeant)
      .some(
        ({ kind, request }) =>
          request.atUs <= us &&
          (kind === 'port-forward' || (trace.answerOf(request.id)?.atUs ?? Number.POSITIVE_INFINITY) > us),
      );
  const waitsForUser = (us: number) =>
    viewStateDetailOf(trace.viewStateAt(KUBECTL, us), 'kubectl')?.sessions.some(
      ({ id, editor, download }) => id === prompt.source && (editor ?? download) !== undefined,
    ) === true;
  const hasExec = exit !== undefined && calls().some(({ kind }) => kind === 'exec');
  const lagInUs = hasJob ? JOB_START_IN_US : hasExec ? EXIT_REPORT_IN_US : 0;
  return {
    exitUs: (exit?.atUs ?? Number.POSITIVE_INFINITY) + lagInUs,
    isWatchingAt: (us) => hasOpen(us, ({ kind }) => kind === 'watch'),
    streamsOnAt(us) {
      const printed = logs.filter(({ atUs }) => atUs <= us).map(({ atUs }) => atUs);
      const seconds = new Set(printed.map((atUs) => Math.floor(atUs / SECOND_IN_US)));
      if (us - prompt.atUs >= REPEATS.afterInUs && seconds.size >= REPEATS.seconds) return true;
      const isSilent = us - (printed.at(-1) ?? prompt.atUs) >= SILENT_IN_US;
      return isSilent && (waitsForUser(us) || (!hasJob && hasOpen(us, isEndless)));
    },
  };
}
