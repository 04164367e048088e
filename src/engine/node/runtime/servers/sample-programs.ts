/** Test and demo programs. */
import { lookupTable } from '../../../../base/lookup.ts';
import { fixedResponse, listen, stderr, stdout, type Step, valueOfFlag } from '../../../os/program-steps.ts';
import type { DatabaseTarget, Site } from '../../../wires/program.ts';
import { ends, fails, server } from '../program.ts';
import type { Server } from './launch.ts';

const UNITS: Readonly<Record<string, number>> = lookupTable({ K: 2 ** 10, M: 2 ** 20, G: 2 ** 30 });

/** The default of `--vm-bytes`. */
const STRESS_IN_BYTES = 256 * 2 ** 20;

export const stress: Server = ({ argv }) => {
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
};

const HELLO = [
  '',
  'Hello from Docker!',
  'This message shows that your installation appears to be working correctly.',
  '',
];

export const portsOnly =
  (...ports: readonly number[]): Server =>
  () =>
    server(ports.map((port) => listen(port)));

export const memcached: Server = ({ argv }) =>
  server([listen(Number(valueOfFlag(argv, '-p') ?? valueOfFlag(argv, '--port')) || 11_211)]);

/** The test image of Kubernetes; `liveness` is healthy for ten seconds, as the documentation's example wants it. */
export const agnhost: Server = ({ argv }) => {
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
export const hpaExample: Server = () =>
  server([
    ...stderr(
      "AH00558: apache2: Could not reliably determine the server's fully qualified domain name",
      '[mpm_prefork:notice] AH00163: Apache/2.4.10 (Debian) PHP/5.6.14 configured -- resuming normal operations',
    ),
    listen(80, { kind: 'fixed', code: 200, body: 'OK!', type: 'text/html', workInUs: 50_000 }),
  ]);

/** hashicorp/http-echo: one text, whatever is asked. */
export const httpEcho: Server = ({ argv, env }) => {
  const text = valueOfFlag(argv, '-text') ?? valueOfFlag(argv, '--text') ?? env.get('ECHO_TEXT');
  if (text === undefined) return fails(stderr('Missing -text option!'), 127);
  const where = valueOfFlag(argv, '-listen') ?? valueOfFlag(argv, '--listen') ?? ':5678';
  const port = Number(where.split(':').pop()) || 5678;
  return server([
    ...stdout(`$(nginx-date) [INFO] server is listening on ${where}`),
    listen(port, fixedResponse(`${text}\n`)),
  ]);
};

export const echoServer: Server = ({ env }) => {
  const port = Number(env.get('PORT')) || 80;
  return server([...stdout(`Listening on port ${port}.`), listen(port, { kind: 'echo' })]);
};

/** Each service's dependencies, as the variables that hold their URLs. */
const SHOP = new Map([
  ['front', ['CART_URL', 'CATALOGUE_URL']],
  ['cart', ['PAYMENT_URL']],
  ['catalogue', []],
  ['payment', []],
  ['orders', []],
]);

const databaseIn = (env: ReadonlyMap<string, string>): DatabaseTarget => ({
  host: env.get('DB_HOST') ?? 'localhost',
  user: env.get('DB_USER') ?? 'postgres',
  password: env.get('DB_PASSWORD') ?? '',
  database: env.get('DB_NAME') ?? '',
});

/** The sample application. Its first argument selects a service. */
export const shop: Server = ({ argv, env }) => {
  const service = argv[1] ?? env.get('SERVICE') ?? '';
  const variables = SHOP.get(service);
  if (variables === undefined)
    return fails(
      stderr(`shop: there is no service "${service}"; use front, cart, catalogue, payment or orders`),
      2,
    );
  const port = Number(env.get('PORT')) || 8080;
  const asks = variables.flatMap((name) => {
    const url = env.get(name);
    return url === undefined ? [] : [[name.replace('_URL', '').toLowerCase(), url] as const];
  });
  const missing = variables.filter((name) => !env.has(name));
  const notes = missing.map((name) => `shop: ${name} is not set: ${service} asks nobody there`);
  const site: Site = {
    kind: 'shop',
    service,
    asks,
    ...(service === 'orders' && { database: databaseIn(env) }),
  };
  return {
    ...server([...stdout(...notes, `${service} listens on port ${port}`), listen(port, site)]),
    isGraceful: true,
  };
};

export const hello: Server = () => fails(stdout(...HELLO), 0);
