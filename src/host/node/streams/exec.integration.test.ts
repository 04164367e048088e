import { afterAll, beforeAll, expect, it } from 'vitest';
import type { WebSocket } from 'ws';
import { type ApiServer, openApi } from '../api-server.ts';
import { Cluster } from '../cluster.ts';
import { closeEndpoint, fetchFrom, webSocketTo } from '../testing/endpoint.ts';

let cluster: Cluster;
let api: ApiServer;

beforeAll(async () => {
  cluster = new Cluster({ preset: 'nodes-1', seed: 42, speed: 1 });
  api = await openApi(cluster, 0);
  const container = { name: 'c', image: 'busybox:1.37' };
  const specs = {
    a: { containers: [{ ...container, command: ['sleep', '3600'] }] },
    open: { containers: [{ ...container, stdin: true, tty: true }], restartPolicy: 'Never' },
  };
  for (const [name, spec] of Object.entries(specs))
    await fetchFrom(api, '/api/v1/namespaces/default/pods', {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec }),
    });
  cluster.advance(20_000_000);
});

afterAll(() => {
  cluster.close();
  closeEndpoint(api);
});

const frame = (bytes: readonly number[]) => Buffer.from(bytes);

interface Outcome {
  readonly code: number;
  readonly streams: ReadonlyMap<number, string>;
  readonly body: string;
}

function exec(
  query: string,
  talk: (socket: WebSocket) => void = () => {},
  protocol = 'v5.channel.k8s.io',
): Promise<Outcome> {
  return new Promise((resolve, reject) => {
    const socket = webSocketTo(api, `/api/v1/namespaces/default/pods/${query}`, protocol);
    const streams = new Map<number, string>();
    socket.on('error', reject);
    socket.on('unexpected-response', (_, response) => {
      let body = '';
      response.on('data', (chunk: Buffer) => (body += chunk.toString()));
      response.on('end', () => resolve({ code: response.statusCode ?? 0, streams, body }));
    });
    socket.on('open', () => talk(socket));
    socket.on('message', (message: Buffer) => {
      const [channel = 0] = message;
      streams.set(channel, (streams.get(channel) ?? '') + message.toString('utf8', 1));
    });
    socket.on('close', () => resolve({ code: 101, streams, body: '' }));
  });
}

it('runs a command and ends with its status', async () => {
  const { code, streams } = await exec(
    'a/exec?command=sh&command=-c&command=echo+hi%3B+echo+no+%3E%262%3B+exit+3&stdout=true&stderr=true',
  );
  expect(code).toBe(101);
  expect([streams.get(1), streams.get(2)]).toEqual(['hi\n', 'no\n']);
  expect(JSON.parse(streams.get(3) ?? '')).toMatchObject({
    reason: 'NonZeroExitCode',
    details: { causes: [{ reason: 'ExitCode', message: '3' }] },
  });
});

it('hands standard input to the command', async () => {
  const { streams } = await exec('a/exec?command=sh&stdin=true&stdout=true', (socket) => {
    socket.send(frame([0, ...Buffer.from('echo $((6 * 7))')]));
    socket.send(frame([255, 0]));
  });
  expect(streams.get(1)).toBe('42\n');
  expect(JSON.parse(streams.get(3) ?? '')).toMatchObject({ status: 'Success' });
});

it('joins fragmented messages, and disconnects a client whose message is too large', async () => {
  const fragmented = await exec('a/exec?command=sh&stdin=true&stdout=true', (socket) => {
    socket.send(frame([0, ...Buffer.from('echo he')]), { fin: false });
    socket.send(Buffer.from('llo'));
    socket.send(frame([255, 0]));
  });
  expect(fragmented.streams.get(1)).toBe('hello\n');
  const tooLarge = await exec('a/exec?command=sh&stdin=true&stdout=true', (socket) => {
    socket.send(Buffer.alloc(5 * 1024 * 1024));
    socket.send(frame([255, 0]));
  });
  expect(tooLarge.streams.size).toBe(0);
});

it('is a terminal when one is asked for', async () => {
  const { streams } = await exec('a/exec?command=sh&stdin=true&stdout=true&tty=true', (socket) => {
    socket.send(frame([0, ...Buffer.from('cd /tmp\r')]));
    setTimeout(() => socket.send(frame([0, ...Buffer.from('pwd\r')])), 300);
    setTimeout(() => socket.send(frame([0, ...Buffer.from('exit\r')])), 600);
  });
  expect(streams.get(1)).toBe('/ # cd /tmp\r\n/tmp # pwd\r\n/tmp\r\n/tmp # exit\r\n');
});

it('types to the shell that a container began with, and ends it', async () => {
  const { streams } = await exec('open/attach?stdin=true&stdout=true&tty=true', (socket) => {
    socket.send(frame([0, ...Buffer.from('A=7; echo hi\r')]));
    setTimeout(() => socket.send(frame([0, ...Buffer.from('exit $A\r')])), 300);
  });
  expect(streams.get(1)).toBe('/ # A=7; echo hi\r\nhi\r\n/ # exit $A\r\n');
  cluster.advance(5_000_000);
  const pod = await (await fetchFrom(api, '/api/v1/namespaces/default/pods/open')).json();
  expect(pod).toMatchObject({
    status: { phase: 'Failed', containerStatuses: [{ state: { terminated: { exitCode: 7 } } }] },
  });
  expect(await (await fetchFrom(api, '/api/v1/namespaces/default/pods/open/log')).text()).toBe('hi\n');
});

it('refuses in plain HTTP what cannot be', async () => {
  expect(await exec('nope/exec?command=ls')).toMatchObject({ code: 404 });
  const missing = await exec('a/exec?command=ls&container=x');
  expect(missing).toMatchObject({
    code: 400,
    body: expect.stringContaining('container x is not valid for pod a'),
  });
  expect(await exec('a/exec?command=ls', undefined, 'other')).toMatchObject({ code: 400 });
});
