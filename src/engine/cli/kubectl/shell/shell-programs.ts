/** The text filters that teaching material puts behind kubectl, with the flags it uses. Pure functions of arguments and input. */
import { lookupTable } from '../../../../base/lookup.ts';
import { describeLimit, LIMITS } from '../../../../base/limits.ts';
import { fromGrep } from '../../../../base/pattern/dialects.ts';
import { MatchLimitError } from '../../../../base/pattern/matcher.ts';
import { compilePattern, type Pattern, replaceMatches } from '../../../../base/pattern/pattern.ts';
import { decodeBase64, encodeBase64 } from '../../../../base/encoding/base64.ts';
import { getopt } from '../../../../base/getopt.ts';
import { utf8Size } from '../../../../base/encoding/utf8.ts';

export interface Filtered {
  readonly out: string;
  readonly error?: string;
  readonly code: number;
}

type Program = (args: readonly string[], input: string) => Filtered;

interface Options {
  /** Flags by letter; those that take a value have it. */
  readonly flags: ReadonlyMap<string, string>;
  readonly rest: readonly string[];
}

class UsageError extends Error {}

const LONG: Readonly<Record<string, string>> = {
  'ignore-case': 'i',
  'invert-match': 'v',
  count: 'c',
  lines: 'n',
  decode: 'd',
  reverse: 'r',
  unique: 'u',
  delimiter: 'd',
  fields: 'f',
};

/** Parses the arguments of a filter. `short` is in getopt's notation; `-3` means `-n 3` where that exists. */
function options(args: readonly string[], short: string): Options {
  const long = Object.entries(LONG)
    .filter(([, letter]) => short.includes(letter))
    .map(([name, letter]) => [name, short.includes(`${letter}:`) ? `${letter}:` : letter] as const);
  const numeric = short.includes('n:') ? 'n' : undefined;
  const { values, operands, unknown } = getopt(args, short, Object.fromEntries(long), numeric);
  if (unknown !== undefined)
    throw new UsageError(
      unknown.length > 2 ? `unrecognized option '${unknown}'` : `invalid option -- '${unknown.slice(1)}'`,
    );
  return { flags: new Map([...values].map(([name, all]) => [name, all.at(-1) ?? ''])), rest: operands };
}

const linesOf = (text: string): readonly string[] =>
  text === '' ? [] : (text.endsWith('\n') ? text.slice(0, -1) : text).split('\n');
const textOf = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');
const fine = (lines: readonly string[]): Filtered => ({ out: textOf(lines), code: 0 });

function pattern(text: string, flags: ReadonlyMap<string, string>): Pattern {
  const source = fromGrep(text, (flag) => flags.has(flag));
  const compiled = compilePattern(source, flags.has('i') ? 'i' : '');
  if ('error' in compiled) throw new UsageError('Invalid regular expression');
  return compiled;
}

/** Unlike `Pattern.test`, this fails the command at the step limit. */
const isIn = (line: string, search: Pattern): boolean => search.findAll(line, 1).length > 0;

/** Maps lines, and fails before the output grows without bound. */
function mapLines(lines: readonly string[], change: (line: string) => string): Filtered {
  let length = 0;
  return fine(
    lines.map((line) => {
      const changed = change(line);
      length += changed.length;
      if (length <= LIMITS.shellTextInBytes) return changed;
      throw new UsageError(`output exceeds ${describeLimit(LIMITS.shellTextInBytes, 'bytes')}`);
    }),
  );
}

/** Lines that match, with `-A`, `-B` and `-C` lines around them. */
function around(
  lines: readonly string[],
  hits: readonly boolean[],
  before: number,
  after: number,
): readonly string[] {
  const out: string[] = [];
  let last = -1;
  /** The first hit that is not more than `after` lines back. */
  let hit = hits.indexOf(true);
  for (const [i, line] of lines.entries()) {
    if (hit >= 0 && hit < i - after) hit = hits.indexOf(true, i - after);
    if (hit < 0 || hit > i + before) continue;
    if (last >= 0 && i > last + 1 && before + after > 0) out.push('--');
    out.push(line);
    last = i;
  }
  return out;
}

const grep: Program = (args, input) => {
  const { flags, rest } = options(args, 'e:A:B:C:ivcnoEFPwxq');
  const text = flags.get('e') ?? rest[0];
  if (text === undefined) throw new UsageError('usage: grep [OPTION]... PATTERNS');
  const search = pattern(text, flags);
  const lines = linesOf(input);
  const hits = lines.map((line) => isIn(line, search) !== flags.has('v'));
  const count = hits.filter(Boolean).length;
  const code = count > 0 ? 0 : 1;
  if (flags.has('q')) return { out: '', code };
  if (flags.has('c')) return { out: `${count}\n`, code };
  const foundIn = (line: string) => search.findAll(line).map(({ start, end }) => line.slice(start, end));
  if (flags.has('o')) return { out: textOf(lines.flatMap(foundIn)), code };
  const numbered = flags.has('n') ? lines.map((line, i) => `${i + 1}:${line}`) : lines;
  const both = Number(flags.get('C') ?? '0');
  const [before, after] = [Number(flags.get('B') ?? both), Number(flags.get('A') ?? both)];
  return { out: textOf(around(numbered, hits, before, after)), code };
};

