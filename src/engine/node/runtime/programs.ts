import { lookupTable } from '../../../base/lookup.ts';
import type { PartId, PartKind } from '../../../protocol/ids.ts';
import type { Catalogue, CatalogueImage, CatalogueProgram, Startup } from '../../os/catalogue.ts';
import {
  fixedResponse,
  listen,
  type OnTerm,
  stderr,
  stdout,
  type Step,
  valueOfFlag,
} from '../../os/program-steps.ts';
import type { CriContainerSpec } from '../../wires/cri.ts';
import type { StartupError } from './component-flags.ts';
import { type ConfigurationFiles, type NginxConfiguration, readNginx } from './nginx-configuration.ts';
import { withBindings } from './listeners.ts';
import { readOneLiner } from './one-liner.ts';
import { type Process, processOf, shellOf } from './shell.ts';
import type { Site } from '../../wires/program.ts';
import { CLIENTS, TOOLS } from './shell-utilities.ts';

/** What a container does: a list of steps, after which it just runs; or a shell. */
export interface Program {
  readonly steps: readonly Step[];
  /** Null: the process ignores SIGTERM, as PID 1 does without a handler, and only SIGKILL ends it. */
  readonly onTerm: OnTerm | null;
  readonly shell: Process | null;
  /** Asked to end, it first finishes what is under way: it ends by itself, not after a set time. */
  readonly isGraceful?: boolean;
  /** Cores that it keeps busy all the time. */
  readonly cores?: number;
  /** A shell that waits for input. */
  readonly prompt?: Process;
  /** The part of the world that is this program; there are no steps then. */
  readonly part?: PartId;
  /** A program that is modelled whole, as a kind of part of its own. */
  readonly whole?: {
    readonly kind: PartKind;
    /** Folders whose files it reads. */
    readonly reads: readonly string[];
    /** Folder of its data: what it leaves there is found by the next one, if a volume is mounted there. */
    readonly keeps?: string;
    /** Its command line where its entrypoint makes it. */
    readonly argv?: readonly string[];
  };
}

/** What a program finds where it starts. */
export interface StartupEnv {
  readonly files: ConfigurationFiles;
  readonly hostname: string;
}

export const EMPTY_STARTUP_ENV: StartupEnv = {
  files: { read: () => undefined, list: () => [] },
  hostname: '',
};

/** The program cannot be started at all: runc's words. */
interface StartFailure {
  readonly error: string;
}

const ends = (exitCode: number, afterInUs: number, ...lines: readonly string[]): OnTerm => ({
  exitCode,
  afterInUs,
  lines,
});

function server(steps: readonly Step[], onTerm: OnTerm | null = ends(0, 60_000)): Program {
  return { steps, onTerm, shell: null };
}

function fails(steps: readonly Step[], code = 1): Program {
  return { steps: [...steps, { do: 'exit', code }], onTerm: ends(143, 1_000), shell: null };
}

/** A program that the model has whole, as a part of its own; unless its command line keeps it from running. */
export function programOfPart(part: PartId, mistake?: StartupError): Program {
  if (mistake !== undefined)
    return fails([{ do: 'sleep', inUs: mistake.afterInUs }, ...stderr(mistake.line)]);
  const steps = stdout(
    `(Kube Orrery shows what ${part} does on its map and in its trace; its log is left out)`,
  );
  return { steps, onTerm: null, shell: null, part };
}

/** Where Apache's image keeps its pages. */
export const APACHE_ROOT = '/usr/local/apache2/htdocs';

/**
 * Of a program that we do not know we take it that it answers on the ports its manifest names. Its log says so: an empty one would look as if the real
 * program had nothing to say.
 */
const unknownServer = (what: string): readonly Step[] => [
  ...stdout(
    `(Kube Orrery does not know what ${what} does: it runs, answers on every port, and ends on SIGTERM)`,
  ),
  listen(0, fixedResponse('')),
];

