/**
 * A line as a shell reads it: pipelines joined by `;`, `&&` and `||`, words with quotes, variables and `$(…)`, and text below `<<EOF`.
 * Redirections, loops and jobs are refused.
 */

export type WordSegment =
  | { readonly kind: 'text'; readonly text: string; readonly isQuoted: boolean }
  | { readonly kind: 'variable'; readonly name: string; readonly isQuoted: boolean }
  /** `$(…)`: what stands in the parentheses. */
  | { readonly kind: 'command'; readonly line: string; readonly isQuoted: boolean };

export type Word = readonly WordSegment[];

export interface SimpleCommand {
  readonly words: readonly Word[];
  /** The text below `<<EOF`. */
  readonly input?: string;
}

export interface Pipeline {
  /** When it runs: whatever came before it, or only after a success or a failure. */
  readonly runs: 'always' | 'after success' | 'after failure';
  readonly commands: readonly SimpleCommand[];
}

class LineError extends Error {}

const RESERVED = new Set('for while until if case function select { ( [[ (('.split(' '));
const NAME = /^[A-Za-z_]\w*|^[?]/;

interface Draft {
  words: Word[];
  input?: string;
}

class Reader {
  readonly text: string;
  at = 0;
  readonly pipelines: Pipeline[] = [];
  private runs: Pipeline['runs'] = 'always';
  private commands: Draft[] = [{ words: [] }];
  private word: WordSegment[] | undefined;
  /** Commands that wait for the text below the line, with the word that ends it. */
  private readonly below: { readonly command: Draft; readonly end: string }[] = [];

  constructor(text: string) {
    this.text = text;
  }

  private get command(): Draft {
    return this.commands.at(-1) as Draft;
  }

  private put(piece: WordSegment): void {
    const last = this.word?.at(-1);
    if (piece.kind === 'text' && last?.kind === 'text' && last.isQuoted === piece.isQuoted)
      this.word?.splice(-1, 1, { ...last, text: last.text + piece.text });
    else this.word = [...(this.word ?? []), piece];
  }

  private endWord(): void {
    if (this.word) this.command.words.push(this.word);
    this.word = undefined;
  }

  private endPipeline(runs: Pipeline['runs'], sign: string): void {
    this.endWord();
    const isEmpty = this.commands.some((command) => command.words.length === 0);
    if (isEmpty && (this.commands.length > 1 || (sign !== '' && sign !== '\n')))
      throw new LineError(`syntax error near unexpected token \`${sign || 'newline'}'`);
    if (!isEmpty) this.pipelines.push({ runs: this.runs, commands: this.commands });
    this.runs = runs;
    this.commands = [{ words: [] }];
  }

  /** The part up to the `)` that closes a `$(`. */
  private readParentheses(): string {
    const from = this.at;
    let quote = '';
    for (let depth = 1; depth > 0; this.at += 1) {
      const c = this.text[this.at];
      if (c === undefined) throw new LineError("unexpected end of line while looking for matching `)'");
      if (quote !== '') quote = c === quote ? '' : quote;
      else if (c === '"' || c === "'") quote = c;
      else if (c === '(') depth += 1;
      else if (c === ')') depth -= 1;
    }
    return this.text.slice(from, this.at - 1);
  }

  /** `$NAME`, `${NAME}`, `$(…)`; a lone dollar is itself. */
  private readDollar(isQuoted: boolean): void {
    this.at += 1;
    if (this.text[this.at] === '(') {
      this.at += 1;
      this.put({ kind: 'command', line: this.readParentheses(), isQuoted });
      return;
    }
    const braced = /^\{([A-Za-z_]\w*)\}/.exec(this.text.slice(this.at));
    const [match = '', name = match] = braced ?? NAME.exec(this.text.slice(this.at)) ?? [];
    this.at += match.length;
    this.put(match === '' ? { kind: 'text', text: '$', isQuoted } : { kind: 'variable', name, isQuoted });
  }

  private readQuoted(quote: string): void {
    this.put({ kind: 'text', text: '', isQuoted: true });
    for (this.at += 1; this.text[this.at] !== quote; ) {
      const c = this.text[this.at];
      if (c === undefined)
        throw new LineError(`unexpected end of line while looking for matching \`${quote}'`);
      if (quote === '"' && c === '$') {
        this.readDollar(true);
        continue;
      }
      const escapes = quote === '"' && c === '\\' && '"\\$`'.includes(this.text[this.at + 1] ?? ' ');
      this.put({ kind: 'text', text: escapes ? (this.text[this.at + 1] as string) : c, isQuoted: true });
      this.at += escapes ? 2 : 1;
    }
    this.at += 1;
  }

