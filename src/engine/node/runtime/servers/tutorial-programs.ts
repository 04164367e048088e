/** The programs of the tutorials and tasks on kubernetes.io. */
import { parseDurationUs } from '../../../../base/go/duration.ts';
import { lookupTable } from '../../../../base/lookup.ts';
import { quantityError, valueOf } from '../../../../kube/notation/quantity.ts';
import { type Clock, klogPrefix, milliTime } from '../../../os/http-servers/http-text.ts';
import { fixedResponse, listen, stderr, stdout, type Step, valueOfFlag } from '../../../os/program-steps.ts';
import type { Site } from '../../../wires/program.ts';
import { ends, fails, type Program, server } from '../program.ts';
import type { Launch, Server } from './launch.ts';

const clockOf = ({ nowEpochSeconds }: Launch, laterInUs = 0): Clock => ({
  epochSeconds: 0,
  nowUs: Math.round(nowEpochSeconds * 1_000_000) + laterInUs,
});

/** Go's flag package takes one dash or two. */
const goFlag = ({ argv }: Launch, name: string) =>
  valueOfFlag(argv, `--${name}`) ?? valueOfFlag(argv, `-${name}`);

const page = (body: string, more: Partial<Extract<Site, { kind: 'fixed' }>>): Site => ({
  kind: 'fixed',
  code: 200,
  body,
  ...more,
});

/** A shell starts Node.js, so SIGTERM does not reach it, and the Pod takes its whole grace period. */
const bootcamp: Server = (launch) => {
  const { hostname, version = [1], nowEpochSeconds } = launch;
  const body = `Hello Kubernetes bootcamp! | Running on: ${hostname} | v=${version[0]}\n`;
  const greeting = `Kubernetes Bootcamp App Started At: ${milliTime(clockOf(launch))} | Running On:  ${hostname} `;
  const log = { as: 'bootcamp', startedAtEpochSeconds: nowEpochSeconds } as const;
  return server([...stdout(greeting, ''), listen(8080, page(body, { type: 'text/plain', log }))], null);
};

const helloApp: Server = ({ env, hostname, version = [1] }) => {
  const port = Number(env.get('PORT')) || 8080;
  const body = `Hello, world!\nVersion: ${version[0]}.0.0\nHostname: ${hostname}\n`;
  return server([
    ...stderr(`$(nginx-date) Server listening on port ${port}`),
    listen(port, page(body, { log: { as: 'hello-app' } })),
  ]);
};

const guestbook: Server = ({ hostname }) => {
  const body = `<html>\n<head><title>Guestbook</title></head>\n<body>\n<h2>Guestbook</h2>\n<p>Served by ${hostname}. Kube Orrery does not simulate this page's form, which stores messages in Redis.</p>\n</body>\n</html>\n`;
  return server([
    ...stderr(
      '[mpm_prefork:notice] AH00163: Apache/2.4 (Debian) PHP configured -- resuming normal operations',
    ),
    listen(80, page(body, { type: 'text/html' })),
  ]);
};

const POD_VARIABLES = [
  ['node name', 'NODE_NAME'],
  ['pod name', 'POD_NAME'],
  ['pod namespace', 'POD_NAMESPACE'],
  ['pod IP', 'POD_IP'],
] as const;

const echoserver: Server = ({ env, version: [major = 1, minor = 10] = [] }) => {
  const pod = env.has('POD_NAME')
    ? POD_VARIABLES.map(([label, name]) => `${label}:\t${env.get(name) ?? ''}`)
    : [];
  return server([listen(8080, { kind: 'echo', text: { isOld: major === 1 && minor <= 4, pod } })]);
};

/** Its page adds up a million square roots. */
const hpaExample: Server = () =>
  server([
    ...stderr(
      "AH00558: apache2: Could not reliably determine the server's fully qualified domain name",
      '[mpm_prefork:notice] AH00163: Apache/2.4.10 (Debian) PHP/5.6.14 configured -- resuming normal operations',
    ),
    listen(80, page('OK!', { type: 'text/html', workInUs: 50_000 })),
  ]);

/** It keeps serving for a minute after SIGTERM. */
const serveHostname: Server = (launch) => {
  const port = Number(goFlag(launch, 'port')) || 9376;
  return server(
    [
      ...stderr(`$(nginx-date) Serving on port ${port}.`),
      listen(port, page(launch.hostname, { log: { as: 'serve-hostname' } })),
    ],
    null,
  );
};

/** Healthy for ten seconds. */
const liveness: Server = () =>
  server([
    listen(8080, fixedResponse('ok')),
    { do: 'sleep', inUs: 10_000_000 },
    listen(8080, fixedResponse('error: 10.', 500)),
  ]);

const netexec: Server = (launch) => {
  const port = Number(goFlag(launch, 'http-port')) || 8080;
  const udpPort = goFlag(launch, 'udp-port') ?? '8081';
  const prefix = klogPrefix(clockOf(launch), 'log.go:195');
  return server([
    ...stderr(`${prefix} Started HTTP server on port ${port}`),
    ...(udpPort === '-1' ? [] : stderr(`${prefix} Started UDP server on port  ${udpPort}`)),
    listen(port, { kind: 'agnhost' }),
  ]);
};

