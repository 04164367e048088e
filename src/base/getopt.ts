/** Command-line flag parsing. The parser reports what is wrong; each program words its own error message. */

export interface Flags {
  /** The values of each flag in order, by its canonical name. A switch has the value ''. */
  readonly values: ReadonlyMap<string, readonly string[]>;
  readonly operands: readonly string[];
  /** The first unknown flag: the whole argument, or `-x` for a letter in POSIX syntax. */
  readonly unknown: string | undefined;
  /** The last argument, if it is a flag that needs a value. */
  readonly missingValue: string | undefined;
}

/** The flags of a program in Go syntax, each with its aliases: `{ output: ['o'] }`. */
export interface FlagSpec {
  readonly values: Readonly<Record<string, readonly string[]>>;
  readonly switches: Readonly<Record<string, readonly string[]>>;
  /** Everything from the first operand on is an operand, as for a subcommand. */
  readonly stopsAtOperand?: boolean;
}

/** One flag as an argument gives it. */
interface Flag {
  readonly name: string;
  readonly takesValue: boolean;
  /** A value in the same argument: `--lines=3` or `-n3`. */
  readonly attached: string | undefined;
}

interface Syntax {
  /** The flags in one argument, in order. A string is an unknown flag. */
  readonly read: (arg: string) => readonly (Flag | string)[];
  /** Go programs stop at the first error and let `--switch=false` turn a switch off. */
  readonly isGo: boolean;
  readonly stopsAtOperand: boolean;
}

const isFlag = (arg: string): boolean => arg.length > 1 && arg.startsWith('-');

/** Splits `--name=value` or `-name=value`. */
function splitFlag(arg: string): readonly [name: string, value: string | undefined] {
  const from = arg.startsWith('--') ? 2 : 1;
  const equals = arg.indexOf('=');
  return equals < 0 ? [arg.slice(from), undefined] : [arg.slice(from, equals), arg.slice(equals + 1)];
}

function record(values: Map<string, readonly string[]>, flag: Flag, value: string, isGo: boolean): void {
  if (isGo && !flag.takesValue && flag.attached === 'false') values.delete(flag.name);
  else values.set(flag.name, [...(values.get(flag.name) ?? []), value]);
}

function parse(args: readonly string[], { read, isGo, stopsAtOperand }: Syntax): Flags {
  const pending = [...args];
  const values = new Map<string, readonly string[]>();
  const operands: string[] = [];
  let unknown: string | undefined;
  let missingValue: string | undefined;
  const take = (arg: string, flag: Flag | string): void => {
    if (typeof flag === 'string') {
      unknown ??= flag;
      if (isGo) pending.length = 0;
      return;
    }
    const value = flag.takesValue ? (flag.attached ?? pending.shift()) : '';
    if (value === undefined) missingValue = arg;
    if (value !== undefined || !isGo) record(values, flag, value ?? '', isGo);
  };
  for (let arg = pending.shift(); arg !== undefined; arg = pending.shift()) {
    if (arg === '--') operands.push(...pending.splice(0));
    else if (isFlag(arg)) for (const flag of read(arg)) take(arg, flag);
    else operands.push(arg, ...(stopsAtOperand ? pending.splice(0) : []));
  }
  return { values, operands, unknown, missingValue };
}

/**
 * Parses POSIX and GNU syntax: `-iv`, `-n 3`, `-n3`, `--lines 3` and `--lines=3`. Parsing continues after an
 * unknown flag, and a missing value is ''.
 *
 * @param short The letters, each followed by a colon if it takes a value: `'ivn:'`. Two colons make the value
 * optional, as in `sed -i.bak`. A leading `+` ends the options at the first operand.
 * @param long The canonical name of each long flag, with a colon if it takes a value: `{ lines: 'n:' }`.
 * @param numeric The flag that a bare number sets, as `head -3` sets `n`.
 */
export function getopt(
  args: readonly string[],
  short: string,
  long: Readonly<Record<string, string>> = {},
  numeric?: string,
): Flags {
  const read = (arg: string): readonly (Flag | string)[] => {
    if (arg.startsWith('--')) {
      const [typed, attached] = splitFlag(arg);
      const name = Object.hasOwn(long, typed) ? long[typed] : undefined;
      if (name === undefined) return [arg];
      const value = name.endsWith('::') ? (attached ?? '') : attached;
      return [{ name: name.replace(/:+$/, ''), takesValue: name.endsWith(':'), attached: value }];
    }
    if (numeric !== undefined && /^-\d+$/.test(arg))
      return [{ name: numeric, takesValue: true, attached: arg.slice(1) }];
    const flags: Flag[] = [];
    for (let at = 1; at < arg.length; at += 1) {
      const name = arg[at] as string;
      if (':+'.includes(name) || !short.includes(name)) return [...flags, `-${name}`];
      if (short.includes(`${name}::`))
        return [...flags, { name, takesValue: true, attached: arg.slice(at + 1) }];
      if (short.includes(`${name}:`))
        return [...flags, { name, takesValue: true, attached: arg.slice(at + 1) || undefined }];
      flags.push({ name, takesValue: false, attached: undefined });
    }
    return flags;
  };
  return parse(args, { read, isGo: false, stopsAtOperand: short.startsWith('+') });
}

const canonicalName = (flags: FlagSpec['values'], typed: string): string | undefined =>
  Object.keys(flags).find((name) => name === typed || flags[name]?.includes(typed) === true);

/**
 * Parses Go syntax: any name after one or two dashes, a value after `=` or in the next argument, and `-it`
 * for `-i -t` if both are switches. Parsing stops at the first unknown flag.
 */
export function parseFlags(args: readonly string[], spec: FlagSpec): Flags {
  const read = (arg: string): readonly (Flag | string)[] => {
    const [typed, attached] = splitFlag(arg);
    const valued = canonicalName(spec.values, typed);
    const name = valued ?? canonicalName(spec.switches, typed);
    if (name !== undefined) return [{ name, takesValue: valued !== undefined, attached }];
    if (!/^-[A-Za-z]+$/.test(arg)) return [arg];
    const names = Array.from(typed, (letter) => canonicalName(spec.switches, letter));
    return names.every((one) => one !== undefined)
      ? names.map((one) => ({ name: one, takesValue: false, attached }))
      : [arg];
  };
  return parse(args, { read, isGo: true, stopsAtOperand: spec.stopsAtOperand === true });
}

/**
 * Lists the flags of a server whose flags are too many to declare. A flag without `=` takes the next argument
 * as its value unless that is a flag too; then its value is undefined.
 */
export function scanFlags(args: readonly string[]): readonly (readonly [string, string | undefined])[] {
  const isName = (arg: string) => isFlag(arg) && arg !== '--' && !/^-\d/.test(arg);
  return args.flatMap((arg, i) => {
    if (!isName(arg)) return [];
    const [name, attached] = splitFlag(arg);
    const next = args[i + 1] ?? '--';
    return [[name, attached ?? (next === '--' || isName(next) ? undefined : next)] as const];
  });
}

/** The value of a flag; the last one wins if it is repeated. */
export const flagValue = ({ values }: Flags, name: string): string | undefined => values.get(name)?.at(-1);
