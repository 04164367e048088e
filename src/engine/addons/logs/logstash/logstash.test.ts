import { expect, test } from 'vitest';
import type { LogstashDetail } from '../../../../protocol/view-state.ts';
import { runUntil, scriptedPart, testSimulator } from '../../../sim/testing/harness.ts';
import type { Context, Part } from '../../../sim/part.ts';
import { fakeNetwork, fakeServer } from '../../../os/testing/fake-network.ts';
import { isBeatsAck, windowPayload } from '../../../wires/beats.ts';
import type { ServerConfig } from '../../../wires/program.ts';
import type { SocketEvent, Syscall } from '../../../wires/syscall.ts';
import type { WebResponse } from '../../../wires/web.ts';
import { createLogstashInContainer } from './logstash.ts';

const SECOND = 1_000_000;
const ADDRESS = '10.244.1.9';
const CONFIG = `input { beats { port => 5044 } }
filter { if [message] == "noise" { drop { } } }
output { elasticsearch { hosts => ["10.244.1.5:9200"] index => "logs-%{+YYYY.MM.dd}" } }`;

interface Line {
  readonly index?: { readonly _index: string };
  readonly message?: string;
}

const eventsOf = (messages: readonly string[]) =>
  messages.map((message) => ({ '@timestamp': '2026-01-05T23:59:59.000Z', message }));

/** A Beat that sends windows of messages, the next when one was acknowledged. */
function beat(
  windows: readonly (readonly string[])[],
  acks: (readonly [atSeconds: number, count: number])[],
): Part {
  let next = 0;
  const call = (context: Context, body: Syscall) =>
    context.send({ to: 'network', wire: 'syscall', verb: body.call, label: '', body, role: 'event' });
  const part = scriptedPart('beat', (delivery, context) => {
    if (delivery.kind === 'timer') {
      const to = { address: ADDRESS, port: 5044 };
      const own = { socket: 'b', protocol: 'tcp', address: '10.244.1.2' } as const;
      call(context, { call: 'connect', ...own, to, payload: windowPayload(eventsOf(windows[next] ?? [])) });
    }
    if (delivery.kind !== 'message') return;
    const event = delivery.body as SocketEvent;
    const body = event.event === 'data' ? event.payload.body : null;
    if (!isBeatsAck(body)) return;
    acks.push([Math.round(context.nowUs / SECOND), body.acked]);
    if (body.acked === 0) return;
    next += 1;
    const payload = windowPayload(eventsOf(windows[next] ?? []));
    if (next < windows.length) call(context, { call: 'send', socket: 'b', payload, ends: false });
  });
  return {
    ...part,
    start: (disk, context) => {
      context.timer({ name: 'begin', afterInUs: SECOND });
      return part.start(disk, context);
    },
  };
}

type Answer = (lines: readonly Line[], atSeconds: number) => WebResponse | undefined;
const items = (statuses: readonly number[]): WebResponse => ({
  code: 200,
  headers: [],
  body: JSON.stringify({
    errors: statuses.some((status) => status > 299),
    items: statuses.map((status) => ({ index: { status, error: { type: 'no', reason: 'not this one' } } })),
  }),
});
const messagesOf = (lines: readonly Line[]) => lines.flatMap(({ message }) => message ?? []);