  /** `<<EOF`: the word that ends the text below. */
  private readBelow(): void {
    const [match = '', , end = ''] = /^<<-?\s*(['"]?)([\w.]+)\1/.exec(this.text.slice(this.at)) ?? [];
    if (end === '') throw new LineError("'<' is not simulated: put a command and | in front");
    this.at += match.length;
    this.endWord();
    this.below.push({ command: this.command, end });
  }

  private takeBelow(): void {
    for (const { command, end } of this.below.splice(0)) {
      const rest = this.text.slice(this.at).split('\n');
      const last = rest.findIndex((line) => line.trim() === end);
      if (last < 0) throw new LineError(`the text below the line has no end: ${end} is missing`);
      command.input = rest
        .slice(0, last)
        .map((line) => `${line}\n`)
        .join('');
      this.at += rest.slice(0, last + 1).join('\n').length + 1;
    }
  }

  /** Takes a sign that ends a word, if one stands here. */
  private readSign(): boolean {
    const rest = this.text.slice(this.at);
    const c = rest[0] as string;
    if (c === '<') this.readBelow();
    else if (c === '\n') {
      this.at += 1;
      // The command stays open until its text is read.
      this.takeBelow();
      this.endPipeline('always', '\n');
    } else if (rest.startsWith('&&') || rest.startsWith('||')) {
      this.at += 2;
      this.endPipeline(c === '&' ? 'after success' : 'after failure', rest.slice(0, 2));
    } else if (c === ';') {
      this.at += 1;
      this.endPipeline('always', ';');
    } else if (c === '|') {
      this.at += 1;
      this.endWord();
      this.commands.push({ words: [] });
    } else if (c === '>')
      throw new LineError(
        "'>' is not simulated: there are no files to write to; what a command prints stays here",
      );
    else if (c === '&') throw new LineError("'&' is not simulated: a command runs in the foreground");
    else if (c === '`') throw new LineError("'`' is not simulated: use $(…)");
    else return false;
    return true;
  }

  read(): readonly Pipeline[] {
    while (this.at < this.text.length) {
      const c = this.text[this.at] as string;
      if (c === '"' || c === "'") this.readQuoted(c);
      else if (c === '$') this.readDollar(false);
      else if (c === '\\') {
        // A backslash at the end of a line joins it to the next.
        if (this.text[this.at + 1] !== '\n')
          this.put({ kind: 'text', text: this.text[this.at + 1] ?? '', isQuoted: true });
        this.at += 2;
      } else if (c === ' ' || c === '\t') {
        this.endWord();
        this.at += 1;
      } else if (c === '#' && this.word === undefined) this.skipComment();
      else if (!this.readSign()) {
        this.put({ kind: 'text', text: c, isQuoted: false });
        this.at += 1;
      }
    }
    if (this.below.length > 0) this.takeBelow();
    this.endPipeline('always', '');
    return this.pipelines;
  }

  private skipComment(): void {
    const end = this.text.indexOf('\n', this.at);
    this.at = end < 0 ? this.text.length : end;
  }
}

/** A word that opens a loop or the like, if a command begins with one. */
function reservedWord(pipelines: readonly Pipeline[]): string | undefined {
  for (const { commands } of pipelines)
    for (const { words } of commands) {
      const [piece, ...more] = words[0] ?? [];
      if (more.length === 0 && piece?.kind === 'text' && !piece.isQuoted && RESERVED.has(piece.text))
        return piece.text;
    }
  return undefined;
}

/** The pipelines of a line, or what is wrong with it. */
export function parseLine(line: string): readonly Pipeline[] | string {
  try {
    const pipelines = new Reader(line).read();
    const reserved = reservedWord(pipelines);
    return reserved === undefined
      ? pipelines
      : `kube-orrery: '${reserved}' is not simulated: write the commands one after the other`;
  } catch (error) {
    if (error instanceof LineError) return `kube-orrery: ${error.message}`;
    throw error;
  }
}