const wc: Program = (args, input) => {
  const { flags } = options(args, 'lwcm');
  const counts: readonly (readonly [string, number])[] = [
    ['l', (input.match(/\n/g) ?? []).length],
    ['w', (input.match(/\S+/g) ?? []).length],
    ['c', utf8Size(input)],
  ];
  const shown = flags.size === 0 ? counts : counts.filter(([flag]) => flags.has(flag));
  if (shown.length === 1) return fine([String(shown[0]?.[1])]);
  return fine([shown.map(([, count]) => String(count).padStart(7)).join(' ')]);
};

const head: Program = (args, input) => {
  const count = Number(options(args, 'n:').flags.get('n') ?? '10');
  const lines = linesOf(input);
  return fine(count < 0 ? lines.slice(0, lines.length + count) : lines.slice(0, count));
};

const tail: Program = (args, input) => {
  const count = options(args, 'n:').flags.get('n') ?? '10';
  const lines = linesOf(input);
  if (count.startsWith('+')) return fine(lines.slice(Math.max(0, Number(count) - 1)));
  const last = Math.abs(Number(count));
  return fine(last === 0 ? [] : lines.slice(-last));
};

/** The part of a line that `-k` and `-t` name: from one field on, or up to another. */
function sortKey(line: string, flags: ReadonlyMap<string, string>): string {
  const key = flags.get('k');
  if (key === undefined) return line;
  const [from = '1', to] = key.split(',');
  const mark = flags.get('t');
  const fields = mark === undefined ? line.trim().split(/\s+/) : line.split(mark);
  return fields
    .slice(Number.parseInt(from, 10) - 1, to === undefined ? undefined : Number.parseInt(to, 10))
    .join(' ');
}

const sort: Program = (args, input) => {
  const { flags } = options(args, 'k:t:rnuhf');
  const isNumeric = flags.has('n') || flags.has('h') || (flags.get('k') ?? '').endsWith('n');
  const order = (a: string, b: string): number => {
    const [x, y] = [sortKey(a, flags), sortKey(b, flags)];
    const byNumber = isNumeric ? (Number.parseFloat(x) || 0) - (Number.parseFloat(y) || 0) : 0;
    return byNumber || (x < y ? -1 : x > y ? 1 : a < b ? -1 : a > b ? 1 : 0);
  };
  const sorted = [...linesOf(input)].sort(order);
  const lines = flags.has('r') ? sorted.reverse() : sorted;
  return fine(flags.has('u') ? [...new Set(lines)] : lines);
};

const uniq: Program = (args, input) => {
  const { flags } = options(args, 'cdu');
  const runs: { readonly line: string; count: number }[] = [];
  for (const line of linesOf(input)) {
    const last = runs.at(-1);
    if (last?.line === line) last.count += 1;
    else runs.push({ line, count: 1 });
  }
  const shown = runs.filter(({ count }) => (flags.has('d') ? count > 1 : !flags.has('u') || count === 1));
  return fine(
    shown.map(({ line, count }) => (flags.has('c') ? `${String(count).padStart(7)} ${line}` : line)),
  );
};

/** `2`, `1,3`, `2-4`, `3-`: whether a place is among them. */
function isAmong(list: string, place: number): boolean {
  return list.split(',').some((range) => {
    const [from = '', to = from] = range.split('-');
    return place >= Number(from || '1') && place <= (to === '' ? Number.POSITIVE_INFINITY : Number(to));
  });
}

const cut: Program = (args, input) => {
  const { flags } = options(args, 'd:f:c:s');
  const [fields, characters] = [flags.get('f'), flags.get('c')];
  if (characters !== undefined)
    return fine(
      linesOf(input).map((line) =>
        Array.from(line)
          .filter((_, i) => isAmong(characters, i + 1))
          .join(''),
      ),
    );
  if (fields === undefined) throw new UsageError('you must specify a list of bytes, characters, or fields');
  const mark = flags.get('d') ?? '\t';
  return fine(
    linesOf(input).map((line) =>
      line.includes(mark)
        ? line
            .split(mark)
            .filter((_, i) => isAmong(fields, i + 1))
            .join(mark)
        : line,
    ),
  );
};

const unescaped = (text: string) => text.replaceAll('\\n', '\n').replaceAll('\\t', '\t');

/** `a-z` as all its letters. */
const letters = (set: string) =>
  unescaped(set).replace(/(.)-(.)/g, (_, from: string, to: string) => {
    let out = '';
    for (let code = from.charCodeAt(0); code <= to.charCodeAt(0); code += 1) out += String.fromCharCode(code);
    return out;
  });

