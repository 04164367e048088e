import { durationError } from '../../../base/go/duration.ts';
import { commandOf, type CommandSpec, flagOf, type FlagSpec } from '../../../kube/cli/kubectl-grammar.ts';
import { isRealFlag, realFlagsOf } from './kubectl-unsupported.ts';
import { missingArgument, raise } from './results.ts';

export interface CommandLine {
  readonly command: CommandSpec;
  readonly args: readonly string[];
  /** What follows `--`. */
  readonly rest: readonly string[];
  readonly hasDashes: boolean;
  /** Every value of every flag, in order, by long name. */
  readonly flags: ReadonlyMap<string, readonly string[]>;
  /** The namespace of the current context, for lines that name none. */
  readonly contextNamespace: string;
}

function unknownFlag(command: CommandSpec, text: string): string {
  return `error: ${text}\nSee 'kubectl ${command.name} --help' for usage.`;
}

interface Reading {
  readonly flags: Map<string, string[]>;
  readonly words: readonly string[];
  readonly command: CommandSpec;
}

const BOOLS = new Set(['1', 't', 'T', 'TRUE', 'true', 'True', '0', 'f', 'F', 'FALSE', 'false', 'False']);

/** What Go's parser says about a value that does not fit its flag. */
const MISFITS: Readonly<Record<NonNullable<FlagSpec['type']>, (value: string) => string | undefined>> = {
  bool: (value) => (BOOLS.has(value) ? undefined : unparsed('ParseBool', value)),
  int: (value) => (/^[-+]?\d+$/.test(value) ? undefined : unparsed('ParseInt', value)),
  duration: durationError,
};

const unparsed = (parser: string, value: string) => `strconv.${parser}: parsing "${value}": invalid syntax`;

function valueError(spec: FlagSpec, value: string): string | undefined {
  const { type } = spec;
  const misfit = type && MISFITS[type](value);
  if (type === undefined || misfit === undefined) return undefined;
  const flag = `--${spec.name}`;
  const name = `${spec.short === undefined ? '' : `-${spec.short}, `}${flag}`;
  return raise(
    { kind: 'bad-value', flag, type, value },
    `invalid argument "${value}" for "${name}" flag: ${misfit}`,
  );
}

/** Keeps a value; what is wrong with it, if anything. */
function put(reading: Reading, spec: FlagSpec, value: string): string | undefined {
  const error = valueError(spec, value);
  if (error !== undefined) return unknownFlag(reading.command, error);
  reading.flags.set(spec.name, [...(reading.flags.get(spec.name) ?? []), value]);
  return undefined;
}

/** `--name`, `--name=value`, `--name value`. Returns how many words it took, or the error. */
function readLong(reading: Reading, i: number): number | string {
  const word = (reading.words[i] as string).slice(2);
  const equals = word.indexOf('=');
  const name = equals < 0 ? word : word.slice(0, equals);
  const spec = flagOf(reading.command, name, false);
  if (!spec && isRealFlag(reading.command.name, name))
    return raise(
      { kind: 'not-simulated', name: `--${name}` },
      `kube-orrery: the flag --${name} of "kubectl ${reading.command.name}" is not simulated yet`,
    );
  if (!spec)
    return unknownFlag(
      reading.command,
      raise({ kind: 'unknown-flag', name: `--${name}` }, `unknown flag: --${name}`),
    );
  if (equals >= 0) return put(reading, spec, word.slice(equals + 1)) ?? 1;
  if (spec.value !== 'required') return put(reading, spec, spec.bare ?? 'true') ?? 1;
  const value = reading.words[i + 1];
  return value === undefined
    ? unknownFlag(reading.command, `flag needs an argument: --${name}`)
    : (put(reading, spec, value) ?? 2);
}

/** The value of a short flag that needs one: what is left of the word, or the next word. */
function readShortValue(reading: Reading, i: number, spec: FlagSpec, tail: string): number | string {
  if (tail !== '') return put(reading, spec, tail.startsWith('=') ? tail.slice(1) : tail) ?? 1;
  const next = reading.words[i + 1];
  return next === undefined
    ? unknownFlag(reading.command, `flag needs an argument: '${spec.short}' in ${reading.words[i]}`)
    : (put(reading, spec, next) ?? 2);
}