const NGINX_START = [
  '/docker-entrypoint.sh: /docker-entrypoint.d/ is not empty, will attempt to perform configuration',
  '/docker-entrypoint.sh: Looking for shell scripts in /docker-entrypoint.d/',
  '/docker-entrypoint.sh: Launching /docker-entrypoint.d/10-listen-on-ipv6-by-default.sh',
  '10-listen-on-ipv6-by-default.sh: info: Getting the checksum of /etc/nginx/conf.d/default.conf',
  '10-listen-on-ipv6-by-default.sh: info: Enabled listen on IPv6 in /etc/nginx/conf.d/default.conf',
  '/docker-entrypoint.sh: Launching /docker-entrypoint.d/20-envsubst-on-templates.sh',
  '/docker-entrypoint.sh: Launching /docker-entrypoint.d/30-tune-worker-processes.sh',
  '/docker-entrypoint.sh: Configuration complete; ready for start up',
];

const NGINX_NOTICES = [
  'using the "epoll" event method',
  'nginx/1.27.5',
  'start worker processes',
  'start worker process 29',
  'start worker process 30',
];

/** It looks up all servers that its configuration names before it serves, and does not start without one. */
function lookUps({ hosts }: NginxConfiguration): readonly Step[] {
  return hosts.map(({ name, shown, where }) => {
    const why = `host not found in upstream "${shown}" ${where}`;
    return { do: 'look-up', name, otherwise: [`$(nginx-date) [emerg] 1#1: ${why}`, `nginx: [emerg] ${why}`] };
  });
}

const nginx: Maker = (_, __, { files }) => {
  const configuration = readNginx(files);
  if ('error' in configuration) {
    const complaint = stderr(
      `$(nginx-date) [emerg] 1#1: ${configuration.error}`,
      `nginx: [emerg] ${configuration.error}`,
    );
    return fails([...stdout(...NGINX_START), ...complaint]);
  }
  const { servers, upstreams } = configuration;
  const steps = [
    ...stdout(...NGINX_START),
    ...lookUps(configuration),
    ...stderr(...NGINX_NOTICES.map((text) => `$(nginx-date) [notice] 1#1: ${text}`)),
    ...[...new Set(servers.map(({ port }) => port))].map((port) =>
      listen(port, { kind: 'nginx', servers: servers.filter((one) => one.port === port), upstreams }),
    ),
  ];
  const goodbye = [
    '$(nginx-date) [notice] 1#1: signal 3 (SIGQUIT) received, shutting down',
    '$(nginx-date) [notice] 1#1: exit',
  ];
  return { ...server(steps, ends(0, 90_000, ...goodbye)), isGraceful: true };
};

function needsPassword(
  env: ReadonlyMap<string, string>,
  names: readonly string[],
  complaint: readonly string[],
  ready: readonly string[],
  port: number,
): Program {
  if (!names.some((name) => env.has(name))) return fails(stderr(...complaint));
  return server([{ do: 'sleep', inUs: 900_000 }, ...stderr(...ready), listen(port)], ends(0, 400_000));
}

const UNITS: Readonly<Record<string, number>> = lookupTable({ K: 2 ** 10, M: 2 ** 20, G: 2 ** 30 });

/** What each worker of `stress --vm` takes when nobody says how much. */
const STRESS_IN_BYTES = 256 * 2 ** 20;

function stress(argv: readonly string[]): Program {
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
  return { steps, onTerm: ends(0, 5_000), shell: null, cores: cpu + vm };
}

const HELLO = [
  '',
  'Hello from Docker!',
  'This message shows that your installation appears to be working correctly.',
  '',
];

type Maker = (argv: readonly string[], env: ReadonlyMap<string, string>, place: StartupEnv) => Program;

const apache: Maker = () => ({
  ...server([
    ...stderr(
      "AH00558: httpd: Could not reliably determine the server's fully qualified domain name",
      '[mpm_event:notice] AH00489: Apache/2.4.65 (Unix) configured -- resuming normal operations',
    ),
    listen(80, { kind: 'files', root: APACHE_ROOT, server: 'httpd' }),
  ]),
  isGraceful: true,
});

