/** `ps` of procps, for the services of a machine and the components that run in its static Pods. */
import { argvOf, print, type Program } from './program.ts';
import { findService, pidOf } from './systemd/units.ts';

/** `ps aux` and `ps -ef` */
export const ps: Program = function* listProcesses(run) {
  const { args, machine } = run;
  const running: { readonly pid: number; readonly command: string }[] = [{ pid: 1, command: '/sbin/init' }];
  for (const { part, command } of machine.processes) {
    const argv = yield* argvOf(part);
    if (argv === null) continue;
    const service = yield* findService(run, command);
    running.push({
      pid: pidOf(machine, part, service?.state.runs),
      command: service?.command ?? (argv.join(' ') || command),
    });
  }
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
  yield* print([title, ...(/[efuxA]/.test(option) ? lines : lines.slice(0, 1))].join('\n'));
  return 0;
};
