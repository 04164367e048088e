/** Test helper: a federation and the trace of all its clusters. */
import { cachedHost } from '../../../../../host/testing/cached-host.ts';
import type { Action } from '../../../../../protocol/action.ts';
import type { Command } from '../../../../../protocol/command.ts';
import type { Update } from '../../../../../protocol/update.ts';
import { TraceWindow } from '../../../../trace/trace-window.ts';
import type { WorldParts } from '../../../../pictures/federation/cluster-view.ts';

const SECOND = 1_000_000;

type Bare<T> = T extends { readonly id: number } ? Omit<T, 'id'> : never;

/** A federation, and the trace of all its clusters as the page gets it. */
export function tracedFederation() {
  const trace = new TraceWindow();
  let world: WorldParts = { roster: [], links: [] };
  const hear = (update: Update) => {
    if (update.kind === 'started') world = update;
    else if (update.kind === 'trace') trace.apply(update);
  };
  const host = cachedHost(hear);
  const send = (command: Bare<Command>) => host.handle({ ...command, id: 1 } as Command);
  const act = (action: Action) =>
    send({ kind: 'act', atUs: trace.frontierUs, playedToUs: trace.frontierUs, action });
  const pass = (seconds: number) => {
    const untilUs = trace.frontierUs + seconds * SECOND;
    while (trace.frontierUs < untilUs) send({ kind: 'run', untilUs, eventsMax: 20_000 });
  };
  const record = { version: 1, seed: 1, preset: 'federation', journal: [] } as const;
  send({ kind: 'start', record, untilUs: 12 * SECOND });
  return { trace, world, act, pass };
}