const redis: Maker = (argv) =>
  server(
    [
      ...stdout(
        '1:C * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo',
        '1:M * Server initialized',
        '1:M * Ready to accept connections tcp',
      ),
      listen(Number(valueOfFlag(argv, '--port')) || 6379, { kind: 'redis' }),
    ],
    ends(0, 30_000, '1:signal-handler Received SIGTERM scheduling shutdown...'),
  );

const postgres: Maker = (_, env) =>
  needsPassword(
    env,
    ['POSTGRES_PASSWORD', 'POSTGRES_HOST_AUTH_METHOD'],
    [
      'Error: Database is uninitialized and superuser password is not specified.',
      '       You must specify POSTGRES_PASSWORD to a non-empty value for the',
      '       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".',
    ],
    ['LOG:  database system is ready to accept connections'],
    5432,
  );

const mysql: Maker = (_, env) =>
  needsPassword(
    env,
    [
      'MYSQL_ROOT_PASSWORD',
      'MYSQL_ALLOW_EMPTY_PASSWORD',
      'MYSQL_RANDOM_ROOT_PASSWORD',
      'MARIADB_ROOT_PASSWORD',
    ],
    [
      '[ERROR] [Entrypoint]: Database is uninitialized and password option is not specified',
      '    You need to specify one of the following as an environment variable:',
      '    - MYSQL_ROOT_PASSWORD',
      '    - MYSQL_ALLOW_EMPTY_PASSWORD',
      '    - MYSQL_RANDOM_ROOT_PASSWORD',
    ],
    ['[Server] ready for connections.'],
    3306,
  );

const quietly =
  (...ports: readonly number[]): Maker =>
  () =>
    server(ports.map((port) => listen(port)));

/** The test image of Kubernetes; `liveness` is healthy for ten seconds, as the documentation's example wants it. */
const agnhost: Maker = (argv) => {
  const port = Number(valueOfFlag(argv, '--http-port') ?? valueOfFlag(argv, '--port') ?? 8080);
  switch (argv[1]) {
    case 'liveness':
      return server([
        listen(8080, fixedResponse('ok')),
        { do: 'sleep', inUs: 10_000_000 },
        listen(8080, fixedResponse('error: 10.', 500)),
      ]);
    case 'netexec':
      return server([
        ...stderr(`Started HTTP server on port ${port}`),
        listen(port, { kind: 'agnhost', command: 'netexec' }),
      ]);
    case 'serve-hostname':
      return server([
        ...stderr('Serving on port 9376.'),
        listen(9376, { kind: 'agnhost', command: 'serve-hostname' }),
      ]);
    case 'test-webserver':
      return server([listen(port, { kind: 'files', root: '/', server: 'busybox' })]);
    case 'grpc-health-checking':
      return server([
        listen(Number(valueOfFlag(argv, '--port')) || 5000, { kind: 'other' }, 'grpc'),
        listen(8080, fixedResponse('ok')),
      ]);
    default:
      return server([]);
  }
};

/** The page of the documentation's example for autoscaling adds up a million square roots. */
const hpaExample: Maker = () =>
  server([
    ...stderr(
      "AH00558: apache2: Could not reliably determine the server's fully qualified domain name",
      '[mpm_prefork:notice] AH00163: Apache/2.4.10 (Debian) PHP/5.6.14 configured -- resuming normal operations',
    ),
    listen(80, { kind: 'fixed', code: 200, body: 'OK!', type: 'text/html', workInUs: 50_000 }),
  ]);

/** hashicorp/http-echo: one text, whatever is asked. */
const httpEcho: Maker = (argv, env) => {
  const text = valueOfFlag(argv, '-text') ?? valueOfFlag(argv, '--text') ?? env.get('ECHO_TEXT');
  if (text === undefined) return fails(stderr('Missing -text option!'), 127);
  const where = valueOfFlag(argv, '-listen') ?? valueOfFlag(argv, '--listen') ?? ':5678';
  const port = Number(where.split(':').pop()) || 5678;
  return server([
    ...stdout(`$(nginx-date) [INFO] server is listening on ${where}`),
    listen(port, fixedResponse(`${text}\n`)),
  ]);
};

