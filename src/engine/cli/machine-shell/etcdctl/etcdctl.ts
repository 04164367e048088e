/** etcdctl 3.6: asks the members of etcd, the one on the same machine first. Models etcd etcdctl/ctlv3. */
import { lookupTable } from '../../../../base/lookup.ts';
import { editDistance } from '../../../../base/edit-distance.ts';
import { type Flags, type FlagSpec, flagValue, parseFlags } from '../../../../base/getopt.ts';
import { durationError, parseDurationUs } from '../../../../base/go/duration.ts';
import { type Subroutine, fail, print, type Program, type ProgramContext } from '../program.ts';
import { BAD_FEATURE, type Client, endpointOf, EtcdctlError } from './client.ts';
import { ENDPOINT, MEMBER, moveLeader } from './cluster.ts';
import type { Command, Context } from './context.ts';
import { del, get, put } from './kv.ts';
import { LEASE } from './lease.ts';
import type { Format } from './output.ts';
import { txn } from './txn.ts';
import { ALARM, compaction, defrag, SNAPSHOT } from './maintenance.ts';
import { watch } from './watch.ts';

const VERSION = '3.6.16';

/** Commands, and groups of them. */
const COMMANDS: Readonly<Record<string, Command | Readonly<Record<string, Command>>>> = lookupTable({
  alarm: ALARM,
  compaction,
  defrag,
  del,
  endpoint: ENDPOINT,
  get,
  lease: LEASE,
  member: MEMBER,
  'move-leader': moveLeader,
  put,
  snapshot: SNAPSHOT,
  txn,
  watch,
});

/** Commands of the real one that nothing here answers. */
const NOT_YET = new Set([
  'auth',
  'check',
  'completion',
  'downgrade',
  'elect',
  'lock',
  'make-mirror',
  'role',
  'user',
]);

const GLOBAL: FlagSpec = {
  values: {
    cacert: [],
    cert: [],
    'command-timeout': [],
    'dial-timeout': [],
    'discovery-srv': ['d'],
    endpoints: [],
    'keepalive-time': [],
    'keepalive-timeout': [],
    key: [],
    'max-request-bytes': [],
    'max-recv-bytes': [],
    password: [],
    user: [],
    'write-out': ['w'],
  },
  switches: {
    debug: [],
    help: ['h'],
    hex: [],
    'insecure-skip-tls-verify': [],
    'insecure-transport': [],
  },
};

const isCommand = (known: Command | Readonly<Record<string, Command>>): known is Command =>
  typeof known['run'] === 'function';

const TIMEOUT_IN_US = 5_000_000;
const FORMATS: readonly string[] = ['simple', 'json', 'fields', 'table'] satisfies readonly Format[];

/** A flag, or the variable of its name: `ETCDCTL_WRITE_OUT`. */
const setting = (flags: Flags, { variables }: ProgramContext, name: string): string | undefined =>
  flagValue(flags, name) ?? variables[`ETCDCTL_${name.toUpperCase().replaceAll('-', '_')}`];

function contextOf(run: ProgramContext, flags: Flags): Context {
  const format = setting(flags, run, 'write-out') ?? 'simple';
  if (!FORMATS.includes(format)) throw new EtcdctlError('unsupported output format', BAD_FEATURE);
  const endpoints = setting(flags, run, 'endpoints') ?? '127.0.0.1:2379';
  const timeout = setting(flags, run, 'command-timeout');
  const client: Client = {
    run,
    endpoints: endpoints
      .split(',')
      .filter((typed) => typed !== '')
      .map((typed) => endpointOf(typed, run)),
    timeoutInUs: timeout === undefined ? TIMEOUT_IN_US : (parseDurationUs(timeout) ?? TIMEOUT_IN_US),
  };
  return {
    client,
    args: flags.operands,
    flags,
    format: format as Format,
    isHex: flags.values.has('hex'),
    stdin: run.stdin,
  };
}

function listing(commands: Readonly<Record<string, Command>>): readonly string[] {
  return Object.entries(commands).map(([name, { does }]) => `\t${name.padEnd(12)}${does}`);
}

