/** Test and demo programs. */
import { fixedResponse, listen, stderr, stdout, valueOfFlag } from '../../../os/program-steps.ts';
import type { DatabaseTarget, Site } from '../../../wires/program.ts';
import { fails, server } from '../program.ts';
import type { Server } from './launch.ts';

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
