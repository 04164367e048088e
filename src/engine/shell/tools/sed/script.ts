/** Parses a sed script into a flat list of commands, in which blocks and branches are jumps. */
import type { Pattern } from '../../../../base/pattern/pattern.ts';
import { unescapeText } from '../support/bytes.ts';
import { type Invocation, notSimulated, ToolError } from '../support/invocation.ts';
import { compilePosix } from '../support/patterns.ts';

export type Address =
  | { readonly kind: 'line'; readonly line: number; readonly step: number }
  | { readonly kind: 'last' }
  /** `+N` and `~N`, which only end a range. */
  | { readonly kind: 'offset' | 'multiple'; readonly count: number }
  /** An empty pattern stands for the one that was used last. */
  | { readonly kind: 'pattern'; readonly pattern: Pattern | undefined };

export interface Substitution {
  readonly pattern: Pattern | undefined;
  /** Literal text, `&`, and escapes such as `\1` and `\U`. */
  readonly replacement: readonly string[];
  readonly isGlobal: boolean;
  readonly occurrence: number;
  readonly prints: boolean;
}

export interface Command {
  readonly from: Address | undefined;
  readonly to: Address | undefined;
  readonly isNegated: boolean;
  readonly name: string;
  /** The text, label, file name or exit code. */
  argument: string;
  /** Where a branch leads, or where a block ends. */
  target: number;
  substitution?: Substitution;
  mapping?: ReadonlyMap<string, string>;
}

class Parser {
  private readonly call: Invocation;
  private readonly source: string;
  private readonly commands: Command[] = [];
  private readonly openBlocks: Command[] = [];
  private at = 0;

  constructor(call: Invocation, source: string) {
    this.call = call;
    this.source = source;
  }

  script(): readonly Command[] {
    const { commands } = this;
    for (this.take(/(?:[\s;]|#.*)*/y); this.at < this.source.length; this.take(/(?:[\s;]|#.*)*/y)) {
      this.call.spend();
      commands.push(this.command());
    }
    if (this.openBlocks.length > 0) this.fail("unmatched `{'");
    const labels = new Map(
      commands.flatMap(({ name, argument }, i) => (name === ':' ? [[argument, i] as const] : [])),
    );
    for (const command of commands.filter(({ name }) => 'btT'.includes(name))) {
      const target = command.argument === '' ? commands.length : labels.get(command.argument);
      if (target === undefined) throw new ToolError(`can't find label for jump to \`${command.argument}'`);
      command.target = target;
    }
    return commands;
  }

  private fail(message: string): never {
    throw new ToolError(this.call.wording(`-e expression #1, char ${this.at}: ${message}`, message));
  }

  private take(token: RegExp): RegExpExecArray | undefined {
    token.lastIndex = this.at;
    const found = token.exec(this.source) ?? undefined;
    if (found !== undefined) this.at = token.lastIndex;
    return found;
  }

  /** Reads up to the delimiter. In a pattern, a delimiter inside a bracket expression does not count. */
  private delimited(delimiter: string, isPattern: boolean, what: string): string {
    let text = '';
    while (this.source[this.at] !== delimiter) {
      const bracket = isPattern ? this.take(/\[\^?\]?(?:\[:[a-z]+:\]|[^\]\n])*\]?/y) : undefined;
      const [token] = bracket ?? this.take(/\\[^]|[^\n]/y) ?? this.fail(`unterminated ${what}`);
      const isDelimiter = token === `\\${delimiter}` && (isPattern || delimiter !== '&');
      text += isDelimiter ? delimiter : token;
    }
    this.at += 1;
    return text;
  }

  private pattern(source: string, flags: string): Pattern | undefined {
    if (source === '') return undefined;
    const options = (/i/i.test(flags) ? 'i' : '') + (/m/i.test(flags) ? 'm' : '');
    return compilePosix(this.call, source, { isExtended: this.call.has('E', 'r'), tool: 'sed' }, options);
  }

  private address(): Address | undefined {
    const [, line, step = 0] = this.take(/(\d+)(?:~(\d+))?/y) ?? [];
    if (line !== undefined) return { kind: 'line', line: Number(line), step: Number(step) };
    if (this.take(/\$/y)) return { kind: 'last' };
    const [opening] = this.take(/\/|\\./y) ?? [];
    if (opening === undefined) return undefined;
    const source = this.delimited(opening.slice(-1), true, 'address regex');
    return { kind: 'pattern', pattern: this.pattern(source, this.take(/[IM]*/y)?.[0] ?? '') };
  }

