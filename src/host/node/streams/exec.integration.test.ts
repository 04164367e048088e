import { afterAll, beforeAll, expect, it } from 'vitest';
import type { WebSocket } from 'ws';
import { LIMITS } from '../../../base/limits.ts';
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
    filter: {
      containers: [
        { ...container, command: ['sh', '-c', 'sort | tr a-z A-Z'], stdin: true, stdinOnce: true },
      ],
      restartPolicy: 'Never',
    },
    ticker: {
      containers: [{ ...container, command: ['sh', '-c', 'echo early; sleep 300; echo late'] }],
      restartPolicy: 'Never',
    },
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
  token?: string,
): Promise<Outcome> {
  return new Promise((resolve, reject) => {
    const socket = webSocketTo(api, `/api/v1/namespaces/default/pods/${query}`, protocol, token);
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
      streams.set(channel, (streams.get(channel) ?? '') + message.toString('latin1', 1));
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

it('passes binary data through unchanged, however it is split', async () => {
  const bytes = Buffer.concat([Buffer.from('é𐂀\uFFFD'), frame(Array.from({ length: 256 }, (_, i) => i))]);
  const { streams } = await exec('a/exec?command=cat&stdin=true&stdout=true', (socket) => {
    for (const byte of bytes) socket.send(frame([0, byte]));
    socket.send(frame([255, 0]));
  });
  expect(streams.get(1)).toBe(bytes.toString('latin1'));
});

it('refuses more input than the limit instead of truncating it', async () => {
  const { streams } = await exec('a/exec?command=cat&stdin=true&stdout=true', (socket) => {
    for (let i = 0; i < 3; i += 1) socket.send(Buffer.alloc(LIMITS.shellTextInBytes / 2));
    socket.send(frame([255, 0]));
  });
  expect(streams.get(1)).toBeUndefined();
  expect(streams.get(3)).toContain("Kube Orrery's limit");
});

it('says that it waits while standard input stays open', async () => {
  const { streams } = await exec('a/exec?command=cat&stdin=true&stdout=true&stderr=true', (socket) =>
    socket.once('message', () => socket.send(frame([255, 0]))),
  );
  expect(streams.get(2)).toContain('once standard input ends');
});

const TTY = 'stdin=true&stdout=true&tty=true';
const typing = (keys: string) => (socket: WebSocket) => socket.send(frame([0, ...Buffer.from(keys)]));

it('runs pasted lines in order, keeping the directory, variables and the exit code', async () => {
  const keys = 'cd /tmp\rA=7\rfalsy\u007Fe\r\u001B[Aecho $A $? $(pwd)\rexit 3\r';
  const { streams } = await exec(`a/exec?command=sh&${TTY}`, typing(keys));
  expect(streams.get(1)?.split('\r\n')).toEqual([
    '/ # cd /tmp',
    '/tmp # A=7',
    '/tmp # falsy\b \be',
    '/tmp # echo $A $? $(pwd)',
    '7 1 /tmp',
    '/tmp # exit 3',
    '',
  ]);
  expect(JSON.parse(streams.get(3) ?? '')).toMatchObject({ details: { causes: [{ message: '3' }] } });
});

it('reads more lines for a here-document or a function, and gives commands no input', async () => {
  const keys = 'cat > /tmp/note <<EOF\r  two\rEOF\rshow() {\rcat /tmp/note\r}\rcat\rshow\r\u0004';
  const { streams } = await exec(`a/exec?command=sh&${TTY}`, typing(keys));
  expect(streams.get(1)).toMatch(/<<EOF\r\n> {3}two\r\n> EOF\r\n.*# cat\r\n\/ # show\r\n {2}two\r\n/s);
});

it('survives a syntax error, and interrupts a command with Ctrl+C', async () => {
  const { streams } = await exec(`a/exec?command=sh&${TTY}`, (socket) => {
    let screen = '';
    socket.on('message', (message: Buffer) => {
      screen += message.toString('utf8', 1);
      if (screen.endsWith('sleep 3000\r\n')) typing('\u0003echo after\r\u0004')(socket);
    });
    typing('fi\rsleep 3000\r')(socket);
  });
  expect(streams.get(1)).toMatch(/syntax error.*\^C\r\n\/ # echo after\r\nafter\r\n/s);
});

it.each([
  ['in a shell', `command=sh&${TTY}`, 'ping 127.0.0.1\r', /seq=0.*\^C\r\n\/ # \r\n$/s],
  ['as the command', `command=ping&command=127.0.0.1&${TTY}`, '', /seq=0.*\^C$/s],
])('streams the output of ping %s, until Ctrl+C', async (_, query, keys, screen) => {
  const { streams } = await exec(`a/exec?${query}`, (socket) => {
    socket.on('message', (message: Buffer) => message.includes('seq=0') && typing('\u0003\u0004')(socket));
    typing(keys)(socket);
  });
  expect(streams.get(1)).toMatch(screen);
});

it('opens a shell for the command that k9s uses, and runs any other command at once', async () => {
  const script = (text: string) => `a/exec?command=sh&command=-c&command=${encodeURIComponent(text)}&${TTY}`;
  const shell = await exec(script('command -v bash >/dev/null && exec bash || exec sh'), typing('\u0004'));
  expect(shell.streams.get(1)).toBe('/ # \r\n');
  expect((await exec(script('echo echo hi | sh'))).streams.get(1)).toBe('hi\r\n');
});

it('needs the create verb, and shows no prompt to a user without it', async () => {
  const rbac = '/apis/rbac.authorization.k8s.io/v1/namespaces/default';
  const metadata = { name: 'exec' };
  const rules = [{ apiGroups: [''], resources: ['pods/exec'], verbs: ['get'] }];
  const subjects = [{ kind: 'ServiceAccount', name: 'default' }];
  await fetchFrom(api, `${rbac}/roles`, { body: { metadata, rules } });
  await fetchFrom(api, `${rbac}/rolebindings`, {
    body: { metadata, subjects, roleRef: { kind: 'Role', name: 'exec' } },
  });
  const issued = await fetchFrom(api, '/api/v1/namespaces/default/serviceaccounts/default/token', {
    body: {},
  });
  const { token } = ((await issued.json()) as { status: { token: string } }).status;
  for (const target of [`a/exec?command=sh&${TTY}`, 'ticker/attach?stdout=true'])
    expect(await exec(target, undefined, undefined, token)).toMatchObject({
      code: 403,
      body: expect.stringContaining('cannot create resource'),
    });
});

it('attaches to the output of a program that is not a shell', async () => {
  const { streams } = await exec('ticker/attach?stdout=true', () => {
    cluster.advance(300_000_000);
  });
  expect(streams.get(1)).toBe('late\n');
});

it('pipes input to an attached script, and says so if a program cannot take it', async () => {
  const pipe = (socket: WebSocket) => {
    typing('b\na\n')(socket);
    socket.send(frame([255, 0]));
  };
  const streams = 'stdin=true&stdout=true&stderr=true';
  expect((await exec(`filter/attach?${streams}`, pipe)).streams.get(1)).toBe('A\nB\n');
  const ignored = await exec(`a/attach?${streams}`, (socket) => {
    pipe(socket);
    socket.on('message', () => socket.close());
  });
  expect(ignored.streams.get(2)).toContain('not simulated');
});

it("types to the container's own shell, whose exit ends the container", async () => {
  const { streams } = await exec(`open/attach?${TTY}`, typing('A=7; cd /tmp; echo hi\r(exit 1)\rexit $A\r'));
  expect(streams.get(1)).toBe('/ # A=7; cd /tmp; echo hi\r\nhi\r\n/tmp # (exit 1)\r\n/tmp # exit $A\r\n');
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
