/** Identifies a replay in a link. */
import type { SharedReplay } from '../storage/shared-moment.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import type { Session } from './session.ts';
import type { Replay } from './state.ts';

/** The commands and faults that begin at an instant. */
export const promptsAt = (trace: TraceWindow, us: number): readonly Replay['prompt'][] =>
  trace.events
    .slice(trace.eventCount(us - 1), trace.eventCount(us))
    .filter((event) => event.kind === 'log' || event.kind === 'note')
    .filter((event) => (event.kind === 'log' ? event.stream === 'prompt' : event.code === 'root.fault'));

export function sharedReplayOf({ state: { replay }, wholeTrace }: Session): SharedReplay | undefined {
  if (replay === null) return undefined;
  const { atUs, id } = replay.prompt;
  const index = promptsAt(wholeTrace, atUs).findIndex((prompt) => prompt.id === id);
  return index < 0 ? undefined : { atUs, index, expansions: replay.story.expansions };
}
