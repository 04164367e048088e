import { useCallback, useMemo, useRef } from 'react';
import type { LogEvent } from '../../../protocol/trace.ts';
import { useAtPlayhead, useSession, useSessionState, useThrottledAtPlayhead } from '../../session/hooks.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { type CommandStatus, commandStatusOf } from './command-status.ts';
import {
  type LocalEntry,
  terminalTranscriptOf,
  type Transcript,
} from '../../widgets/terminal-input/transcript.ts';
import { terminalInputOf } from '../../widgets/terminal-input/terminal-input.ts';
import { useComments } from './use-comments.ts';

/** A terminal's scrollback at the playhead. During a story, it shows the furthest instant played. */
export function useTranscript(
  id: string,
  printed: readonly LocalEntry[],
): Transcript & { readonly logs: readonly LogEvent[] } {
  const comments = useComments(id);
  const local = useMemo(() => [...printed, ...comments], [printed, comments]);
  const { player } = useSession();
  const known = useRef<{ readonly key: string; readonly logs: readonly LogEvent[] } | null>(null);
  const logs = useAtPlayhead((trace) => {
    const us = player.nowUs;
    const key = `${id} ${trace.cuts} ${trace.logCount(id, us)}`;
    if (known.current?.key !== key) known.current = { key, logs: trace.logsOf(id, us) };
    return known.current.logs;
  });
  const localCount = useAtPlayhead(() => local.filter(({ atUs }) => atUs <= player.nowUs).length);
  return useMemo(() => {
    const shown = local.toSorted((a, b) => a.atUs - b.atUs).slice(0, localCount);
    return { ...terminalTranscriptOf(logs, shown), logs };
  }, [logs, local, localCount]);
}

/** Why the running command has not finished. A replay has its own captions, so there is no status during one. */
export function useCommandStatus(running: LogEvent | null): CommandStatus | null {
  const session = useSession();
  const playing = useSessionState((state) => state.playing);
  const speed = useSessionState((state) => state.speed);
  const isLive = useSessionState((state) => state.isLive);
  const prompt = useSessionState((state) => (state.replay === null ? running : null));
  const read = useCallback(
    (trace: TraceWindow, playheadUs: number) =>
      prompt &&
      commandStatusOf(trace, prompt, {
        isLive,
        speed,
        playing,
        playheadUs,
        roster: session.state.roster,
        isRestored:
          playheadUs >= Math.floor(session.playhead.playedToUs) &&
          !terminalInputOf(session, prompt.source).downloads.isActive,
      }),
    [session, prompt, isLive, speed, playing],
  );
  return useThrottledAtPlayhead(read);
}
