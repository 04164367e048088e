import { describe, expect, it } from 'vitest';
import type { DnsRecord } from '../../../../kube/resolver/types.ts';
import { runUntil, scriptedPart, testSimulator } from '../../../sim/testing/harness.ts';
import type { Simulator } from '../../../sim/simulator.ts';
import type { Context, Delivery, Part } from '../../../sim/part.ts';
import { scriptedWriter, type ScriptedWrite } from '../../../client-go/testing/scripted-writer.ts';
import { fakeApiserver, type FakeApiserverOptions } from '../../../client-go/testing/fake-apiserver.ts';
import { type DnsMessage, queryOf } from '../../../wires/dns.ts';
import { createCoredns } from './coredns.ts';
import type { IncomingPacket, OutgoingPacket, ProcessIo } from './process-io.ts';
import { replyTo } from './reply.ts';
import type { CorednsState } from './state.ts';

const SECOND = 1_000_000;
const API = 'api';
const COREFILE = `.:53 {
    errors
    health {
       lameduck 5s
    }
    ready
    kubernetes cluster.local in-addr.arpa ip6.arpa {
       fallthrough in-addr.arpa ip6.arpa
    }
    prometheus :9153
    forward . /etc/resolv.conf
    cache 30
    loop
    reload
}
`;

/** Packets and files travel on the one wire that a test kernel has between such parts. */
interface Parcel {
  readonly kind: 'parcel';
  readonly incoming: IncomingPacket;
}

const post = (context: Context, to: string, incoming: IncomingPacket) =>
  context.send({
    to,
    wire: 'http',
    verb: 'DNS',
    label: incoming.kind,
    body: { kind: 'parcel', incoming } satisfies Parcel,
    role: 'event',
  });

const receive = (delivery: Delivery): IncomingPacket | null => {
  if (delivery.kind !== 'message' || (delivery.body as Parcel).kind !== 'parcel') return null;
  return (delivery.body as Parcel).incoming;
};

/** Port 53 elsewhere is the name server, every other address is the client. */
const outside: ProcessIo = {
  receive,
  print: (text, context) => void context.log('dns', 'stdout', text),
  fail: (context) => void context.note('exit', { code: 1 }),
  send: ({ kind, to, port, transport, message }: OutgoingPacket, context) => {
    if (kind === 'reply') post(context, 'client', { kind: 'reply', message });
    else if (to.ip === '192.0.2.1')
      post(context, 'upstream', {
        kind: 'request',
        from: { ip: '10.244.0.2', port },
        port: to.port,
        transport,
        message,
      });
    else if (to.ip === '10.244.0.2')
      post(context, 'dns', {
        kind: 'request',
        from: { ip: '10.244.0.2', port },
        port: to.port,
        transport,
        message,
      });
  },
};

type Ask =
  | readonly [atInSeconds: number, name: string, type?: string]
  | readonly [number, { readonly corefile: string }];

function client(asks: readonly Ask[]): Part {
  const part = scriptedPart('client', (delivery, context) => {
    if (delivery.kind !== 'timer') return;
    const [, what, type = 'A'] = asks[Number(delivery.name)] as Ask;
    if (typeof what !== 'string') return void post(context, 'dns', { kind: 'corefile', text: what.corefile });
    const question = {
      name: what,
      type,
      server: '10.96.0.10',
      transport: 'udp' as const,
      ednsSizeInBytes: null,
      isAuthenticDataAsked: false,
      timeoutInUs: SECOND,
    };
    const from = { ip: '10.244.0.9', port: 40_000 };
    const message = queryOf(question, Number(delivery.name));
    post(context, 'dns', { kind: 'request', from, port: 53, transport: 'udp', message });
  });
  return {
    ...part,
    start: (_disk, context) => {
      asks.forEach(([at], i) => context.timer({ name: String(i), afterInUs: at * SECOND }));
      return [];
    },
  } as Part;
}