  private rangeEnd(): Address {
    const [, sign, count] = this.take(/([+~])(\d+)/y) ?? [];
    if (sign !== undefined) return { kind: sign === '+' ? 'offset' : 'multiple', count: Number(count) };
    return this.address() ?? this.fail("unexpected `,'");
  }

  private command(): Command {
    const from = this.address();
    const to = from !== undefined && this.take(/[ \t]*,[ \t]*/y) ? this.rangeEnd() : undefined;
    if (from?.kind === 'line' && from.line + from.step === 0 && to?.kind !== 'pattern')
      this.fail('invalid usage of line address 0');
    const [, negation, name = ''] = this.take(/[ \t]*(!?)[ \t]*(.)/y) ?? this.fail('missing command');
    const command: Command = { from, to, isNegated: negation === '!', name, argument: '', target: 0 };
    if (name === '{') this.openBlocks.push(command);
    else this.finish(command);
    return command;
  }

  private finish(command: Command): void {
    const { name } = command;
    if (name === '}') (this.openBlocks.pop() ?? this.fail("unexpected `}'")).target = this.commands.length;
    else if (name === 's') this.substitution(command);
    else if (name === 'y') command.mapping = this.mapping();
    else command.argument = this.argument(name);
    if (name !== ':' && !this.take(/[ \t]*(?=[;\n}#]|$)/y))
      this.fail(name === 's' ? "unknown option to `s'" : 'extra characters after command');
  }

  private argument(name: string): string {
    if ('aic'.includes(name)) return this.text();
    if (':btT'.includes(name)) return this.take(/[ \t]*([^\s;}]*)/y)?.[1] ?? '';
    if ('rw'.includes(name))
      return this.take(/[ \t]*(.+)/y)?.[1] ?? this.fail('missing filename in r/R/w/W commands');
    if ('qQ'.includes(name)) return this.take(/[ \t]*(\d*)/y)?.[1] ?? '';
    if ('eRWv'.includes(name)) throw notSimulated(`the command '${name}'`);
    if (!'dDpPnNgGhHxz=lF'.includes(name))
      this.fail(this.call.wording(`unknown command: \`${name}'`, `unsupported command ${name}`));
    return '';
  }

  /** The text of `a`, `i` or `c`. After a backslash, leading blanks are kept. */
  private text(): string {
    const [, backslash, text = ''] = this.take(/[ \t]*(\\\n?)?((?:\\[^]|[^\n\\])*)/y) ?? [];
    if (text === '' && backslash === undefined) this.fail("expected \\ after `a', `c' or `i'");
    return unescapeText(text);
  }

  private parts(name: string): readonly [string, string] {
    const what = `\`${name}' command`;
    const [delimiter] = this.take(/[^\n\\]/y) ?? this.fail(`unterminated ${what}`);
    return [this.delimited(delimiter, name === 's', what), this.delimited(delimiter, false, what)];
  }

  private substitution(command: Command): void {
    const [source, template] = this.parts('s');
    const flags = this.take(/[gpiImMe\d]*/y)?.[0] ?? '';
    if (flags.includes('e')) throw notSimulated("the flag 'e'");
    command.argument = this.take(/w[ \t]*(.+)/y)?.[1] ?? '';
    const pattern = this.pattern(source, flags);
    const replacement = template.match(/\\x[\da-fA-F]{1,2}|\\[^]|&|[^\\&]+/g) ?? [];
    const groupCount = pattern?.groupNames.length ?? 10;
    const invalid = replacement.find((piece) => /^\\\d/.test(piece) && Number(piece[1]) >= groupCount);
    if (invalid !== undefined) this.fail(`invalid reference ${invalid} on \`s' command's RHS`);
    const occurrence = Number(/\d+/.exec(flags)?.[0] ?? 1);
    if (occurrence === 0) this.fail("number option to `s' command may not be zero");
    command.substitution = {
      pattern,
      replacement,
      occurrence,
      isGlobal: flags.includes('g'),
      prints: flags.includes('p'),
    };
  }

  private mapping(): ReadonlyMap<string, string> {
    const [from = [], to = []] = this.parts('y').map((text) => Array.from(unescapeText(text)));
    if (from.length !== to.length) this.fail("strings for `y' command are different lengths");
    return new Map(from.map((character, i) => [character, to[i] as string]));
  }
}

export const parseScript = (call: Invocation, source: string): readonly Command[] =>
  new Parser(call, source).script();
