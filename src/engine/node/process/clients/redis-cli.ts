/** redis-cli with a command on its line, or several on its standard input; it prints answers as it does where no terminal reads them. Models src/redis-cli.c. */
import { getopt } from '../../../../base/getopt.ts';
import { addressOfName } from '../../../os/clients/lookup.ts';
import { type Client, ended, type Run } from '../../../os/clients/client.ts';

/** An answer in Redis' own protocol as text: `+PONG`, `:3`, `$-1`, lists by their items. */
export function formatRespReply(reply: string): string {
  const lines = reply.split('\r\n');
  const shown: string[] = [];
  for (let i = 0; i < lines.length; i += 1) {
    const line = lines[i] as string;
    if (line.startsWith('$')) {
      const size = Number(line.slice(1));
      if (size >= 0) i += 1;
      shown.push(size < 0 ? '' : (lines[i] ?? ''));
    } else if (line.startsWith('*')) {
      if (line === '*0') shown.push('');
    } else if (line !== '') shown.push(line.slice(1));
  }
  return shown.map((line) => `${line}\n`).join('');
}

/** Where it connects, and the commands that it sends: those of its line, or of standard input. */
function readLine({ place, args }: Run) {
  // Flags end with the first word of the command: `set a -1` has none.
  let from = 0;
  while (args[from]?.startsWith('-')) from += /^(-[hpanu]|--pass|--user)$/.test(args[from] as string) ? 2 : 1;
  const { values } = getopt(args.slice(0, from), 'h:p:a:n:u:e', {
    pass: 'a:',
    user: 'U:',
    'no-auth-warning': 'W',
  });
  const command = args.slice(from);
  const typed = place.stdin
    .split('\n')
    .flatMap((line) => (line.trim() === '' ? [] : [line.trim().split(/\s+/)]));
  return {
    host: values.get('h')?.at(-1) ?? '127.0.0.1',
    port: Number(values.get('p')?.at(-1) ?? 6379),
    password: values.get('a')?.at(-1) ?? place.env?.['REDISCLI_AUTH'],
    warning: values.has('a') && !values.has('W') ? PASSWORD_WARNING : '',
    failsOnError: values.has('e'),
    commands: command.length > 0 ? [command] : typed.slice(0, COMMANDS_MAX),
  };
}

const COMMANDS_MAX = 200;
const PASSWORD_WARNING =
  "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.\n";

export const redisCli: Client = function* redisCli(run) {
  const line = readLine(run);
  const { host, port, commands, failsOnError } = line;
  const { address, error } = yield* addressOfName(run.place, host);
  const refused = (why: string) => ended(1, '', `Could not connect to Redis at ${host}:${port}: ${why}\n`);
  if (address === '') return refused(error);
  let { password, warning: err } = line;
  let out = '';
  for (const [name = '', ...words] of commands) {
    const verb = name.toUpperCase();
    const login = password && verb !== 'AUTH' ? ['AUTH', password] : undefined;
    const payload = {
      verb,
      label: words.join(' '),
      body: login ? [login, [name, ...words]] : [name, ...words],
    };
    const [heard] = yield [{ do: 'talk', protocol: 'tcp', to: { address, port }, payload }];
    if (heard?.heard === 'failed')
      return refused(heard.why === 'ECONNREFUSED' ? 'Connection refused' : 'Connection timed out');
    if (heard?.heard !== 'answer' || typeof heard.payload.body !== 'string')
      return ended(1, out, 'Error: Server closed the connection\n');
    const [first = '', ...rest] = heard.payload.body.split('\r\n');
    const reply = login ? rest.join('\r\n') : heard.payload.body;
    if (verb === 'AUTH' && first === '+OK') password = words.at(-1);
    if (login && first !== '+OK') [err, password] = [`${err}AUTH failed: ${first.slice(1)}\n`, undefined];
    if (failsOnError && reply.startsWith('-')) return ended(1, out, err + formatRespReply(reply));
    out += formatRespReply(reply);
  }
  return ended(0, out, err);
};