const echoServer: Maker = (_, env) => {
  const port = Number(env.get('PORT')) || 80;
  return server([...stdout(`Listening on port ${port}.`), listen(port, { kind: 'echo' })]);
};

/** Who asks whom in the shop: names of variables with the address of a Service. */
const SHOP = new Map([
  ['front', ['CART_URL', 'CATALOGUE_URL']],
  ['cart', ['PAYMENT_URL']],
  ['catalogue', []],
  ['payment', []],
]);

/** The model's own example: one image, a service by its first argument. */
const shop: Maker = (argv, env) => {
  const service = argv[1] ?? env.get('SERVICE') ?? '';
  const variables = SHOP.get(service);
  if (variables === undefined)
    return fails(stderr(`shop: there is no service "${service}"; use front, cart, catalogue or payment`), 2);
  const port = Number(env.get('PORT')) || 8080;
  const asks = variables.flatMap((name) => {
    const url = env.get(name);
    return url === undefined ? [] : [[name.replace('_URL', '').toLowerCase(), url] as const];
  });
  const missing = variables.filter((name) => !env.has(name));
  const notes = missing.map((name) => `shop: ${name} is not set: ${service} asks nobody there`);
  const site: Site = { kind: 'shop', service, asks };
  return {
    ...server([...stdout(...notes, `${service} listens on port ${port}`), listen(port, site)]),
    isGraceful: true,
  };
};

const HELLO_STEPS: readonly Step[] = [...stdout(...HELLO), { do: 'exit', code: 0 }];

/** Servers by the name of their binary. */
const SERVERS = new Map<string, Maker>([
  ['nginx', nginx],
  ['httpd-foreground', apache],
  ['apache2-foreground', apache],
  ['hpa-example', hpaExample],
  ['redis-server', redis],
  ['postgres', postgres],
  ['mysqld', mysql],
  ['mariadbd', mysql],
  ['hello', () => ({ steps: HELLO_STEPS, onTerm: null, shell: null })],
  ['stress', stress],
  ['pause', quietly()],
  ['agnhost', agnhost],
  ['http-echo', httpEcho],
  ['echo-server', echoServer],
  ['shop', shop],
  ['mongod', quietly(27017)],
  ['memcached', quietly(11211)],
  ['rabbitmq-server', quietly(5672, 15672)],
  [
    'traefik',
    () => server([listen(80, fixedResponse('404 page not found\n', 404)), listen(8080, fixedResponse('ok'))]),
  ],
]);

function catalogueProgram({ part }: CatalogueProgram, { steps, onTerm, ...rest }: Startup): Program {
  if (part === undefined) return server(steps, onTerm);
  return {
    ...server(steps, onTerm ?? null),
    isGraceful: true,
    whole: { kind: part.kind, reads: [], ...rest },
  };
}

function serverNamed(
  catalogue: Catalogue,
  name: string,
  image: CatalogueImage | undefined,
): Maker | undefined {
  const program = catalogue.programs.get(name);
  if (program === undefined || !(image?.repository ?? '').endsWith(program.onlyIn ?? ''))
    return SERVERS.get(name);
  return (argv, env) => catalogueProgram(program, program.start(argv, env));
}

const SHELLS = new Set(['sh', 'bash', 'ash', 'dash']);
const INTERPRETERS = new Set(['python', 'python3', 'node', 'perl', 'perl5', 'ruby', 'java', 'php']);