function* usage(name: string, known: Command | Readonly<Record<string, Command>>): Subroutine<number> {
  const lines = isCommand(known)
    ? [
        'NAME:',
        `\t${name} - ${known.does}`,
        '',
        'USAGE:',
        `\tetcdctl ${name} [options]${known.usage === undefined ? '' : ` ${known.usage}`}`,
        '',
        'OPTIONS:',
        ...[...Object.keys(known.values ?? {}), ...Object.keys(known.switches ?? {})]
          .sort()
          .map((flag) => `\t--${flag}`),
      ]
    : ['NAME:', `\t${name}`, '', 'COMMANDS:', ...listing(known)];
  yield* print(lines.join('\n'));
  return 0;
}

function* help(): Subroutine<number> {
  const names = Object.entries(COMMANDS).flatMap(([name, known]) =>
    isCommand(known)
      ? [`\t${name.padEnd(20)}${known.does}`]
      : Object.entries(known).map(([sub, { does }]) => `\t${`${name} ${sub}`.padEnd(20)}${does}`),
  );
  yield* print(
    [
      'NAME:',
      '\tetcdctl - A simple command line client for etcd3.',
      '',
      'USAGE:',
      '\tetcdctl [flags]',
      '',
      'VERSION:',
      `\t${VERSION}`,
      '',
      'COMMANDS:',
      ...names,
    ].join('\n'),
  );
  return 0;
}

function* unknownCommand(name: string): Subroutine<number> {
  const like = [...Object.keys(COMMANDS), ...NOT_YET]
    .sort()
    .filter((known) => editDistance(name, known) <= 2 || known.startsWith(name));
  const hint = like.length === 0 ? '' : `\nDid you mean this?\n${like.map((one) => `\t${one}\n`).join('')}\n`;
  return yield* fail(
    `Error: unknown command ${JSON.stringify(name)} for "etcdctl"\n${hint}Run 'etcdctl --help' for usage.`,
  );
}

/** A flag that is not known, or has no good value, in the words of Go's pflag. */
function flagMistake({ unknown, missingValue }: Flags, flags: Flags): string | undefined {
  if (unknown !== undefined)
    return unknown.startsWith('--')
      ? `unknown flag: ${unknown.split('=')[0]}`
      : `unknown shorthand flag: '${unknown[1]}' in ${unknown}`;
  if (missingValue !== undefined) return `flag needs an argument: ${missingValue}`;
  const timeout = flagValue(flags, 'command-timeout');
  return timeout !== undefined && parseDurationUs(timeout) === undefined
    ? `invalid argument ${JSON.stringify(timeout)} for "--command-timeout" flag: ${durationError(timeout)}`
    : undefined;
}

function* version(run: ProgramContext, flags: Flags): Subroutine<number> {
  contextOf(run, flags);
  yield* print(`etcdctl version: ${VERSION}\nAPI version: 3.6`);
  return 0;
}

function* runCommand(
  run: ProgramContext,
  name: string,
  command: Command,
  args: readonly string[],
): Subroutine<number> {
  const flags = parseFlags(args, {
    values: { ...GLOBAL.values, ...command.values },
    switches: { ...GLOBAL.switches, ...command.switches },
  });
  const mistake = flagMistake(flags, flags);
  if (mistake !== undefined) {
    yield* usage(name, command);
    return yield* fail(`Error: ${mistake}\n`);
  }
  if (flags.values.has('help')) return yield* usage(name, command);
  return yield* command.run(contextOf(run, flags));
}

function* dispatch(run: ProgramContext): Subroutine<number> {
  // Flags for all commands may stand in front of the command's name.
  const before = parseFlags(run.args, { ...GLOBAL, stopsAtOperand: true });
  const [name, ...behind] = before.operands;
  const own = run.args.slice(0, run.args.length - before.operands.length);
  if (name === undefined || name === 'help') return yield* help();
  if (name === 'version') return yield* version(run, parseFlags([...own, ...behind], GLOBAL));
  if (NOT_YET.has(name)) return yield* fail(`kube-orrery: etcdctl ${name} is not simulated yet`);
  const known = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined;
  if (known === undefined) return yield* unknownCommand(name);
  if (isCommand(known)) return yield* runCommand(run, name, known, [...own, ...behind]);
  const [sub = '', ...args] = behind;
  const command = Object.hasOwn(known, sub) ? known[sub] : undefined;
  return command === undefined
    ? yield* usage(name, known)
    : yield* runCommand(run, `${name} ${sub}`, command, [...own, ...args]);
}

export const etcdctl: Program = function* etcdctlProgram(run) {
  try {
    return yield* dispatch(run);
  } catch (error) {
    if (error instanceof EtcdctlError) return yield* fail(`Error: ${error.message}`, error.code);
    throw error;
  }
};
