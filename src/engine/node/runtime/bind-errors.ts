/** How each server reports that its port is in use. */
import { stderr, stdout, type Step } from '../../os/program-steps.ts';

const IN_USE = 'Address already in use';

type Failure = (host: string, port: number) => readonly Step[];

const exit = (code: number): Step => ({ do: 'exit', code });

/** nginx tries five times. */
const nginx: Failure = (host, port) => {
  const emergency = (text: string) => stderr(`$(nginx-date) [emerg] 1#1: ${text}`, `nginx: [emerg] ${text}`);
  const attempt: readonly Step[] = [
    ...emergency(`bind() to ${host}:${port} failed (98: ${IN_USE})`),
    ...stderr('$(nginx-date) [notice] 1#1: try again to bind() after 500ms'),
    { do: 'sleep', inUs: 500_000 },
  ];
  return [
    ...Array.from({ length: 5 }, () => attempt).flat(),
    ...emergency('still could not bind()'),
    exit(1),
  ];
};

const apache: Failure = (host, port) => [
  ...stderr(
    `(98)${IN_USE}: AH00072: make_sock: could not bind to address ${host}:${port}`,
    'no listening sockets available, shutting down',
    'AH00015: Unable to open logs',
  ),
  exit(1),
];

const redis: Failure = (host, port) => [
  ...stdout(
    `1:M # Warning: Could not create server TCP listening socket ${host.replace('0.0.0.0', '*')}:${port}: bind: ${IN_USE}`,
    `1:M # Failed listening on port ${port} (tcp), aborting.`,
  ),
  exit(1),
];

const postgres: Failure = (host, port) => [
  ...stderr(
    `LOG:  could not bind IPv4 address "${host}": ${IN_USE}`,
    `HINT:  Is another postmaster already running on port ${port}? If not, wait a few seconds and retry.`,
    'FATAL:  could not create any TCP/IP sockets',
  ),
  exit(1),
];

const mysql: Failure = (_, port) => [
  ...stderr(
    `[ERROR] [Server] Can't start server: Bind on TCP/IP port: ${IN_USE}`,
    `[ERROR] [Server] Do you already have another mysqld server running on port: ${port} ?`,
    '[ERROR] [Server] Aborting',
  ),
  exit(1),
];

const oneLine =
  (text: (port: number) => string, code = 1): Failure =>
  (_, port) => [...stderr(text(port)), exit(code)];

const FAILURES: readonly (readonly [name: RegExp, Failure])[] = [
  [/^nginx/, nginx],
  [/^(httpd-foreground|apache2|hpa-example)/, apache],
  [/^(redis|valkey)/, redis],
  [/^postgres/, postgres],
  [/^(mysqld|mariadbd)/, mysql],
  [
    /^python/,
    () => [...stderr('Traceback (most recent call last):', `OSError: [Errno 98] ${IN_USE}`), exit(1)],
  ],
  [/^(node|echo-server)/, oneLine((port) => `Error: listen EADDRINUSE: address already in use :::${port}`)],
  [/^mongod/, oneLine(() => `Error setting up listener: ${IN_USE}`, 48)],
  [/^memcached/, oneLine((port) => `failed to listen on TCP port ${port}: ${IN_USE}`, 71)],
  [
    /^rabbitmq/,
    oneLine(
      (port) =>
        `Failed to start Ranch listener on port ${port} for reason eaddrinuse (address already in use)`,
    ),
  ],
  [/^httpd$/, oneLine(() => `httpd: bind: ${IN_USE}`)],
  [/^nc$/, oneLine(() => `nc: bind: ${IN_USE}`)],
  [/^socat$/, oneLine((port) => `socat[1] E bind(5, {AF=2 0.0.0.0:${port}}, 16): ${IN_USE}`)],
];

/** The remaining servers are written in Go. */
const go = oneLine((port) => `listen tcp :${port}: bind: address already in use`);

export function addressInUseSteps(server: string, host: string, port: number): readonly Step[] {
  return (FAILURES.find(([name]) => name.test(server))?.[1] ?? go)(host, port);
}