function interpreted(argv: readonly string[], cwd: string): Program {
  if (argv.length < 2) return { steps: [{ do: 'exit', code: 0 }], onTerm: null, shell: null };
  const steps = readOneLiner(argv);
  if (steps !== undefined) return { steps, onTerm: null, shell: null };
  if (argv.includes('http.server')) {
    const port = Number(argv[argv.indexOf('http.server') + 1]) || 8000;
    const from = valueOfFlag(argv, '--directory') ?? valueOfFlag(argv, '-d') ?? cwd;
    return server([listen(port, { kind: 'files', root: from, server: 'python' })], null);
  }
  return server(unknownServer(argv.join(' ')), null);
}

/** A shell or a tool that runs as PID 1 has no handler for SIGTERM unless it sets one, and the kernel applies no default action to PID 1. */
const asProcess = (shell: Process): Program => ({ steps: [], onTerm: null, shell });

/** busybox' own web server: `httpd -f -p 8080 -h /www`. */
const smallWebServer: Maker = (argv) =>
  server([
    listen(Number((valueOfFlag(argv, '-p') ?? '80').split(':').pop()) || 80, {
      kind: 'files',
      root: valueOfFlag(argv, '-h') ?? '/',
      server: 'busybox',
    }),
  ]);

/** `nc -l -p 8080`: whoever connects finds an open port. */
function listensWithNc(argv: readonly string[]): Program | undefined {
  if (!argv.some((word) => /^-\w*l/.test(word))) return undefined;
  const port = Number(valueOfFlag(argv, '-p') ?? argv.find((word) => /^\d+$/.test(word)));
  return server([listen(port || 0)], null);
}

function executableMissing(name: string): StartFailure {
  const why =
    name.startsWith('/') || name.startsWith('.')
      ? `exec: "${name}": stat ${name}: no such file or directory`
      : `exec: "${name}": executable file not found in $PATH`;
  return {
    error: `failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: ${why}`,
  };
}

/** In no image of the catalogue until somebody installs it. */
const ONLY_INSTALLED = new Set(['git', 'socat']);
const NETWORK_TOOLS = new Set(['curl', 'wget', 'nc', 'nslookup', 'ping', 'telnet']);
const ONLY_DEBIAN = new Set(['bash', 'curl', 'apt-get', 'apt']);

/** Programs that images of a kind do not have. */
function isMissing(name: string, { shell, tools = [] }: CatalogueImage): boolean {
  if (shell === 'none' || ONLY_INSTALLED.has(name)) return true;
  if (shell === 'busybox') return ONLY_DEBIAN.has(name) && !tools.includes(name);
  return name === 'apk' || (NETWORK_TOOLS.has(name) && !tools.includes(name));
}

/** Whether an image holds a program. Of an image that we do not know we take it that it holds what its manifest calls. */
export function holdsProgram(name: string, image: CatalogueImage | undefined): boolean {
  if (!image) return true;
  const own = [...image.entrypoint, ...image.cmd].map((word) => word.split('/').pop() ?? '');
  if (own.includes(name)) return true;
  if (isMissing(name, image)) return false;
  const client = CLIENTS.get(name);
  if (client) return own.includes(client.server);
  if (INTERPRETERS.has(name))
    return name === 'perl' || own.some((word) => name.startsWith(word.replace(/\d+$/, '')));
  return SHELLS.has(name) || TOOLS.has(name) || (name === 'httpd' && image.shell === 'busybox');
}

/** The argument vector: the Pod's command and args over the image's own. */
export function argvOf(spec: CriContainerSpec, image: CatalogueImage | undefined): readonly string[] {
  if (spec.command.length > 0) return [...spec.command, ...spec.args];
  return [...(image?.entrypoint ?? []), ...(spec.args.length > 0 ? spec.args : (image?.cmd ?? []))];
}

