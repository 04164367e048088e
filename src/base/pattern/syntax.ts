/** Parses regular expressions in the syntax that PCRE, Ruby and `grep -E` share. */

export type Assertion = 'text start' | 'text end' | 'line start' | 'line end' | 'boundary' | 'no boundary';

export type GroupKind = '=' | '!' | '<=' | '<!' | '>';

export type Node =
  | { readonly is: 'character'; readonly accepts: (code: number) => boolean }
  | { readonly is: 'assertion'; readonly assertion: Assertion }
  | { readonly is: 'backreference'; readonly group: number; readonly ignoresCase: boolean }
  | { readonly is: 'sequence' | 'choice'; readonly items: readonly Node[] }
  | { readonly is: 'capture'; readonly group: number; readonly body: Node }
  /** A lookaround or an atomic group: the matcher never backtracks into it. */
  | { readonly is: 'atomic'; readonly kind: GroupKind; readonly body: Node }
  | {
      readonly is: 'repeat';
      readonly body: Node;
      readonly min: number;
      readonly max: number;
      readonly isLazy: boolean;
    };

export interface Syntax {
  readonly root: Node;
  /** The name of each group, from group 0 on; empty if it has none. */
  readonly groupNames: readonly string[];
}

export class PatternSyntaxError extends Error {}

/** As in PCRE. */
const DEPTH_MAX = 250;

const POSIX_CLASSES: ReadonlyMap<string, string> = new Map([
  ['alnum', '0-9A-Za-z'],
  ['alpha', 'A-Za-z'],
  ['blank', ' \\t'],
  ['cntrl', '\\0-\\x1f\\x7f'],
  ['digit', '0-9'],
  ['graph', '!-~'],
  ['lower', 'a-z'],
  ['print', ' -~'],
  ['punct', '!-/:-@\\[-`{-~'],
  ['space', '\\s'],
  ['upper', 'A-Z'],
  ['word', '\\w'],
  ['xdigit', '0-9A-Fa-f'],
]);

const ESCAPED_ASSERTIONS: ReadonlyMap<string, Assertion> = new Map([
  ['\\A', 'text start'],
  ['\\z', 'text end'],
  ['\\Z', 'text end'],
  ['\\b', 'boundary'],
  ['\\B', 'no boundary'],
]);

/** JavaScript's engine can safely decide a class: it only ever sees one character. */
function characterOf(source: string, ignoresCase: boolean): Node {
  let native: RegExp;
  try {
    native = new RegExp(source, ignoresCase ? 'i' : '');
  } catch {
    throw new PatternSyntaxError(`invalid character class ${source}`);
  }
  const known: boolean[] = [];
  const test = (code: number) => native.test(String.fromCharCode(code));
  return { is: 'character', accepts: (code) => (code < 128 ? (known[code] ??= test(code)) : test(code)) };
}

class Parser {
  readonly groupNames = [''];
  private readonly source: string;
  private flags: string;
  private at = 0;

  constructor(source: string, flags: string) {
    this.source = source;
    this.flags = flags;
  }

  whole(): Node {
    const root = this.choice(0);
    if (this.at < this.source.length) throw new PatternSyntaxError('unmatched closing parenthesis');
    return root;
  }

  private take(token: RegExp): RegExpExecArray | null {
    token.lastIndex = this.at;
    const found = token.exec(this.source);
    if (found !== null) this.at = token.lastIndex;
    return found;
  }

  private choice(depth: number): Node {
    if (depth > DEPTH_MAX) throw new PatternSyntaxError('parentheses are too deeply nested');
    const items: Node[] = [];
    do {
      const sequence: Node[] = [];
      while (!'|)'.includes(this.source[this.at] ?? '|')) sequence.push(this.repeat(this.atom(depth)));
      items.push({ is: 'sequence', items: sequence });
    } while (this.take(/\|/y));
    return { is: 'choice', items };
  }