const testWebserver: Server = (launch) =>
  server([listen(Number(goFlag(launch, 'port')) || 80, { kind: 'files', root: '/', server: 'busybox' })]);

/** vish/stress, and `agnhost stress`. It allocates its memory chunk by chunk. */
function goStress(launch: Launch): Program {
  const [total, chunk] = [goFlag(launch, 'mem-total') ?? '0', goFlag(launch, 'mem-alloc-size') ?? '4Ki'];
  const pause = goFlag(launch, 'mem-alloc-sleep') ?? '1ms';
  const invalid = [total, chunk].find((text) => quantityError(text) !== undefined);
  if (invalid !== undefined)
    return fails(stderr(`panic: cannot parse '${invalid}': ${quantityError(invalid)}`), 2);
  const cores = Math.min(Math.max(0, Number(goFlag(launch, 'cpus')) || 0), 256);
  const bytes = valueOf(total);
  const reached = Math.min(bytes, launch.memoryLimitInBytes || bytes);
  const inUs = Math.floor(reached / Math.max(1, valueOf(chunk))) * (parseDurationUs(pause) ?? 1000);
  const line = (at: number, text: string, laterInUs = 0) =>
    `${klogPrefix(clockOf(launch, laterInUs), `main.go:${at}`)} ${text}`;
  const steps: Step[] = [
    ...stderr(
      line(
        26,
        `Allocating "${total}" memory, in "${chunk}" chunks, with a ${pause} sleep between allocations`,
      ),
      ...Array.from({ length: cores }, () => line(39, 'Spawning a thread to consume CPU')),
    ),
    { do: 'sleep', inUs },
    ...(reached < bytes ? [] : stderr(line(29, `Allocated "${total}" memory`, inUs))),
    ...(bytes === 0 ? [] : [{ do: 'hog', bytes } as const]),
  ];
  return { steps, onTerm: ends(2, 5_000), shell: null, cores };
}

const UNITS: Readonly<Record<string, number>> = lookupTable({ K: 2 ** 10, M: 2 ** 20, G: 2 ** 30 });

/** The default of `--vm-bytes`. */
const STRESS_IN_BYTES = 256 * 2 ** 20;

const stress: Server = (launch) => {
  if (launch.image?.repository.endsWith('/vish/stress')) return goStress(launch);
  const { argv } = launch;
  const countOf = (long: string, short: string) =>
    Number(valueOfFlag(argv, long) ?? valueOfFlag(argv, short)) || 0;
  const cpu = countOf('--cpu', '-c');
  const vm = countOf('--vm', '-m');
  const text = valueOfFlag(argv, '--vm-bytes') ?? '';
  const each = Number.parseFloat(text) * (UNITS[text.slice(-1).toUpperCase()] ?? 1) || STRESS_IN_BYTES;
  const steps: Step[] = [
    ...stdout(`stress: info: [1] dispatching hogs: ${cpu} cpu, 0 io, ${vm} vm, 0 hdd`),
    { do: 'sleep', inUs: 120_000 },
    ...(vm === 0 ? [] : [{ do: 'hog', bytes: vm * each } as const]),
  ];
  // With --vm-hang, a memory worker sleeps most of the time.
  const busyVm = valueOfFlag(argv, '--vm-hang') === undefined ? vm : 0;
  return { steps, onTerm: ends(0, 5_000), shell: null, cores: cpu + busyVm };
};

const AGNHOST = new Map<string, Server>([
  ['pause', () => server([])],
  ['liveness', liveness],
  ['netexec', netexec],
  ['serve-hostname', serveHostname],
  ['stress', goStress],
  ['test-webserver', testWebserver],
  [
    'grpc-health-checking',
    (launch) =>
      server([
        listen(Number(goFlag(launch, 'port')) || 5000, { kind: 'other' }, 'grpc'),
        listen(8080, fixedResponse('ok')),
      ]),
  ],
]);

/** For a name that other images use too. */
const onlyIn = (suffix: string, program: Server) => (launch: Launch) =>
  launch.image?.repository.endsWith(suffix) ? program(launch) : undefined;

export const TUTORIAL_PROGRAMS: readonly (readonly [string, (launch: Launch) => Program | undefined])[] = [
  ['agnhost', (launch) => AGNHOST.get(launch.argv[1] ?? 'pause')?.(launch)],
  ['echoserver', echoserver],
  ['gb-frontend', guestbook],
  ['goproxy', onlyIn('/goproxy', () => server([listen(8080)]))],
  ['hello-app', onlyIn('/hello-app', helloApp)],
  ['hello-go-gke', () => server([listen(80, page('{"message":"Hello"}\n', { type: 'application/json' }))])],
  ['hpa-example', hpaExample],
  ['kubernetes-bootcamp', bootcamp],
  ['node-hello', () => server([listen(8080, fixedResponse('Hello Kubernetes!'))], null)],
  ['serve_hostname', serveHostname],
  ['server', onlyIn('/liveness', liveness)],
  ['stress', stress],
  ['test-webserver', testWebserver],
];
