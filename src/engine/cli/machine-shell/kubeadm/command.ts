/** What kubeadm's subcommands share: their shape, errors, prompts and preflight checks. */
import { type Flags, type FlagSpec, flagValue } from '../../../../base/getopt.ts';
import { installedVersion, DPKG_STATUS } from '../../../../kube/kubeadm/packages.ts';
import { print, type ProgramContext, ProgramError, type Subroutine } from '../program.ts';
import { prompt, readFile } from './host.ts';

export interface Command {
  /** What follows its name in the help. */
  readonly usage: string;
  readonly flags?: Partial<FlagSpec>;
  /** Real flags that the model lacks, separated by spaces. */
  readonly unsupported?: string;
  readonly run: (context: ProgramContext, flags: Flags) => Subroutine<void>;
}

/** A gap in the model, as opposed to an error of the real program. */
export class NotSimulated extends ProgramError {}

/** Prefixes the errors of `steps`, as Go's errors.Wrap does. */
export function* wrapped<T>(prefix: string, steps: Subroutine<T>): Subroutine<T> {
  try {
    return yield* steps;
  } catch (error) {
    if (!(error instanceof ProgramError) || error instanceof NotSimulated) throw error;
    throw new ProgramError(`${prefix}: ${error.message}`);
  }
}

export const phase = <T>(name: string, steps: Subroutine<T>): Subroutine<T> =>
  wrapped(`error execution phase ${name}`, steps);

export function* confirm(context: ProgramContext, action: string): Subroutine<void> {
  const answer = yield* prompt(context, `[${action}] Are you sure you want to proceed? [y/N]: `);
  if (!/^y(es)?$/i.test(answer))
    throw new ProgramError("won't proceed; the user didn't answer (Y|y) in order to continue");
}

export type FailedCheck = readonly [name: string, message: string];

/** Fails unless `--ignore-preflight-errors` names every failed check. */
export function* reportChecks(failed: readonly FailedCheck[], flags: Flags): Subroutine<void> {
  const ignored = (flags.values.get('ignore-preflight-errors') ?? []).join().toLowerCase().split(',');
  const isIgnored = ([name]: FailedCheck) => ignored.includes('all') || ignored.includes(name.toLowerCase());
  for (const [name, message] of failed.filter(isIgnored))
    yield* print(`\t[WARNING ${name}]: ${message}`, 'stderr');
  const errors = failed.filter((check) => !isIgnored(check));
  if (errors.length === 0) return;
  const lines = [
    '[preflight] Some fatal errors occurred:',
    ...errors.map(([name, message]) => `\t[ERROR ${name}]: ${message}`),
    '[preflight] If you know what you are doing, you can make a check non-fatal with `--ignore-preflight-errors=...`',
  ];
  yield* print(lines.join('\n'), 'stderr');
  throw new ProgramError('preflight checks failed');
}

export const versionOf = (context: ProgramContext, program: string): string =>
  installedVersion(readFile(context, DPKG_STATUS), program);

export const isSet = ({ values }: Flags, ...names: readonly string[]): boolean =>
  names.some((name) => values.has(name));

/** A flag with a default of true, such as `--certificate-renewal=false`. */
export const isTurnedOff = ({ args }: ProgramContext, name: string): boolean =>
  args.includes(`--${name}=false`);

export const listFlag = (flags: Flags, name: string, fallback: string): readonly string[] =>
  (flagValue(flags, name) ?? fallback).split(',').filter(Boolean);

/** When the program started, in Unix seconds by its machine's clock. */
export const nowOf = ({ epochSeconds, startedAtUs }: ProgramContext): number =>
  epochSeconds + Math.floor(startedAtUs / 1_000_000);

/** `23h` or `364d`. Models apimachinery's ShortHumanDuration. */
export function shortDuration(seconds: number): string {
  if (seconds < -1) return '<invalid>';
  const units = [
    ['y', 365 * 86_400],
    ['d', 86_400],
    ['h', 3600],
    ['m', 60],
  ] as const;
  const [unit, size] = units.find(([, length]) => seconds >= length) ?? ['s', 1];
  return `${Math.floor(Math.max(0, seconds) / size)}${unit}`;
}
