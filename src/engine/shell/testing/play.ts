/** Runs scripts in the simulated shell, on a host whose clock jumps to the next timer. */
import { ROOT } from '../../os/files/file-system.ts';
import { LINUX_TREE } from '../../os/files/linux-tree.ts';
import { makeDirectories, openFileSystem } from '../../os/files/open.ts';
import { createStore } from '../../os/files/store.ts';
import type { CallResult, Dialect, ExternalCall, Output, ShellHost, ShellOptions } from '../host.ts';
import {
  createShell,
  isStandardProgram,
  runShell,
  type Shell,
  withCallResult,
  withScript,
} from '../shell.ts';

export const WORK_DIRECTORY = '/tmp/work';
export const TEST_ENV: Readonly<Record<string, string>> = { HOME: '/home/user', LC_ALL: 'C' };

/** `remote` is an external program. It reads its input if it has the argument `-`. */
export function testHost(dialect: Dialect): ShellHost {
  const files = openFileSystem(createStore(LINUX_TREE), ROOT, 1_800_000_000);
  makeDirectories(files, WORK_DIRECTORY);
  return {
    files,
    flavor: dialect === 'ash' ? 'busybox' : 'gnu',
    shDialect: dialect === 'ash' ? 'ash' : 'dash',
    hostname: 'web',
    nowUs: 0,
    epochSeconds: 1_800_000_000,
    isTerminal: false,
    findProgram: (name, args) => {
      if (name === 'remote') return { kind: 'external', readsStdin: args.includes('-') };
      return isStandardProgram(name) ? { kind: 'standard' } : undefined;
    },
  };
}

export const testShell = (dialect: Dialect, options: Partial<ShellOptions> = {}): Shell =>
  createShell({ dialect, env: new Map(Object.entries(TEST_ENV)), cwd: WORK_DIRECTORY, ...options });

export const textOf = (output: readonly Output[], wanted?: Output['stream']): string =>
  output.map(({ stream, text }) => (wanted === undefined || stream === wanted ? text : '')).join('');

export interface Played extends CallResult {
  /** Everything that was printed, called or noticed, each with its time in seconds. */
  readonly events: readonly string[];
  readonly tookInUs: number;
}

/** `remote` prints its arguments, or its input. */
const echoCall = ({ argv, stdin }: ExternalCall): CallResult => ({
  stdout: stdin ?? `${argv.slice(1).join(' ')}\n`,
  stderr: '',
  exitCode: 0,
});

/** The exit code is -1 if the script is still running after 2,000 turns. Calls take no time. */
export function play(script: string, dialect: Dialect = 'bash', answer = echoCall): Played {
  const host = testHost(dialect);
  const output: Output[] = [];
  const events: string[] = [];
  let shell = withScript(testShell(dialect), script);
  let [nowUs, exitCode] = [0, -1];
  for (let turns = 0; turns < 2000 && exitCode < 0; turns += 1) {
    const turn = runShell(shell, { ...host, nowUs });
    const { pause, calls, notices } = turn;
    const texts = [
      ...turn.output.map(({ text }) => text.trim()),
      ...calls.map(({ argv }) => `call ${argv.join(' ')}`),
    ];
    for (const text of [...texts, ...notices]) events.push(`${nowUs / 1e6}s ${text}`);
    output.push(...turn.output);
    shell = calls.reduce((next, call) => withCallResult(next, call.id, answer(call)), turn.shell);
    if (pause.kind === 'exit') exitCode = pause.code;
    else if (calls.length === 0 && pause.wakeAtUs === Number.POSITIVE_INFINITY) break;
    else if (calls.length === 0) nowUs = pause.wakeAtUs;
  }
  return {
    stdout: textOf(output, 'stdout'),
    stderr: textOf(output, 'stderr'),
    exitCode,
    events,
    tookInUs: nowUs,
  };
}
