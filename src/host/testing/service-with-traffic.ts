/**
 * Test fixture: a host whose world has a Deployment behind a NodePort Service, for tests that send it
 * traffic.
 */
import type { Action } from '../../protocol/action.ts';
import type { Command } from '../../protocol/command.ts';
import type { ObjectAt, TraceUpdate, Update } from '../../protocol/update.ts';
import { cachedHost } from './cached-host.ts';

type Bare<T> = T extends { readonly id: number } ? Omit<T, 'id'> : never;

/** A host whose world has a Deployment behind a Service with a port on every node, and people outside who may ask it. */
export interface ServiceWithTraffic {
  /** Everything that was posted. */
  readonly posted: Update[];
  /** Carries out a command, and answers with what came of it. */
  readonly send: (command: Bare<Command>) => readonly Update[];
  /** Lets time pass, a tenth of a second after the other, and answers with what was told of it. */
  readonly pass: (seconds: number) => readonly TraceUpdate[];
  readonly act: (action: Action) => readonly Update[];
  /** People outside begin to send so many requests a second. */
  readonly ask: (perSecond: number) => void;
  readonly nowUs: () => number;
}

export const tracesIn = (updates: readonly Update[]): readonly TraceUpdate[] =>
  updates.filter((update): update is TraceUpdate => update.kind === 'trace');

export function serviceWithTraffic(replicas = 3): ServiceWithTraffic {
  const posted: Update[] = [];
  const host = cachedHost((update) => posted.push(update));
  let id = 0;
  const send = (command: Bare<Command>): readonly Update[] => {
    const from = posted.length;
    id += 1;
    host.handle({ ...command, id } as Command);
    return posted.slice(from);
  };
  const nowUs = (): number => tracesIn(posted).at(-1)?.frontierUs ?? 0;
  const act = (action: Action) => send({ kind: 'act', atUs: nowUs(), playedToUs: nowUs(), action });
  const pass = (seconds: number): readonly TraceUpdate[] => {
    const from = posted.length;
    const untilUs = nowUs() + seconds * 1_000_000;
    while (nowUs() < untilUs)
      send({ kind: 'run', untilUs: Math.min(untilUs, nowUs() + 100_000), eventsMax: 20_000 });
    return tracesIn(posted.slice(from));
  };
  const kubectl = (line: string) => act({ kind: 'kubectl', session: 't1', line });
  const objectNow = (key: string) =>
    tracesIn(posted)
      .flatMap(({ objects }): readonly ObjectAt[] => objects)
      .findLast((object) => object.key === key)?.object;
  const record = { version: 1, seed: 7, preset: 'standard', journal: [] } as const;
  send({ kind: 'start', record, untilUs: 12_000_000 });
  kubectl(`kubectl create deployment web --image=nginx:1.27 --replicas=${replicas}`);
  pass(12);
  kubectl('kubectl expose deployment web --port=80 --type=NodePort');
  pass(2);
  const { spec } = objectNow('services/default/web') as { spec: { ports: readonly { nodePort: number }[] } };
  const { status } = objectNow('nodes/node-1') as { status: { addresses: readonly { address: string }[] } };
  const url = `http://${status.addresses[0]?.address}:${spec.ports[0]?.nodePort}/`;
  const ask = (perSecond: number): void => {
    act({ kind: 'traffic', traffic: { url, perSecond, keptConnections: 0, headers: [] } });
  };
  return { posted, send, pass, act, ask, nowUs };
}