const tr: Program = (args, input) => {
  const { flags, rest } = options(args, 'ds');
  const [from, to] = rest.map(letters);
  if (from === undefined || (to === undefined && flags.size === 0)) throw new UsageError('missing operand');
  if (flags.has('d'))
    return {
      out: Array.from(input)
        .filter((c) => !from.includes(c))
        .join(''),
      code: 0,
    };
  if (flags.has('s') && to === undefined)
    return {
      out: Array.from(input)
        .filter((c, i) => !from.includes(c) || input[i - 1] !== c)
        .join(''),
      code: 0,
    };
  const target = to ?? '';
  const out = Array.from(input).map((c) => {
    const at = from.indexOf(c);
    return at < 0 ? c : (target[Math.min(at, target.length - 1)] ?? '');
  });
  return { out: out.join(''), code: 0 };
};

/** `{print $1, $3}` behind an optional `NR>1`, `/text/` or `$2=="text"`: what teaching material asks of awk. */
const AWK =
  /^\s*(?:NR\s*>\s*(\d+)|\/([^/]*)\/|\$(\d+)\s*(==|!=|~)\s*["/]([^"/]*)["/])?\s*(?:\{\s*print\s*([^}]*)\})?\s*$/;

const awk: Program = (args, input) => {
  const { flags, rest } = options(args, 'F:');
  const found = AWK.exec(rest[0] ?? '');
  if (!found) throw new UsageError("only print is simulated, as in '{print $1}'");
  const [, skip, search, field, operator, wanted = '', printed = '$0'] = found;
  const mark = flags.get('F');
  const fieldsOf = (line: string) => (mark === undefined ? line.trim().split(/\s+/) : line.split(mark));
  const at = (line: string, place: string) =>
    place === '0' ? line : (fieldsOf(line)[Number(place) - 1] ?? '');
  const passes = (line: string, i: number) => {
    if (skip !== undefined) return i + 1 > Number(skip);
    if (search !== undefined) return isIn(line, pattern(search, new Map([['E', '']])));
    if (field === undefined) return true;
    const value = at(line, field);
    return operator === '~' ? value.includes(wanted) : (value === wanted) === (operator === '==');
  };
  const parts = (printed.trim() || '$0').match(/"[^"]*"|\$NF|\$\d+|,/g) ?? [];
  const valueOf = (line: string, part: string) => {
    if (part === ',') return ' ';
    if (part === '$NF') return fieldsOf(line).at(-1) ?? '';
    return part.startsWith('"') ? unescaped(part.slice(1, -1)) : at(line, part.slice(1));
  };
  return mapLines(linesOf(input).filter(passes), (line) => parts.map((part) => valueOf(line, part)).join(''));
};

const base64: Program = (args, input) => {
  const { flags } = options(args, 'w:dD');
  if (!flags.has('d') && !flags.has('D')) return { out: `${encodeBase64(input)}\n`, code: 0 };
  const text = decodeBase64(input);
  if (text === undefined) throw new UsageError('invalid input');
  return { out: text, code: 0 };
};

/** `s/old/new/g`, `/text/d`, `3d`, and with -n `/text/p` and `2,4p`. */
const SED = /^(?:s(.)(.*?)\1(.*?)\1([gi]*)|(?:\/(.*)\/|(\d+)(?:,(\d+|\$))?)([dp]))$/;

const sed: Program = (args, input) => {
  const { flags, rest } = options(args, 'e:nErs');
  const [, mark, old = '', fresh = '', how = '', search, from, to = from, act] =
    SED.exec(flags.get('e') ?? rest[0] ?? '') ?? [];
  const kind = new Map([[flags.has('E') || flags.has('r') ? 'E' : 'basic', '']]);
  if (mark !== undefined) {
    const found = pattern(old, how.includes('i') ? new Map([...kind, ['i', '']]) : kind);
    const count = how.includes('g') ? undefined : 1;
    // An unescaped `&` is the whole match.
    const template = fresh.replace(/\\?&/g, (token) => (token === '&' ? '\\0' : '&'));
    return mapLines(linesOf(input), (line) =>
      replaceMatches(line, found.findAll(line, count), template, LIMITS.shellTextInBytes),
    );
  }
  if (act === undefined) throw new UsageError('only s/old/new/, /text/d and the like are simulated');
  const isMeant = (line: string, i: number) =>
    search === undefined
      ? i + 1 >= Number(from) && i + 1 <= (to === '$' ? Number.POSITIVE_INFINITY : Number(to))
      : isIn(line, pattern(search, kind));
  return fine(linesOf(input).filter((line, i) => isMeant(line, i) === (act === 'p')));
};

export const PROGRAMS: Readonly<Record<string, Program>> = lookupTable({
  awk,
  base64,
  cut,
  grep,
  head,
  sed,
  sort,
  tail,
  tr,
  uniq,
  wc,
});

/** Runs a filter; one that does not understand its arguments ends with 2. */
export function runProgram(name: string, args: readonly string[], input: string): Filtered {
  try {
    return (PROGRAMS[name] as Program)(args, input);
  } catch (error) {
    if (error instanceof UsageError || error instanceof MatchLimitError)
      return { out: '', error: `${name}: ${error.message}`, code: 2 };
    throw error;
  }
}