  private repeat(body: Node): Node {
    const found = this.take(/(?:([*+?])|\{(\d+)(,?)(\d*)\})([?+]?)/y);
    if (found === null) return body;
    const [, sign, from = sign === '+' ? '1' : '0', comma, to = sign === '?' ? '1' : '', mode] = found;
    const min = Number(from);
    const max = comma === '' ? min : Number(to || Number.POSITIVE_INFINITY);
    if (max < min) throw new PatternSyntaxError('numbers out of order in {} quantifier');
    const repeat: Node = { is: 'repeat', body, min, max, isLazy: mode === '?' };
    return mode === '+' ? { is: 'atomic', kind: '>', body: repeat } : repeat;
  }

  private atom(depth: number): Node {
    const first = this.source[this.at] as string;
    if (first === '\\') return this.escape();
    this.at += 1;
    const isMultiline = this.flags.includes('m');
    switch (first) {
      case '(':
        return this.group(depth);
      case '[':
        return this.characterClass();
      case '^':
        return { is: 'assertion', assertion: isMultiline ? 'line start' : 'text start' };
      case '$':
        return { is: 'assertion', assertion: isMultiline ? 'line end' : 'text end' };
      case '.':
        return characterOf(this.flags.includes('s') ? '[^]' : '[^\\n]', false);
      case '*':
      case '+':
      case '?':
        throw new PatternSyntaxError('quantifier does not follow a repeatable item');
      default:
        return characterOf(first, this.flags.includes('i'));
    }
  }

  private escape(): Node {
    const ignoresCase = this.flags.includes('i');
    const [, digit, name] = this.take(/\\(?:([1-9])|k<(\w+)>)/y) ?? [];
    if (digit !== undefined || name !== undefined) {
      const group = name === undefined ? Number(digit) : this.groupNames.indexOf(name);
      if (this.groupNames[group] === undefined) throw new PatternSyntaxError('invalid back reference');
      return { is: 'backreference', group, ignoresCase };
    }
    const [escape] = this.take(/\\(?:x[\da-f]{2}|u[\da-f]{4}|c[a-z]|[^])/iy) ?? [];
    if (escape === undefined) throw new PatternSyntaxError('trailing backslash');
    const assertion = ESCAPED_ASSERTIONS.get(escape);
    return assertion === undefined ? characterOf(escape, ignoresCase) : { is: 'assertion', assertion };
  }

  private characterClass(): Node {
    // A `]` right after the opening bracket is a member.
    let source = `[${this.take(/\^/y) ? '^' : ''}${this.take(/\]/y) ? '\\]' : ''}`;
    while (!this.take(/\]/y)) {
      const [item, name] = this.take(/\[:([a-z]+):\]|\\[^]|[^]/y) ?? [];
      if (item === undefined) throw new PatternSyntaxError('missing terminating ] for character class');
      source += POSIX_CLASSES.get(name ?? '') ?? item;
    }
    return characterOf(`${source}]`, this.flags.includes('i'));
  }

  private group(depth: number): Node {
    const outerFlags = this.flags;
    const [, on, off = '', end] = this.take(/\?([ims]*)(?:-([ims]+))?([:)])/y) ?? [];
    if (on !== undefined) this.flags = (this.flags + on).replace(/./g, (f) => (off.includes(f) ? '' : f));
    if (end === ')') return { is: 'sequence', items: [] };
    const kind = end === undefined ? (this.take(/\?(<?[=!]|>)/y)?.[1] as GroupKind | undefined) : undefined;
    const isCapture = end === undefined && kind === undefined;
    const group = isCapture ? this.groupNames.push(this.take(/\?P?<(\w+)>/y)?.[1] ?? '') - 1 : 0;
    const body = this.choice(depth + 1);
    if (!this.take(/\)/y)) throw new PatternSyntaxError('missing closing parenthesis');
    this.flags = outerFlags;
    if (kind !== undefined) return { is: 'atomic', kind, body };
    return isCapture ? { is: 'capture', group, body } : body;
  }
}

/** `flags` are JavaScript's `i`, `m` and `s`. Throws a PatternSyntaxError. */
export function parsePattern(source: string, flags: string): Syntax {
  const parser = new Parser(source, flags);
  return { root: parser.whole(), groupNames: parser.groupNames };
}
