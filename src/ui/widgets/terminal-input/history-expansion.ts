/** bash's history expansion: `!!`, `!$`, `!12`, `!ssh`, `^old^new` and so on. */
import type { ShellHistory } from '../../../protocol/terminal.ts';

/** The line to run, or what to print instead. */
type Expansion = { readonly line: string } | { readonly message: string };

class ExpansionError extends Error {}

const EVENT = /^!(?:!|-?\d+|\?[^?\n]*\??|[^\s:^$*;&|()<>"'-]*)/;
const DESIGNATOR = /^(?::(?=[\d^$*-])|(?=[$^*-]))(?:\*|\$|(\d+|\^)?(\*|-(?:\d+|\$)?)?)/;
const MODIFIER = /^:(?:(g?)s(.)((?:\\.|(?!\2).)*)\2?((?:\\.|(?!\2).)*)\2?|.?)/;
const WORD = /\d*[<>]+(?:&\d)?|&&|\|\||[;&|()]|(?:\\.|'[^']*'|"(?:\\.|[^"\\])*"|\$\([^)]*\)|[^\s;&|()<>])+/g;
const REMOVED_BY: ReadonlyMap<string, RegExp> = new Map([
  [':h', /\/[^/]*$/],
  [':t', /^.*\//],
  [':r', /\.[^.]*$/],
  [':e', /^.*(?=\.)/],
  [':p', /^/],
]);
/** An escape, `$!`, `${!name}`, `[!a]`, and a `!` that names no event. */
const LITERAL = /^(?:\\.|\$\{?!|\[!(?=.*\])|!(?=[\s=]|$))/;
const HEREDOC = /^<<-?\s*(['"]?)\\?([A-Za-z_][\w.-]*)\1/;

function findEvent(event: string, next: string, { first, lines }: ShellHistory): string | undefined {
  const name = event.slice(1);
  if (name === '') return /[:^$*]/.test(next) ? lines.at(-1) : undefined;
  if (name === '!') return lines.at(-1);
  if (/^-?\d+$/.test(name)) return lines[Number(name) + (name.startsWith('-') ? lines.length : -first)];
  return lines.findLast((line) =>
    name.startsWith('?') ? line.includes(name.replaceAll('?', '')) : line.startsWith(name),
  );
}

function selectWords(line: string, [designator, start = '0', range]: RegExpExecArray): string {
  const words = line.match(WORD) ?? [];
  if (/^:?\*$/.test(designator)) return words.slice(1).join(' ');
  if (/^:?\$$/.test(designator)) return words.at(-1) ?? '';
  const from = start === '^' ? 1 : Number(start);
  const last = words.length - 1;
  const to = range === undefined ? from : ({ '*': last, '-$': last, '-': last - 1 }[range] ?? -Number(range));
  if (from > to || to > last) throw new ExpansionError(`${designator}: bad word specifier`);
  return words.slice(from, to + 1).join(' ');
}

function modify(
  text: string,
  [modifier, global, delimiter, old = '', replacement = '']: RegExpExecArray,
): string {
  const removed = REMOVED_BY.get(modifier);
  if (removed !== undefined) return text.replace(removed, '');
  if (delimiter === undefined)
    throw new ExpansionError(`${modifier.slice(1)}: unrecognized history modifier, or not simulated`);
  const unescape = (part: string) => part.replaceAll(`\\${delimiter}`, () => delimiter);
  const from = unescape(old);
  if (from === '' || !text.includes(from)) throw new ExpansionError(`${modifier}: substitution failed`);
  const to = () => unescape(replacement).replaceAll(/\\?&/g, (sign) => (sign === '&' ? from : '&'));
  return global ? text.replaceAll(from, to) : text.replace(from, to);
}

class Expander {
  isPrintOnly = false;
  #rest: string;
  readonly #history: ShellHistory;
  /** The open double quotes and `$(`, innermost last. */
  readonly #open: string[] = [];
  readonly #heredocs: string[] = [];

  constructor(line: string, history: ShellHistory) {
    this.#rest = line.startsWith('^') ? `!!:s${line}` : line;
    this.#history = history;
  }

  expand(): string {
    let line = '';
    while (this.#rest !== '')
      line += this.#literal() ?? (this.#rest.startsWith('!') ? this.#reference() : this.#syntax());
    return line;
  }

  #take(pattern: RegExp): RegExpExecArray | null {
    const match = pattern.exec(this.#rest);
    this.#rest = this.#rest.slice(match?.[0].length);
    return match;
  }

  #heredocBody(delimiter: string): string {
    const at = this.#rest.indexOf(`\n${delimiter}\n`);
    const body = at < 0 ? this.#rest : this.#rest.slice(0, at + 1 + delimiter.length);
    this.#rest = this.#rest.slice(body.length);
    return body;
  }

  #literal(): string | undefined {
    if (this.#open.at(-1) === '"') return (this.#take(LITERAL) ?? this.#take(/^!(?=")/))?.[0];
    const delimiter = this.#rest.startsWith('\n') ? this.#heredocs.shift() : undefined;
    if (delimiter !== undefined) return this.#heredocBody(delimiter);
    const heredoc = this.#take(HEREDOC);
    if (heredoc !== null) this.#heredocs.push(heredoc[2] as string);
    return (heredoc ??
      this.#take(LITERAL) ??
      this.#take(/^(?:\$'(?:\\.|[^'\\])*'|'[^']*'|\s#.*|<<<|!(?=\())/))?.[0];
  }

  #syntax(): string {
    const [token] = this.#take(/^(?:\$\(|[^])/) as RegExpExecArray;
    if (token === this.#open.at(-1)) this.#open.pop();
    else if (token === '"' || token === '$(') this.#open.push(token === '"' ? token : ')');
    return token;
  }

  #reference(): string {
    const [event] = this.#take(EVENT) as RegExpExecArray;
    let text = findEvent(event, this.#rest.charAt(0), this.#history);
    if (text === undefined) throw new ExpansionError(`${event}: event not found`);
    const designator = this.#take(DESIGNATOR);
    if (designator !== null) text = selectWords(text, designator);
    for (let modifier = this.#take(MODIFIER); modifier !== null; modifier = this.#take(MODIFIER)) {
      this.isPrintOnly ||= modifier[0] === ':p';
      text = modify(text, modifier);
    }
    return text;
  }
}

export function expandHistory(typed: string, history: ShellHistory): Expansion {
  if (!/^\^|!/.test(typed)) return { line: typed };
  const expander = new Expander(typed, history);
  try {
    const line = expander.expand();
    return expander.isPrintOnly ? { message: line } : { line };
  } catch (error) {
    if (error instanceof ExpansionError) return { message: `bash: ${error.message}` };
    throw error;
  }
}