/** A name server that knows one name; `isMute` makes it say nothing. */
function upstream(isMute: boolean): Part {
  return scriptedPart('upstream', (delivery, context) => {
    const incoming = receive(delivery);
    if (incoming?.kind !== 'request' || isMute) return;
    const { message } = incoming;
    const answers: DnsRecord[] = [
      { name: 'www.example.com.', type: 'A', ttlInSeconds: 300, data: '192.0.2.80' },
    ];
    const isKnown = message.questions[0]?.name === 'www.example.com.';
    const reply = replyTo(message, isKnown ? 'NOERROR' : 'NXDOMAIN', isKnown ? { answers } : {});
    post(context, 'dns', { kind: 'reply', message: reply });
  }) as Part;
}

const service = (name: string, clusterIP: string) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name, namespace: 'default' },
  spec: { clusterIP, ports: [{ name: 'http', port: 80, protocol: 'TCP' }] },
});

interface World {
  readonly asks: readonly Ask[];
  readonly writes?: readonly ScriptedWrite[];
  readonly corefile?: string;
  readonly resolvConf?: string;
  readonly isMute?: boolean;
  readonly intercept?: FakeApiserverOptions['intercept'];
}

function world({ asks, writes = [], corefile = COREFILE, intercept, ...rest }: World): Simulator {
  const initial = [
    ['/api/v1/namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'default' } }],
    ['/api/v1/services', service('web', '10.96.0.7')],
  ] as const;
  const dns = createCoredns({
    credential: 'system:serviceaccount:kube-system:coredns',
    id: 'dns',
    kind: 'runtime',
    machine: 'node-1',
    apiserver: API,
    ips: ['10.244.0.2'],
    corefile,
    resolvConf: rest.resolvConf ?? 'nameserver 192.0.2.1\n',
    outside,
  });
  const parts = [
    dns,
    fakeApiserver(API, { initial, ...(intercept ? { intercept } : {}) }),
    client(asks),
    upstream(rest.isMute ?? false),
    scriptedWriter(API, writes),
  ];
  return testSimulator(parts as never);
}

/** What it printed, and whether its process ended by itself. */
const outputOf = (simulator: Simulator) =>
  simulator.trace
    .events()
    .flatMap((event) => (event.kind === 'log' ? [event.text] : event.kind === 'note' ? [event.code] : []))
    .join('\n');

const stateOf = (simulator: Simulator) => simulator.states[0] as CorednsState;

/** What the client got, by the number of its question. */
function replies(simulator: Simulator): Readonly<Record<number, DnsMessage>> {
  const got = (simulator.states[2] as readonly Delivery[]).map(receive);
  return Object.fromEntries(
    got.flatMap((each) => (each?.kind === 'reply' ? [[each.message.id, each.message]] : [])),
  );
}

const said = (message: DnsMessage | undefined) =>
  message && `${message.rcode} ${message.answers.map(({ data }) => data).join()}`.trim();

describe('the part CoreDNS', () => {
  it('answers for Services as they come and go', () => {
    const simulator = world({
      asks: [
        [1, 'web.default.svc.cluster.local.'],
        [1, 'late.default.svc.cluster.local.'],
        [3, 'late.default.svc.cluster.local.'],
        [5, '8.0.96.10.in-addr.arpa.', 'PTR'],
      ],
      writes: [
        {
          atUs: 2 * SECOND,
          method: 'POST',
          path: '/api/v1/namespaces/default/services',
          body: service('late', '10.96.0.8'),
        },
      ],
      corefile: COREFILE.replace('cache 30\n', ''),
    });
    runUntil(simulator, 6 * SECOND);
    const got = replies(simulator);
    expect([0, 1, 2, 3].map((i) => said(got[i]))).toEqual([
      'NOERROR 10.96.0.7',
      'NXDOMAIN',
      'NOERROR 10.96.0.8',
      'NOERROR late.default.svc.cluster.local.',
    ]);
  });

  it('asks the name servers of its resolv.conf, and the cache the second time', () => {
    const simulator = world({
      asks: [
        [1, 'www.example.com.'],
        [3, 'WWW.example.com.'],
      ],
    });
    runUntil(simulator, 4 * SECOND);
    const got = replies(simulator);
    expect(said(got[0])).toBe('NOERROR 192.0.2.80');
    expect(got[1]?.answers[0]?.ttlInSeconds).toBe(29);
    const { server, waiting } = stateOf(simulator);
    // The first question to a name server was the one that looks for loops.
    expect([server.forwarded, server.forwarding, waiting.size]).toEqual([2, 0, 0]);
    const viewState = simulator.partAt(0).viewState(stateOf(simulator), simulator.nowUs);
    expect(viewState.rows).toContainEqual({ name: 'A WWW.example.com.', value: '192.0.2.80 (cache)' });
    expect(viewState.rows).toContainEqual({ name: 'dnsCacheHits', value: '1' });
  });

  it('gives up on a name server that says nothing after five seconds', () => {
    const simulator = world({ asks: [[1, 'www.example.com.']], isMute: true });
    runUntil(simulator, 6 * SECOND);
    expect(replies(simulator)[0]).toBeUndefined();
    runUntil(simulator, 8 * SECOND);
    expect(said(replies(simulator)[0])).toBe('SERVFAIL');
  });

  it('says nothing for five seconds without an API server, then that it failed', () => {
    const simulator = world({
      asks: [
        [2, 'web.default.svc.cluster.local.'],
        [7, 'web.default.svc.cluster.local.'],
      ],
      intercept: () => ({ code: 503, body: {} }),
    });
    runUntil(simulator, 8 * SECOND);
    const got = replies(simulator);
    expect(got[0]).toBeUndefined();
    expect(said(got[1])).toBe('SERVFAIL');
    expect(simulator.partAt(0).viewState(stateOf(simulator), simulator.nowUs).status).toBe('warning');
  });

  it('takes a new Corefile at its next look, and keeps the old one when that is wrong', () => {
    const simulator = world({
      asks: [
        [3, { corefile: COREFILE.replace('cluster.local', 'example.org') }],
        [4, 'web.default.svc.example.org.'],
        [50, 'web.default.svc.example.org.'],
        [51, { corefile: '. {\n  nosuch\n}\n' }],
        [100, 'web.default.svc.example.org.'],
      ],
    });
    runUntil(simulator, 101 * SECOND);
    const got = replies(simulator);
    expect([1, 2, 4].map((i) => said(got[i]))).toEqual([
      'NXDOMAIN',
      'NOERROR 10.96.0.7',
      'NOERROR 10.96.0.7',
    ]);
    expect(outputOf(simulator)).toMatch(
      /^\.:53\n\[INFO\] plugin\/reload: Running configuration SHA512 = [0-9a-f]{128}\nCoreDNS-1\.14\.2\n/m,
    );
    expect(outputOf(simulator)).toContain(
      "[ERROR] plugin/reload: Corefile changed but reload failed: /etc/coredns/Corefile:2 - Error during parsing: Unknown directive 'nosuch'",
    );
  });

  it('ends when its name server leads back to it', () => {
    const simulator = world({ asks: [], resolvConf: 'nameserver 10.244.0.2\n' });
    runUntil(simulator, SECOND);
    const { phase, failure } = stateOf(simulator);
    expect(outputOf(simulator).split('\n')).toContain('exit');
    expect(phase).toBe('ended');
    expect(failure).toMatch(
      /^\[FATAL\] plugin\/loop: Loop \(10\.244\.0\.2:\d+ -> :53\) detected for zone "\."/,
    );
  });

  it('does not begin with a Corefile that makes no sense, and says where', () => {
    const simulator = world({ asks: [], corefile: '.:53 {\n  cache soon later {\n    nosuch\n  }\n}\n' });
    runUntil(simulator, SECOND);
    expect(stateOf(simulator)).toMatchObject({
      phase: 'ended',
      failure:
        "plugin/cache: /etc/coredns/Corefile:3 - Error during parsing: Wrong argument count or unexpected line ending after 'nosuch'",
    });
  });

  it('goes on answering for five seconds after it was asked to end', () => {
    const simulator = world({
      asks: [
        [4, 'web.default.svc.cluster.local.'],
        [9, 'web.default.svc.cluster.local.'],
      ],
    });
    runUntil(simulator, 2 * SECOND);
    simulator.inject({ kind: 'fault', fault: { kind: 'stop', part: 'dns' } });
    runUntil(simulator, 10 * SECOND);
    const got = replies(simulator);
    expect([0, 1].map((i) => said(got[i]))).toEqual(['NOERROR 10.96.0.7', undefined]);
  });
});
