/** Runs a sed script over lines. */
import type { Match, Pattern } from '../../../../base/pattern/pattern.ts';
import { toByteString, unescapeText } from '../support/bytes.ts';
import { checkLength, type Input, type Invocation, ToolError } from '../support/invocation.ts';
import { isMatch, search, searchToReplace } from '../support/patterns.ts';
import { type Address, type Command, parseScript, type Substitution } from './script.ts';

interface Line {
  readonly text: string;
  readonly isTerminated: boolean;
  readonly file: string;
}

/** How a cycle ends: by printing the pattern space, without printing it, or with a restart on the rest of it. */
type Outcome = 'print' | 'delete' | 'restart';

const withCase = (text: string, mode: string) =>
  mode === 'U' ? text.toUpperCase() : mode === 'L' ? text.toLowerCase() : text;

function expand(replacement: readonly string[], { groups }: Match): string {
  let [out, mode, firstMode] = ['', 'E', ''];
  for (const piece of replacement) {
    if (/^\\[ULE]/.test(piece)) mode = piece.slice(1);
    else if (/^\\[ul]/.test(piece)) firstMode = piece.slice(1).toUpperCase();
    else {
      const isGroup = piece === '&' || /^\\\d/.test(piece);
      const text = withCase(isGroup ? (groups[Number(piece.slice(1))] ?? '') : unescapeText(piece), mode);
      out += withCase(text.slice(0, 1), firstMode) + text.slice(1);
      checkLength(out.length);
      if (text !== '') firstMode = '';
    }
  }
  return out;
}

/** A line as the `l` command shows it. */
function unambiguous(text: string): string {
  const escape = (byte: string) =>
    `\\${byte === '\\' ? byte : ('abtnvfr'[byte.charCodeAt(0) - 7] ?? byte.charCodeAt(0).toString(8).padStart(3, '0'))}`;
  const rows = [''];
  for (const byte of toByteString(text)) {
    const shown = byte.replace(/[^ -[\]-~]/, escape);
    if ((rows.at(-1) as string).length + shown.length > 69) rows.push('');
    rows[rows.length - 1] += shown;
  }
  return `${rows.join('\\\n')}$`;
}

export class Editor {
  /** Set by `q` and `Q`. */
  quitCode: number | undefined;
  private readonly call: Invocation;
  private readonly commands: readonly Command[];
  private readonly isQuiet: boolean;
  private readonly end: string;
  /** The ranges that are open, with the line on which each began. */
  private readonly openRanges = new Map<Command, number>();
  private lines: readonly Line[] = [];
  private lineNumber = 0;
  private space = '';
  private hold = '';
  private appended = '';
  private output = '';
  private owesTerminator = false;
  private hasSubstituted = false;
  private lastPattern: Pattern | undefined;

  constructor(call: Invocation, script: string) {
    this.call = call;
    this.commands = parseScript(call, script);
    this.isQuiet = call.has('n') || script.startsWith('#n\n');
    this.end = call.has('z') ? '\0' : '\n';
    for (const { name, argument } of this.commands)
      if ('ws'.includes(name) && argument !== '') call.write(argument, '');
  }

  /** Edits the inputs as one stream. */
  edit(inputs: readonly Input[]): string {
    this.lines = inputs.flatMap(({ name, text }) =>
      this.call.lines(text, this.end).map((line, i, all) => ({
        text: line,
        isTerminated: i + 1 < all.length || text.endsWith(this.end),
        file: name,
      })),
    );
    [this.lineNumber, this.output] = [0, ''];
    if (this.call.has('i')) this.owesTerminator = false;
    this.openRanges.clear();
    for (const command of this.commands)
      if (command.from?.kind === 'line' && command.from.line + command.from.step === 0)
        this.openRanges.set(command, 0);
    while (!this.isLast() && this.quitCode === undefined) {
      this.space = this.nextLine();
      this.hasSubstituted = false;
      let outcome: Outcome = 'restart';
      while (outcome === 'restart') outcome = this.cycle();
      if (outcome === 'print' && !this.isQuiet) this.print(this.space);
      this.flushAppended();
    }
    return this.output;
  }

  private isLast(): boolean {
    return this.lineNumber >= this.lines.length;
  }

  private nextLine(): string {
    this.flushAppended();
    this.lineNumber += 1;
    return (this.lines[this.lineNumber - 1] as Line).text;
  }

  private emit(text: string): void {
    this.output += (this.owesTerminator ? this.end : '') + text;
    this.owesTerminator = false;
    this.call.spendBytes(text.length);
    checkLength(this.output.length);
  }

  /** A last line without a newline is printed without one, unless more output follows. */
  private print(text: string): void {
    const isTerminated = this.lines[this.lineNumber - 1]?.isTerminated === true;
    this.emit(isTerminated ? text + this.end : text);
    this.owesTerminator = !isTerminated;
  }

  private flushAppended(): void {
    if (this.appended !== '') this.emit(this.appended);
    this.appended = '';
  }

  private use(pattern: Pattern | undefined): Pattern {
    this.lastPattern = pattern ?? this.lastPattern;
    if (this.lastPattern === undefined) throw new ToolError('no previous regular expression');
    return this.lastPattern;
  }

  private matches(address: Address): boolean {
    const { lineNumber } = this;
    if (address.kind === 'pattern') return isMatch(this.call, this.use(address.pattern), this.space);
    if (address.kind !== 'line') return this.isLast();
    const { line, step } = address;
    return step === 0 ? lineNumber === line : lineNumber >= line && (lineNumber - line) % step === 0;
  }

