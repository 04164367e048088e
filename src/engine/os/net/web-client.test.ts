import { expect, test } from 'vitest';
import { runUntil, scriptedPart, testSimulator } from '../../sim/testing/harness.ts';
import type { Context, Part } from '../../sim/part.ts';
import type { DnsMessage } from '../../wires/dns.ts';
import type { SocketEvent, Syscall } from '../../wires/syscall.ts';
import { fakeNetwork, fakeServer } from '../testing/fake-network.ts';
import { callWeb, handleWeb, NO_CALLS, type WebClient, type WebReply } from './web-client.ts';

const SECOND = 1_000_000;
const DNS = '10.96.0.10';
const PLACE = {
  kernel: 'network',
  address: '10.244.1.2',
  resolvConf: `search shop.svc.cluster.local svc.cluster.local\nnameserver ${DNS}\noptions ndots:5\n`,
  hosts: '127.0.0.1 localhost\n',
};

const call = (context: Context, body: Syscall) =>
  context.send({ to: 'network', wire: 'syscall', verb: body.call, label: '', body, role: 'event' });

/** Knows `web.shop.svc.cluster.local`. */
function nameServer(): Part {
  const part = scriptedPart('dns', (delivery, context) => {
    const event = delivery.kind === 'message' ? (delivery.body as SocketEvent) : undefined;
    if (event?.event !== 'data') return;
    const query = event.payload.body as DnsMessage;
    const { name = '', type } = query.questions[0] ?? {};
    const isKnown = name === 'web.shop.svc.cluster.local.';
    const answers = isKnown && type === 'A' ? [{ name, type, ttlInSeconds: 5, data: '10.244.1.3' }] : [];
    const body = { ...query, isResponse: true, rcode: isKnown ? 'NOERROR' : 'NXDOMAIN', answers };
    const payload = { verb: body.rcode, label: name, body };
    call(context, { call: 'send', socket: event.socket, payload, ends: true });
  });
  return {
    ...part,
    start: (disk, context) => {
      call(context, { call: 'listen', protocol: 'udp', address: DNS, port: 53 });
      return part.start(disk, context);
    },
  };
}

/** What became of a call to each address, and when. */
function play(addresses: readonly string[], silent: readonly string[] = []) {
  const got = new Map<string, { readonly reply: WebReply; readonly atSeconds: number }>();
  const caller: Part<WebClient> = {
    ...(scriptedPart('caller') as unknown as Part<WebClient>),
    start: (_disk, context) => {
      context.timer({ name: 'begin', afterInUs: SECOND });
      return NO_CALLS;
    },
    handle: (before, delivery, context) => {
      let client = before;
      if (delivery.kind === 'timer' && delivery.name === 'begin')
        for (const to of addresses) {
          const request = { method: 'GET', host: to, path: '/', headers: [], body: '' };
          client = callWeb(client, PLACE, { id: to, to, request, timeoutInUs: 10 * SECOND }, context).client;
        }
      const step = handleWeb(client, PLACE, delivery, context);
      const { result } = step;
      if (result !== null)
        got.set(result.id, { reply: result.reply, atSeconds: Math.round(context.nowUs / SECOND) });
      return step.client;
    },
  };
  const simulator = testSimulator([
    fakeNetwork(new Set(silent)),
    nameServer(),
    fakeServer('10.244.1.3', 80, ({ host }) => ({ code: 200, headers: [], body: host })),
    caller,
  ] as readonly unknown[] as readonly Part[]);
  runUntil(simulator, 60 * SECOND);
  expect((simulator.states[simulator.indexOf('caller')] as WebClient).pending.size).toBe(0);
  return got;
}

test('names are looked up with the search list of the Pod', () => {
  const got = play(['web:80', '10.244.1.3', 'nobody:80']);
  expect(got.get('web:80')?.reply).toMatchObject({ response: { code: 200, body: 'web:80' } });
  expect(got.get('10.244.1.3')?.reply).toMatchObject({ response: { code: 200 } });
  expect(got.get('nobody:80')?.reply).toEqual({
    error: `dial tcp: lookup nobody on ${DNS}:53: no such host`,
  });
});

test('whoever refuses, and whoever is silent', () => {
  const got = play(['10.244.1.3:81', '10.244.1.9:80'], ['10.244.1.9']);
  expect(got.get('10.244.1.3:81')?.reply).toEqual({
    error: 'dial tcp 10.244.1.3:81: connect: connection refused',
  });
  expect(got.get('10.244.1.9:80')).toEqual({ reply: { error: 'context deadline exceeded' }, atSeconds: 11 });
});
