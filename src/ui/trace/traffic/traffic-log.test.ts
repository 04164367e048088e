import { expect, test } from 'vitest';
import type { HopEvent } from '../../../protocol/trace.ts';
import { CLIENTS, TrafficLog } from './traffic-log.ts';

const POD = 'process/node-2/default/web/nginx';

/** One request through node-1 to a Pod on node-2: from, to, verb, sent and arrived. */
const WAY = [
  [CLIENTS, 'kernel/node-1', 'SYN', 0, 200],
  ['kernel/node-1', 'kernel/node-2', 'SYN', 200, 400],
  ['kernel/node-2', 'kernel/node-1', 'SYN-ACK', 400, 600],
  ['kernel/node-1', CLIENTS, 'SYN-ACK', 600, 800],
  [CLIENTS, 'kernel/node-1', 'GET', 800, 1_000],
  ['kernel/node-1', 'kernel/node-2', 'GET', 1_000, 1_200],
  ['kernel/node-2', POD, 'GET', 1_200, 1_250],
  [POD, 'kernel/node-2', '200', 1_600, 1_650],
  ['kernel/node-2', 'kernel/node-1', '200', 1_650, 1_850],
  ['kernel/node-1', CLIENTS, '200', 1_850, 2_050],
] as const;

function logOf(way: readonly (readonly [string, string, string, number, number])[]): TrafficLog {
  const log = new TrafficLog();
  way.forEach(([from, to, verb, atUs, dueAtUs], i) => {
    const hop: HopEvent = {
      kind: 'hop',
      id: i + 1,
      atUs,
      dueAtUs,
      cause: 0,
      background: false,
      from,
      to,
      wire: from === POD || to === POD ? 'syscall' : 'packet',
      verb,
      label: '/',
      role: i === 0 ? 'request' : 'event',
      exchange: 1,
      subject: '',
      sizeInBytes: 0,
    };
    log.addHop(hop, undefined);
  });
  return log;
}

const carriers = (log: TrafficLog, us: number) =>
  log.carriersAt(us, () => true).map(({ verb, to }) => `${verb} ${to}`);

test('one request is one message at every instant, and none while its connection opens', () => {
  const log = logOf(WAY);
  expect([100, 700, 900, 1_100, 1_400, 1_700, 1_900, 2_050].map((us) => carriers(log, us))).toEqual([
    [],
    [],
    ['GET kernel/node-1'],
    ['GET kernel/node-2'],
    [`GET ${POD}`],
    ['200 kernel/node-1'],
    ['200 clients'],
    [],
  ]);
});

test('who knocks where nobody is stands there', () => {
  const log = logOf(WAY.slice(0, 1));
  expect(carriers(log, 1_000)).toEqual([]);
  expect(carriers(log, 5_000)).toEqual(['SYN kernel/node-1']);
});

test('a future that is dropped is forgotten', () => {
  const log = logOf(WAY);
  log.cut(1_000);
  expect(carriers(log, 1_100)).toEqual(['GET kernel/node-1']);
  expect(log.hops).toHaveLength(5);
});