function play(seconds: number, windows: readonly (readonly string[])[], answer: Answer, config = CONFIG) {
  const acks: (readonly [number, number])[] = [];
  const bulks: { readonly atSeconds: number; readonly lines: readonly Line[] }[] = [];
  const place: ServerConfig = {
    does: 'serve',
    container: 'logging/logstash-0/logstash',
    containerId: 'c1',
    kernel: 'network',
    machine: 'node-1',
    runtime: 'runtime',
    address: ADDRESS,
    hostname: 'logstash-0',
    argv: ['logstash'],
    resolver: 'glibc',
    resolvConf: '',
    hosts: '',
    listeners: [],
    isGraceful: true,
    files: { '/usr/share/logstash/pipeline/a.conf': config },
  };
  const { keeper: _keeper, ...part } = createLogstashInContainer({
    id: 'logstash',
    kind: 'logstash',
    config: place,
    links: [],
  });
  const said: string[] = [];
  const simulator = testSimulator([
    fakeNetwork(),
    fakeServer('10.244.1.5', 9200, ({ body }, atUs) => {
      const lines = body
        .trimEnd()
        .split('\n')
        .map((line) => JSON.parse(line) as Line);
      const atSeconds = Math.round(atUs / SECOND);
      bulks.push({ atSeconds, lines });
      return answer(lines, atSeconds);
    }),
    scriptedPart('runtime', (delivery) => {
      if (delivery.kind === 'timer') said.push(String(delivery.data));
    }),
    part,
    beat(windows, acks),
  ] as readonly unknown[] as readonly Part[]);
  runUntil(simulator, seconds * SECOND);
  const state = simulator.states[simulator.indexOf('logstash')];
  const detail = state === undefined ? null : part.viewState(state as never, simulator.nowUs).detail;
  return { acks, bulks, said, detail: detail as LogstashDetail };
}

test('events go into the index of their own day, without what a filter drops', () => {
  const { bulks, acks, detail } = play(5, [['a', 'noise', 'b']], (lines) =>
    items(messagesOf(lines).map(() => 201)),
  );
  expect(acks).toEqual([[1, 3]]);
  expect(bulks).toHaveLength(1);
  expect(bulks[0]?.lines[0]).toEqual({ index: { _index: 'logs-2026.01.05' } });
  expect(messagesOf(bulks[0]?.lines ?? [])).toEqual(['a', 'b']);
  expect(detail).toMatchObject({ inEvents: 3, outEvents: 2, droppedEvents: 1, refusedEvents: 0 });
});

test('what Elasticsearch is too busy for comes again, later and later; what it refuses does not', () => {
  const { bulks, said, detail } = play(20, [['busy', 'bad', 'good']], (lines, atSeconds) =>
    items(
      messagesOf(lines).map((message) =>
        message === 'bad' ? 400 : message === 'busy' && atSeconds < 6 ? 429 : 201,
      ),
    ),
  );
  expect(bulks.map(({ atSeconds, lines }) => [atSeconds, messagesOf(lines)])).toEqual([
    [1, ['busy', 'bad', 'good']],
    [3, ['busy']],
    [7, ['busy']],
  ]);
  expect(detail).toMatchObject({ outEvents: 2, refusedEvents: 1 });
  expect(said.join('\n')).toContain('Could not index event to Elasticsearch. {:status=>400');
});

test('while nobody takes its events the queue fills, and the Beat gets no acknowledgement but a sign of life', () => {
  const windows = Array.from({ length: 8 }, (_, i) => Array.from({ length: 100 }, (__, n) => `${i}/${n}`));
  const down = { code: 503, headers: [], body: '' };
  const { acks, detail } = play(30, windows, () => down);
  // Two workers hold a batch each, and as many events wait in the queue.
  expect(acks.filter(([, count]) => count > 0)).toHaveLength(5);
  expect(acks.filter(([, count]) => count === 0).length).toBeGreaterThan(3);
  expect(detail.queue).toEqual({ events: 250, max: 250 });
  expect(detail.workers.map(({ phase }) => phase)).toEqual(['resting', 'resting']);
  const again = play(60, windows, (lines, atSeconds) =>
    atSeconds < 20 ? down : items(messagesOf(lines).map(() => 201)),
  );
  expect(again.detail).toMatchObject({ inEvents: 800, outEvents: 800, waiting: 0 });
  const arrived = again.bulks
    .filter(({ atSeconds }) => atSeconds >= 20)
    .flatMap(({ lines }) => messagesOf(lines));
  expect(arrived.sort()).toEqual(windows.flat().sort());
});

test('a mistake in the pipeline ends it, and its log says where', () => {
  const { said, acks } = play(5, [['a']], () => undefined, 'input { beats { port = 5044 } }');
  expect(said.join('\n')).toContain(
    'Expected one of [ \\\\t\\\\r\\\\n], \\"#\\", \\"=>\\" at line 1, column 22',
  );
  expect(acks).toEqual([]);
});