  private selects(command: Command): boolean {
    const { from, to } = command;
    if (from === undefined || to === undefined) return from === undefined || this.matches(from);
    const opened = this.openRanges.get(command);
    if (opened === undefined && !this.matches(from)) return false;
    const lastLine = lastLineOf(to, opened ?? this.lineNumber);
    const ends =
      lastLine === undefined
        ? (opened !== undefined || to.kind === 'last') && this.matches(to)
        : this.lineNumber >= lastLine;
    if (ends) this.openRanges.delete(command);
    else if (opened === undefined) this.openRanges.set(command, this.lineNumber);
    // `n` and `N` can skip past the last line of a range.
    return opened === undefined || to.kind !== 'line' || this.lineNumber <= to.line;
  }

  private cycle(): Outcome {
    for (let at = 0; at < this.commands.length; at += 1) {
      const command = this.commands[at] as Command;
      this.call.spendBytes(16 + (this.space.length >> 4));
      if (this.selects(command) === command.isNegated) {
        if (command.name === '{') at = command.target;
      } else if ('btT'.includes(command.name)) {
        if (this.branches(command.name)) at = command.target;
      } else {
        const outcome = this.control(command);
        checkLength(this.space.length + this.hold.length + this.appended.length);
        if (outcome !== undefined) return outcome;
      }
    }
    return 'print';
  }

  private branches(name: string): boolean {
    if (name === 'b') return true;
    const { hasSubstituted } = this;
    this.hasSubstituted = false;
    return hasSubstituted === (name === 't');
  }

  /** The commands that can end a cycle. */
  private control(command: Command): Outcome | undefined {
    const { name, argument } = command;
    switch (name) {
      case 'c':
        if (!this.openRanges.has(command) || command.isNegated) this.emit(`${argument}\n`);
        return 'delete';
      case 'd':
        return 'delete';
      case 'D':
        if (!this.space.includes(this.end)) return 'delete';
        this.space = this.space.slice(this.space.indexOf(this.end) + 1);
        this.flushAppended();
        return 'restart';
      case 'q':
      case 'Q':
        this.quitCode = Number(argument);
        if (name === 'Q') this.appended = '';
        return name === 'q' ? 'print' : 'delete';
      case 'n':
      case 'N':
        if (this.isLast()) return 'print';
        if (name === 'n' && !this.isQuiet) this.print(this.space);
        this.space = (name === 'N' ? this.space + this.end : '') + this.nextLine();
        return undefined;
      default:
        this.change(command);
        return undefined;
    }
  }

  private change(command: Command): void {
    const { name, substitution, mapping } = command;
    const { space, hold, end } = this;
    if (substitution !== undefined) this.substitute(substitution, command.argument);
    else if (mapping !== undefined) {
      this.call.spendBytes(space.length);
      this.space = Array.from(space, (character) => mapping.get(character) ?? character).join('');
    } else if (name === 'x') [this.space, this.hold] = [hold, space];
    else if ('gG'.includes(name)) this.space = name === 'g' ? hold : space + end + hold;
    else if ('hH'.includes(name)) this.hold = name === 'h' ? space : hold + end + space;
    else if (name === 'z') this.space = '';
    else this.write(command);
  }

  private write({ name, argument }: Command): void {
    const { call, space } = this;
    if (name === 'p') this.print(space);
    else if (name === 'P') this.emit((space.split(this.end, 1)[0] as string) + this.end);
    else if (name === 'i') this.emit(`${argument}\n`);
    else if (name === 'a') this.appended += `${argument}\n`;
    else if (name === '=') this.emit(`${this.lineNumber}\n`);
    else if (name === 'l') this.emit(`${unambiguous(space)}\n`);
    else if (name === 'F') this.emit(`${this.lines[this.lineNumber - 1]?.file}\n`);
    else if (name === 'w') this.writeTo(argument);
    else if (name === 'r' && (argument === '/dev/stdin' || call.files.can('read', call.path(argument))))
      this.appended += call.read(argument);
  }

  private writeTo(file: string): void {
    if (file === '/dev/stdout' && !this.call.has('i')) this.print(this.space);
    else this.call.write(file, this.space + this.end, true);
  }

  private substitute(
    { pattern, replacement, isGlobal, occurrence, prints }: Substitution,
    file: string,
  ): void {
    const { call, space } = this;
    const all =
      isGlobal || occurrence > 1
        ? searchToReplace(call, this.use(pattern), space)
        : search(call, this.use(pattern), space, 1);
    const matches = all.slice(occurrence - 1, isGlobal ? undefined : occurrence);
    if (matches.length === 0) return;
    let [out, copiedUpTo] = ['', 0];
    for (const match of matches) {
      call.spendBytes(4 * replacement.length);
      out += space.slice(copiedUpTo, match.start) + expand(replacement, match);
      checkLength(out.length);
      copiedUpTo = match.end;
    }
    this.space = out + space.slice(copiedUpTo);
    this.hasSubstituted = true;
    if (prints) this.print(this.space);
    if (file !== '') this.writeTo(file);
  }
}

/** The last line of a range that began on `first`, if the address gives it by number. */
function lastLineOf(to: Address, first: number): number | undefined {
  if (to.kind === 'line') return to.line;
  if (to.kind === 'offset') return first + to.count;
  return to.kind === 'multiple' ? Math.ceil(first / to.count) * to.count || first : undefined;
}
