/** What runs on a machine, and the service manager that begins and ends it. Models systemd's systemctl, journalctl, and ps of procps. */
import { lookupTable } from '../../../base/lookup.ts';
import { flagValue, parseFlags } from '../../../base/getopt.ts';
import { type Subroutine, fail, isRunning, type Machine, print, type Program, sleep } from './program.ts';

const unitOf = (typed: string): string => typed.replace(/\.service$/, '');

const DESCRIPTIONS: Readonly<Record<string, string>> = lookupTable({
  containerd: 'containerd container runtime',
  kubelet: 'kubelet: The Kubernetes Node Agent',
});

const describe = (unit: string): string => DESCRIPTIONS[unit] ?? unit;

function* status(unit: string, part: string): Subroutine<number> {
  const runs = yield* isRunning(part);
  yield* print(
    [
      `${runs ? '●' : '○'} ${unit}.service - ${describe(unit)}`,
      `     Loaded: loaded (/usr/lib/systemd/system/${unit}.service; enabled; preset: enabled)`,
      `     Active: ${runs ? 'active (running)' : 'inactive (dead)'}`,
    ].join('\n'),
  );
  return runs ? 0 : 3;
}

function* listUnits({ services }: Machine): Subroutine<number> {
  const lines: string[] = [];
  for (const [unit, part] of Object.entries(services)) {
    const state = (yield* isRunning(part)) ? 'active   running' : 'inactive dead   ';
    lines.push(`  ${`${unit}.service`.padEnd(32)}loaded ${state} ${describe(unit)}`);
  }
  yield* print(
    ['  UNIT                            LOAD   ACTIVE   SUB     DESCRIPTION', ...lines].join('\n'),
  );
  return 0;
}

/** systemd waits for the process; it looks again and again. */
const LOOK_AGAIN_IN_US = 100_000;
const PATIENCE = 300;

function* order(part: string, verb: 'stop' | 'start' | 'restart'): Subroutine<void> {
  yield { do: 'serve', part, verb };
  const wanted = verb !== 'stop';
  yield* sleep(LOOK_AGAIN_IN_US);
  for (let looks = 0; looks < PATIENCE && (yield* isRunning(part)) !== wanted; looks += 1)
    yield* sleep(LOOK_AGAIN_IN_US);
}

const ORDERS = new Set(['stop', 'start', 'restart']);

/** `systemctl VERB UNIT…` */
export const systemctl: Program = function* manageServices({ args, machine }) {
  const { operands } = parseFlags(args, {
    values: { type: ['t'], lines: ['n'] },
    switches: { now: [], 'no-pager': [], all: ['a'], full: ['l'] },
  });
  const [verb = 'list-units', ...units] = operands;
  if (verb === 'list-units' || verb === 'list-unit-files') return yield* listUnits(machine);
  if (verb === 'daemon-reload') return 0;
  const isOrder = ORDERS.has(verb);
  if (!isOrder && !['status', 'is-active'].includes(verb))
    return yield* fail(`Unknown command verb '${verb}'.`);
  if (units.length === 0) return yield* fail('Too few arguments.');
  let code = 0;
  for (const typed of units) {
    const unit = unitOf(typed);
    const part = Object.hasOwn(machine.services, unit) ? machine.services[unit] : undefined;
    if (part === undefined)
      code = yield* isOrder
        ? fail(`Failed to ${verb} ${unit}.service: Unit ${unit}.service not found.`, 5)
        : verb === 'status'
          ? fail(`Unit ${unit}.service could not be found.`, 4)
          : saying('inactive', 4);
    else if (isOrder) yield* order(part, verb as 'stop');
    else if (verb === 'status') code = yield* status(unit, part);
    else code = (yield* isRunning(part)) ? yield* saying('active', 0) : yield* saying('inactive', 3);
  }
  return code;
};

function* saying(text: string, code: number): Subroutine<number> {
  yield* print(text);
  return code;
}

/** What components log stands on the page, in their pictures and in the trace; only the service manager's own lines are kept. */
export const journalctl: Program = function* readJournal({ args, machine }) {
  const flags = parseFlags(args, {
    values: { unit: ['u'], lines: ['n'], since: [], output: ['o'] },
    switches: { follow: ['f'], pager: ['e'], 'no-pager': [], reverse: ['r'], explain: ['x'], boot: ['b'] },
  });
  const unit = unitOf(flagValue(flags, 'unit') ?? '');
  yield* print('-- No entries --');
  if (Object.hasOwn(machine.services, unit))
    yield* print(
      `kube-orrery: ${unit} writes no log here: open it on the map to see what it does, or look into the trace`,
      'stderr',
    );
  return 0;
};

/** Where the numbers of system services begin. */
const FIRST_PID = 611;

const pidOf = (i: number): number => FIRST_PID + i * 53;

/** `ps aux` and `ps -ef` */
export const ps: Program = function* listProcesses({ args, machine }) {
  const running: { readonly pid: number; readonly command: string }[] = [{ pid: 1, command: '/sbin/init' }];
  for (const [i, { part, command }] of machine.processes.entries())
    if (yield* isRunning(part)) running.push({ pid: pidOf(i), command });
  const option = args.join('').replace(/^-/, '');
  const isFull = option.includes('e') || option.includes('f');
  const isBsd = option.includes('u');
  const lines = running.map(({ pid, command }) => {
    const number = String(pid).padStart(7);
    if (isBsd) return `root    ${number}  ?        Ssl  ${command}`;
    return isFull
      ? `root     ${number} ${pid === 1 ? '      0' : '      1'} ?        ${command}`
      : `${number} ?        ${command}`;
  });
  const title = isBsd
    ? 'USER        PID  TTY      STAT COMMAND'
    : isFull
      ? 'UID          PID    PPID TTY      CMD'
      : '    PID TTY      CMD';
  yield* print([title, ...(isFull || isBsd ? lines : lines.slice(0, 1))].join('\n'));
  return 0;
};