function shellProgram(
  argv: readonly string[],
  env: ReadonlyMap<string, string>,
  cwd: string,
  readScript: (path: string) => string | undefined,
  isOpen: boolean,
): Program {
  const flag = argv.findIndex((word) => /^-\w*c$/.test(word));
  const path = argv.find((word, i) => i > 0 && !word.startsWith('-'));
  if (flag > 0) return asProcess(shellOf(argv[flag + 1] ?? '', env, cwd));
  // Without a script the shell reads standard input: if that is closed, it is done.
  if (path === undefined && isOpen) return { ...server([], null), prompt: shellOf('', env, cwd) };
  if (path === undefined) return asProcess(shellOf('', env, cwd));
  const script = readScript(path);
  return asProcess(script === undefined ? processOf(['cat', path], env, cwd) : shellOf(script, env, cwd));
}

/** `socat TCP-LISTEN:80,fork …`: what it passes on goes nowhere. */
function listensWithSocat(argv: readonly string[]): Program | undefined {
  const port = /^tcp\d?-listen:(\d+)/i.exec(argv.find((word) => /^tcp\d?-listen:/i.test(word)) ?? '')?.[1];
  return port === undefined ? undefined : server([listen(Number(port))]);
}

const TOOLS_THAT_SERVE = new Map<string, (argv: readonly string[]) => Program | undefined>([
  ['nc', listensWithNc],
  ['socat', listensWithSocat],
  ['httpd', (argv) => smallWebServer(argv, new Map(), EMPTY_STARTUP_ENV)],
]);

/** The program that a command line starts. An unknown program just runs, and exits cleanly on SIGTERM. */
export function programOfArguments(
  catalogue: Catalogue,
  argv: readonly string[],
  image: CatalogueImage | undefined,
  env: ReadonlyMap<string, string>,
  cwd = '/',
  place = EMPTY_STARTUP_ENV,
  isOpen = false,
): Program | StartFailure {
  const readScript = place.files.read;
  const first = argv[0];
  if (first === undefined) return server(unknownServer('this image'), ends(0, 80_000));
  const name = first.split('/').pop() ?? first;
  const script = first.includes('/') ? readScript(first) : undefined;
  if (script) return asProcess(shellOf(script, env, cwd));
  if (!holdsProgram(name, image)) return executableMissing(first);
  if (SHELLS.has(name)) return shellProgram(argv, env, cwd, readScript, isOpen);
  const serving =
    serverNamed(catalogue, name, image)?.(argv, env, place) ?? TOOLS_THAT_SERVE.get(name)?.(argv);
  const bound = (program: Program) => ({ ...program, steps: withBindings(program.steps, name, argv) });
  if (serving) return bound(serving);
  if (TOOLS.has(name)) return asProcess(processOf(argv, env, cwd));
  return INTERPRETERS.has(name)
    ? bound(interpreted(argv, cwd))
    : server(unknownServer(first), ends(0, 80_000));
}

/** The variables that a container's processes begin with. */
export function environmentOf(spec: CriContainerSpec, hostname: string): ReadonlyMap<string, string> {
  const path = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
  return new Map([['PATH', path], ['HOSTNAME', hostname], ...spec.env, ['HOME', '/root']]);
}

/** An entrypoint script starts what follows it; flags alone are for the image's own program. nginx' script does not look. */
function behindEntrypoint(
  [script, ...argv]: readonly string[],
  image: CatalogueImage | undefined,
): readonly string[] {
  const [program] = image?.cmd ?? [];
  const isForProgram = argv[0]?.startsWith('-') && script !== '/docker-entrypoint.sh';
  return isForProgram && program !== undefined ? [program, ...argv] : argv;
}

/** What the container will do when it starts. */
export function programOf(
  catalogue: Catalogue,
  spec: CriContainerSpec,
  image: CatalogueImage | undefined,
  place: StartupEnv,
): Program | StartFailure {
  if (spec.pretends) return server(spec.pretends === 'to run' ? [] : [{ do: 'exit', code: 0 }]);
  const argv = argvOf(spec, image);
  const own = argv[0]?.endsWith('entrypoint.sh') && argv.length > 1 ? behindEntrypoint(argv, image) : argv;
  const env = environmentOf(spec, place.hostname);
  return programOfArguments(catalogue, own, image, env, spec.workingDir ?? '/', place, spec.stdin ?? false);
}
