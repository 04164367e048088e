/** Identifies a chapter in a link. */
import type { SharedReplay } from '../storage/shared-moment.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { type Prompt, promptsIn } from './player/chapters.ts';
import type { Session } from './session.ts';

/** The actions that begin at an instant. Links count them, and earlier releases knew only commands and faults. */
export function promptsAt(trace: TraceWindow, us: number): readonly Prompt[] {
  const first = trace.events
    .slice(trace.eventCount(us - 1), trace.eventCount(us))
    .filter((event) => event.kind === 'log' || event.kind === 'note')
    .filter((event) => (event.kind === 'log' ? event.stream === 'prompt' : event.code === 'root.fault'));
  return [...first, ...promptsIn(trace).filter((prompt) => prompt.atUs === us && !first.includes(prompt))];
}

export function sharedReplayOf({ state: { replay }, wholeTrace }: Session): SharedReplay | undefined {
  if (replay === null) return undefined;
  const { atUs, id } = replay.prompt;
  const index = promptsAt(wholeTrace, atUs).findIndex((prompt) => prompt.id === id);
  return index < 0 ? undefined : { atUs, index, expansions: [] };
}
