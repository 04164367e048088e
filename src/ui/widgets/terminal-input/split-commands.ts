/** Splits typed or pasted lines into commands, as a shell does. */
import { normalizeCommand } from '../../../base/encoding/user-text.ts';

const CLOSERS: ReadonlyMap<string, string> = new Map([
  ['if', 'fi'],
  ['case', 'esac'],
  ['for', 'done'],
  ['while', 'done'],
  ['until', 'done'],
  ['{', '}'],
]);

/** A word after one of these starts a command. */
const BEFORE_COMMAND = new Set('if then elif else while until do { ! time'.split(' '));

const TOKEN = /#.*|<<<|<<-?\s*['"\\]?([\w.-]+)['"]?|[;&|()'"`]|\$\(|(?:\\.?|\$(?!\()|[^\s;&|()'"`<$\\])+|\S/y;
const IN_DOUBLE_QUOTES = /\\.?|\$\(|["`]|[^\\$"`]+|\$/y;

/** What the lines of a command have left open. */
class Scanner {
  /** The quotes, parentheses and keywords that are still to come, innermost last. */
  readonly awaited: string[] = [];
  readonly heredocs: string[] = [];
  /** The line ends in `\`, `|`, `&&` or `||`. */
  continues = false;
  private atCommand = true;
  private previous = '';

  readLine(line: string): void {
    this.previous = '';
    for (let at = 0; at < line.length;) at = this.readToken(line, at);
    const isQuoted = /['"]/.test(this.awaited.at(-1) ?? '');
    this.continues =
      !isQuoted && (/^(?:\||&&)$/.test(this.previous) || /(?<!\\)(?:\\\\)*\\$/.test(this.previous));
    this.atCommand ||= !isQuoted && !this.previous.endsWith('\\');
  }

  private readToken(line: string, at: number): number {
    const inner = this.awaited.at(-1);
    if (inner === "'") {
      const end = line.indexOf("'", at);
      if (end >= 0) this.awaited.pop();
      return end < 0 ? line.length : end + 1;
    }
    const pattern = inner === '"' ? IN_DOUBLE_QUOTES : TOKEN;
    pattern.lastIndex = at;
    const [token, delimiter] = pattern.exec(line) ?? [];
    if (token === undefined) return at + 1;
    // A `#` right after a quote is a part of the word.
    if (inner !== '"' && token.startsWith('#'))
      return /['"`]/.test(line.charAt(at - 1)) ? at + 1 : line.length;
    // In arithmetic, `<<` is a shift.
    if (delimiter !== undefined && !/^\d+$/.test(delimiter)) this.heredocs.push(delimiter);
    this.take(token, inner);
    this.previous = token === '&' && this.previous === '&' ? '&&' : token;
    return at + token.length;
  }

  private take(token: string, inner: string | undefined): void {
    if (token === inner && (this.atCommand || token.length === 1) && (token !== '}' || this.atCommand))
      this.awaited.pop();
    else if (token === '$(' || token === '`') this.awaited.push(token === '`' ? '`' : ')');
    else if (inner === '"') return;
    else if (token === '(' || token === '"' || token === "'") this.awaited.push(token === '(' ? ')' : token);
    else if (this.atCommand && CLOSERS.has(token)) this.awaited.push(CLOSERS.get(token) as string);
    this.atCommand = this.startsCommand(token, inner);
  }

  private startsCommand(token: string, inner: string | undefined): boolean {
    // A command follows the `)` of `name()` and of a `case` pattern.
    if (token === ')') return this.previous === '(' || inner === 'esac';
    return (
      /^(?:[;&|(]|\$\()$/.test(token) ||
      this.previous === 'function' ||
      (this.atCommand && BEFORE_COMMAND.has(token))
    );
  }
}

/** Takes the lines of one command from `lines`. Null if they end too early. */
export function takeCommand(lines: string[]): string | null {
  const scanner = new Scanner();
  let [command, joins] = ['', false];
  for (let line = lines.shift(); line !== undefined; line = lines.shift()) {
    command = joins ? `${command.replace(/\s*\\?\s*$/, '')} ${line.trim()}` : `${command}\n${line}`;
    scanner.readLine(line.trimEnd());
    joins = scanner.continues && !/\s#/.test(line);
    if (joins) continue;
    for (const delimiter of scanner.heredocs.splice(0)) {
      const end = lines.findIndex((text) => text.trim() === delimiter);
      if (end < 0) return null;
      command = [command, ...lines.splice(0, end + 1).slice(0, -1), delimiter].join('\n');
    }
    if (scanner.awaited.length === 0 && !scanner.continues) return command.trim();
  }
  return null;
}

/**
 * The commands in the lines, without blank lines, comments and the `$ ` that tutorials put in front. Null if
 * the last one is unfinished: it has an open quote, here-document, loop or function, or ends in `\`, `|` or `&&`.
 */
export function splitCommands(lines: readonly string[]): readonly string[] | null {
  const commands: string[] = [];
  const rest = normalizeCommand(lines.join('\n')).split('\n');
  for (let line = rest.shift(); line !== undefined; line = rest.shift()) {
    const first = line.trim().replace(/^\$ +/, '');
    if (first === '' || first.startsWith('#')) continue;
    rest.unshift(first);
    const command = takeCommand(rest);
    if (command === null) return null;
    commands.push(command);
  }
  return commands;
}
