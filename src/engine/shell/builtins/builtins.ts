/** The builtins, and the programs that the shell implements itself. */
import { lookupTable } from '../../../base/lookup.ts';
import { CommandError } from '../interpreter/errors.ts';
import type { Process } from '../interpreter/state.ts';
import { alias, declare, letBuiltin, unalias, unset } from './declarations.ts';
import { commandBuiltin, hash, typeBuiltin, which } from './describe.ts';
import { evalBuiltin, exec, exitBuiltin, leaveLoop, returnBuiltin, sourceBuiltin } from './flow.ts';
import { tail } from './follow.ts';
import { history } from './history.ts';
import { jobs, kill, trap, wait } from './jobs.ts';
import type { Builtin } from './options.ts';
import { echo, echoBuiltin, printf } from './printf.ts';
import { mapfile, read } from './read.ts';
import { cd, getopts, pwd, reportLimit, set, shift, shopt } from './settings.ts';
import { startShell } from './shells.ts';
import { test } from './test.ts';
import { cat, env, runOperands, sleep, timeout, watch, yes } from './wrappers.ts';

type Table = Readonly<Record<string, Builtin>>;

const succeed: Builtin = () => 0;
const notSimulated: Builtin = (_process, _args, name) => {
  throw new CommandError(`${name}: not simulated`, 1, { kind: 'not-simulated' });
};
const each = (names: string, builtin: Builtin): Table =>
  Object.fromEntries(names.split(' ').map((name) => [name, builtin]));
const isBuiltin = (process: Process, name: string): boolean => findBuiltin(process, name) !== undefined;

/** Both builtins and programs. */
const COMMON: Table = { true: succeed, false: () => 1, test, '[': test, printf, pwd, kill };

const POSIX: Table = {
  ...COMMON,
  ...each('export readonly local', declare),
  ...each('break continue', leaveLoop),
  ...each('umask ulimit', reportLimit),
  ...each('fg bg times', notSimulated),
  ':': succeed,
  '.': sourceBuiltin,
  alias,
  cd,
  command: commandBuiltin(isBuiltin),
  echo: echoBuiltin,
  eval: evalBuiltin,
  exec,
  exit: exitBuiltin,
  getopts,
  hash,
  jobs,
  read,
  return: returnBuiltin,
  set,
  shift,
  trap,
  type: typeBuiltin(isBuiltin),
  unalias,
  unset,
  wait,
};

const ASH: Table = { ...POSIX, let: letBuiltin, source: sourceBuiltin };

const BASH: Table = {
  ...ASH,
  ...each('declare typeset', declare),
  ...each('mapfile readarray', mapfile),
  // Completion is the host's, and a job never gets SIGHUP, so these two have nothing to do.
  ...each('complete disown', succeed),
  ...each('pushd popd dirs compgen bind caller enable fc help', notSimulated),
  builtin: commandBuiltin(isBuiltin),
  history,
  logout: exitBuiltin,
  shopt,
};

const BUILTINS = {
  dash: lookupTable<Builtin>(POSIX),
  ash: lookupTable<Builtin>(ASH),
  bash: lookupTable<Builtin>(BASH),
};

export const BUILTIN_NAMES: readonly string[] = Object.keys(BASH).filter(
  (name) => BASH[name] !== notSimulated,
);

export function findBuiltin(process: Process, name: string): Builtin | undefined {
  return BUILTINS[process.scope.dialect][name];
}

/** These come before the tools of the same name. */
export const UTILITIES: Table = lookupTable({
  ...COMMON,
  ...each('sh bash ash dash', startShell),
  ...each('nohup nice setsid stdbuf busybox time', runOperands),
  ...each('sleep usleep', sleep),
  cat,
  echo,
  env,
  tail,
  timeout,
  watch,
  which,
  yes,
});
