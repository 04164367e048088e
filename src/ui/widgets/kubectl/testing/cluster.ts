import { cachedHost } from '../../../../host/testing/cached-host.ts';
import type { TraceEvent } from '../../../../protocol/trace.ts';

const BOOTED_AT_US = 4_000_000;

/** A booted cluster, as a function that types a line and answers what happened in the time after it. */
export function cluster(files: Readonly<Record<string, string>>) {
  let events: TraceEvent[] = [];
  let us = BOOTED_AT_US;
  const host = cachedHost((update) => {
    if (update.kind === 'trace') events = events.concat(update.events);
  });
  const record = { version: 1, release: '', seed: 42, preset: 'standard', journal: [] } as const;
  host.handle({ kind: 'start', id: 1, record, untilUs: us });
  return (line: string, forUs: number): readonly TraceEvent[] => {
    events = [];
    const action = { kind: 'kubectl', session: 't1', line, files } as const;
    host.handle({ kind: 'act', id: 2, atUs: us, playedToUs: us, action });
    us += forUs;
    host.handle({ kind: 'run', id: 3, untilUs: us, eventsMax: Number.MAX_SAFE_INTEGER });
    return events;
  };
}
