/** Helm's flags. */
import { getopt } from '../../../../base/getopt.ts';
import { durationError, parseDurationUs } from '../../../../base/go/duration.ts';
import { quote } from '../../../../base/go/quote.ts';
import { type FlagSpec, flagSpecs, GLOBAL_FLAGS } from '../../../../kube/cli/helm-grammar.ts';
import { raise } from '../results.ts';
import { HelmError, notSimulated } from './errors.ts';

/** Switches that also take a word, as in `--wait=watcher`. */
const WITH_MODE = new Set(['dry-run', 'wait']);
const TRUE = /^(?:1|t|T|true|TRUE|True)$/;
const FALSE = /^(?:0|f|F|false|FALSE|False)$/;

export class CommandLine {
  readonly args: readonly string[];
  private readonly flags: ReadonlyMap<string, readonly string[]>;

  constructor(args: readonly string[], flags: ReadonlyMap<string, readonly string[]>) {
    this.args = args;
    this.flags = flags;
  }

  /** The flags that are set. */
  names(): readonly string[] {
    return [...this.flags.keys()].filter((name) => this.isOn(name));
  }

  all(name: string): readonly string[] {
    return this.flags.get(name) ?? [];
  }

  /** Repeated or separated by commas. */
  list(name: string): readonly string[] {
    return this.all(name).flatMap((value) => value.split(',').filter(Boolean));
  }

  value(name: string): string {
    return this.all(name).at(-1) ?? '';
  }

  isOn(name: string): boolean {
    return this.flags.has(name) && !FALSE.test(this.value(name));
  }

  integer(name: string, fallback = 0): number {
    const value = this.value(name);
    if (/^(?:[-+]?\d+)?$/.test(value)) return value === '' ? fallback : Number(value);
    throw invalidFlag(name, value, `strconv.ParseInt: parsing ${quote(value)}: invalid syntax`, 'int');
  }

  durationInUs(name: string, fallback: string): number {
    const value = this.value(name) || fallback;
    const inUs = parseDurationUs(value);
    if (inUs === undefined) throw invalidFlag(name, value, durationError(value) ?? '', 'duration');
    return inUs;
  }
}

export function invalidFlag(
  name: string,
  value: string,
  reason: string,
  type?: 'int' | 'bool' | 'duration',
): HelmError {
  const text = `invalid argument ${quote(value)} for "${name === 'output' ? '-o, ' : ''}--${name}" flag: ${reason}`;
  return new HelmError(type ? raise({ kind: 'bad-value', flag: `--${name}`, type, value }, text) : text);
}

function read(words: readonly string[], specs: readonly FlagSpec[]) {
  const short = specs.map((spec) => spec.short && spec.short + (spec.takesValue ? ':' : '')).join('');
  const long = specs.map(({ name, short: letter, takesValue }) => [
    name,
    (letter || name) + (takesValue ? ':' : '::'),
  ]);
  return getopt(
    words.map((word) => word.replace(/^(-\w)=(?=.)/, '$1')),
    short,
    Object.fromEntries(long),
  );
}

/** The words that may name a command. */
export const commandWords = (words: readonly string[]): readonly string[] =>
  read(words, flagSpecs(GLOBAL_FLAGS)).operands;

export function parseCommandLine(
  words: readonly string[],
  declared: string,
  nameLength: number,
): CommandLine {
  const specs = flagSpecs(`${declared} ${GLOBAL_FLAGS}`);
  const { values, operands, unknown, missingValue } = read(words, specs);
  if (unknown?.startsWith('--'))
    throw new HelmError(
      raise(
        { kind: 'unknown-flag', name: unknown.split('=')[0] ?? '' },
        `unknown flag: ${unknown.split('=')[0]}`,
      ),
    );
  if (unknown !== undefined)
    throw new HelmError(
      raise(
        { kind: 'unknown-flag', name: unknown },
        `unknown shorthand flag: '${unknown.slice(1)}' in ${unknown}`,
      ),
    );
  if (missingValue !== undefined) throw new HelmError(`flag needs an argument: ${missingValue}`);
  const flags = new Map<string, readonly string[]>();
  for (const { name, short, takesValue, isSimulated } of specs) {
    const given = values.get(short || name);
    if (given === undefined) continue;
    if (!isSimulated) throw notSimulated(`helm's flag --${name}`, '', `--${name}`);
    const bad = given.find((value) => value !== '' && !TRUE.test(value) && !FALSE.test(value));
    if (bad !== undefined && !takesValue && !WITH_MODE.has(name))
      throw invalidFlag(name, bad, `strconv.ParseBool: parsing ${quote(bad)}: invalid syntax`, 'bool');
    flags.set(name, given);
  }
  return new CommandLine(operands.slice(nameLength), flags);
}