/** `-n`, `-nvalue`, `-n value`, `-n=value`, and several switches in one word. */
function readShort(reading: Reading, i: number): number | string {
  const letters = (reading.words[i] as string).slice(1);
  for (let at = 0; at < letters.length; at += 1) {
    const letter = letters[at] as string;
    const spec = flagOf(reading.command, letter, true);
    if (!spec && isRealFlag(reading.command.name, letter))
      return raise(
        { kind: 'not-simulated', name: `-${letter}` },
        `kube-orrery: the flag -${letter} of "kubectl ${reading.command.name}" is not simulated yet`,
      );
    if (!spec)
      return unknownFlag(
        reading.command,
        raise(
          { kind: 'unknown-flag', name: `-${letters}` },
          `unknown shorthand flag: '${letter}' in -${letters}`,
        ),
      );
    const tail = letters.slice(at + 1);
    if (spec.value === 'required') return readShortValue(reading, i, spec, tail);
    if (tail.startsWith('=')) return put(reading, spec, tail.slice(1)) ?? 1;
    const error = put(reading, spec, spec.bare ?? 'true');
    if (error !== undefined) return error;
  }
  return 1;
}

/** Flags that may stand in front of the command and take the word behind them. */
const LEADING = new Set([
  ...realFlagsOf('').flatMap(({ name, short, needsValue }) =>
    needsValue ? [`--${name}`, ...(short === undefined ? [] : [`-${short}`])] : [],
  ),
  // cobra also accepts a command's own flags there.
  '-o',
  '--output',
  '-l',
  '--selector',
  '--filename',
]);

/** The words that are neither flags nor values of those that may stand in front of the command. */
export function positionalArgs(words: readonly string[]): readonly string[] {
  return words.filter((word, i) => !word.startsWith('-') && !LEADING.has(words[i - 1] ?? ''));
}

/** Flags that a command cannot do without. Models cobra's ValidateRequiredFlags. */
function missingFlags({ command, flags }: Reading): string | undefined {
  const missing = command.flags.filter((spec) => spec.isRequired && !flags.has(spec.name));
  if (missing.length === 0 || flags.has('help')) return undefined;
  const names = missing.map((spec) => spec.name).sort();
  return missingArgument(
    `error: required flag(s) ${names.map((name) => `"${name}"`).join(', ')} not set`,
    `--${names[0]}`,
  );
}

/** Reads the words behind `kubectl`; a text is kubectl's complaint. Undefined: no command of this name is simulated. */
export function parseCommand(
  words: readonly string[],
  contextNamespace = 'default',
): CommandLine | string | undefined {
  const command = commandOf(positionalArgs(words));
  return command && parseAs(command, words, contextNamespace);
}

/** Reads the words as a line of this command, or of a group of commands such as `rollout`. */
export function parseAs(
  command: CommandSpec,
  words: readonly string[],
  contextNamespace = 'default',
): CommandLine | string {
  const reading: Reading = { flags: new Map(), words, command };
  const args: string[] = [];
  let i = 0;
  for (; i < words.length;) {
    const word = words[i] as string;
    if (word === '--') break;
    const took =
      word === '-' || !word.startsWith('-')
        ? 0
        : word.startsWith('--')
          ? readLong(reading, i)
          : readShort(reading, i);
    if (typeof took === 'string') return took;
    if (took === 0) args.push(word);
    i += Math.max(1, took);
  }
  return (
    missingFlags(reading) ?? {
      command,
      args: args.slice(command.name.split(' ').length),
      rest: words.slice(i + 1),
      hasDashes: i < words.length,
      flags: reading.flags,
      contextNamespace,
    }
  );
}

/** Last value of a flag, or empty. */
export function valueOfFlag(line: CommandLine, name: string): string {
  return line.flags.get(name)?.at(-1) ?? '';
}

/** Every value of a flag that takes a list: repeated, or parted by commas. */
export function listOfFlag(line: CommandLine, name: string): readonly string[] {
  return (line.flags.get(name) ?? []).flatMap((value) => (value === '' ? [] : value.split(',')));
}

/** Whether the line takes its objects from files: `-f`, or the folder of a kustomization with `-k`. */
export function takesFiles(line: CommandLine): boolean {
  return listOfFlag(line, 'filename').length > 0 || valueOfFlag(line, 'kustomize') !== '';
}

const OFF = new Set(['0', 'f', 'F', 'FALSE', 'false', 'False']);

/** Whether a switch is on. */
export function isOn(line: CommandLine, name: string, unless = false): boolean {
  const value = line.flags.get(name)?.at(-1);
  return value === undefined ? unless : !OFF.has(value);
}

export function namespaceOf(line: CommandLine): string {
  return valueOfFlag(line, 'namespace') || line.contextNamespace;
}

/** The namespace that the line itself names; empty if it leaves it to the context. */
export function namedNamespaceOf(line: CommandLine): string {
  return valueOfFlag(line, 'namespace');
}
