/** A Corefile cut into server blocks with the words of each plugin; snippets and imports are put in place. Models caddyfile/parse.go. */
import { type Token, TokenReader, tokensOf } from './token-reader.ts';

export interface ServerBlock {
  /** Zones as they were written: `.:53`, `example.org`. */
  readonly keys: readonly string[];
  /** By plugin: its name and all words up to the next plugin; once more for each time that it is named. */
  readonly plugins: ReadonlyMap<string, readonly Token[]>;
}

export interface CorefileSource {
  readonly text: string;
  /** Path as it stands in front of complaints. */
  readonly file: string;
  /** Other files that it may name: those beside it by their names, all others by their paths. */
  readonly files?: Readonly<Record<string, string>>;
  /** Variables of the process, for `{$NAME}`. */
  readonly environment?: Readonly<Record<string, string>>;
}

const EXPANSIONS_MAX = 10_000;

class BlockReader extends TokenReader {
  private readonly source: CorefileSource;
  private readonly plugins: readonly string[] | null;
  private readonly snippets = new Map<string, readonly Token[]>();
  private expansions = 0;
  /** The last keys were the last words of all. */
  private hasEnded = false;

  constructor(source: CorefileSource, plugins: readonly string[] | null) {
    super(tokensOf(source.text, source.file), source.file);
    this.source = source;
    this.plugins = plugins;
  }

  readAll(): readonly ServerBlock[] {
    const blocks: ServerBlock[] = [];
    while (this.next()) {
      const keys = this.readKeys();
      const [first = ''] = keys;
      if (keys.length === 1 && first.startsWith('(') && first.endsWith(')'))
        this.readSnippet(first.slice(1, -1));
      else if (keys.length > 0) blocks.push({ keys, plugins: this.hasEnded ? new Map() : this.readBlock() });
    }
    return blocks;
  }

  /** Words with the variables that they name. */
  private expanded(text: string): string {
    return text.replace(
      /\{%([^%]+)%\}|\{\$([^}]+)\}/g,
      (_, a?: string, b?: string) => this.source.environment?.[a ?? b ?? ''] ?? '',
    );
  }

  /** Zones up to the opening brace or the end of the line; a comma at the end of a word promises another. */
  private readKeys(): readonly string[] {
    const keys: string[] = [];
    let isMoreComing = false;
    for (;;) {
      const word = this.expanded(this.value);
      if (word === 'import' && this.isNewLine()) {
        this.import();
        if (!this.next()) return keys;
        continue;
      }
      if (word === '{') {
        if (isMoreComing)
          throw this.error(`Expected another address but had '${word}' - check for extra comma`);
        return keys;
      }
      isMoreComing = word.endsWith(',');
      const key = isMoreComing ? word.slice(0, -1) : word;
      if (key !== '') keys.push(key);
      if (!this.next()) {
        if (isMoreComing) throw this.error('Unexpected EOF');
        this.hasEnded = true;
        return keys;
      }
      if (!isMoreComing && this.isNewLine()) return keys;
    }
  }

  private readSnippet(name: string): void {
    if (this.snippets.has(name)) throw this.error(`redeclaration of previously declared snippet ${name}`);
    const opening: string = this.value;
    if (opening !== '{') throw this.syntaxError('{');
    const tokens: Token[] = [];
    for (let depth = 1; ;) {
      if (!this.next()) throw this.syntaxError('}');
      if (this.value === '{') depth += 1;
      if (this.value === '}') depth -= 1;
      if (depth === 0) break;
      tokens.push(this.tokens[this.at] as Token);
    }
    this.snippets.set(name, tokens);
  }

  private readBlock(): ReadonlyMap<string, readonly Token[]> {
    const plugins = new Map<string, Token[]>();
    const isBraced = this.value === '{';
    // A file with one server needs no braces.
    if (!isBraced) this.at -= 1;
    while (this.next()) {
      if (this.value === '}') {
        if (isBraced) return plugins;
        throw this.error("Unexpected '}' because no matching opening brace");
      }
      if (this.value === 'import') this.import();
      else this.readPlugin(plugins);
    }
    if (isBraced) throw this.syntaxError('}');
    return plugins;
  }

  private readPlugin(into: Map<string, Token[]>): void {
    const name = this.expanded(this.value);
    if (this.plugins?.includes(name) === false) throw this.error(`Unknown directive '${name}'`);
    const words = into.get(name) ?? [];
    into.set(name, words);
    words.push(this.tokens[this.at] as Token);
    let depth = 0;
    while (this.next()) {
      if (this.value === '{') depth += 1;
      else if (this.isNewLine() && depth === 0) {
        this.at -= 1;
        return;
      } else if (this.value === '}') {
        if (depth === 0) throw this.error("Unexpected '}' because no matching opening brace");
        depth -= 1;
      } else if (this.value === 'import' && this.isNewLine()) {
        this.import();
        continue;
      }
      const token = this.tokens[this.at] as Token;
      words.push({ ...token, text: this.expanded(token.text) });
    }
    if (depth > 0) throw this.error('Unexpected EOF');
  }

  /** Puts a snippet, or files, in the place of the two words under the cursor, and the cursor in front of them. */
  private import(): void {
    if (!this.nextArgument()) throw this.argumentError();
    const pattern = this.expanded(this.value);
    if (pattern === '') throw this.error('Import requires a non-empty filepath');
    if (this.nextArgument()) throw this.error('Import takes only one argument (glob pattern or file)');
    if (this.expansions >= EXPANSIONS_MAX)
      throw this.error(`maximum snippet import depth (${EXPANSIONS_MAX}) exceeded`);
    this.expansions += 1;
    const put = this.snippets.get(pattern) ?? this.filesOf(pattern);
    this.tokens = [...this.tokens.slice(0, this.at - 1), ...put, ...this.tokens.slice(this.at + 1)];
    this.at -= 2;
  }

  private filesOf(pattern: string): readonly Token[] {
    const folder = this.source.file.slice(0, this.source.file.lastIndexOf('/') + 1);
    const wanted = pattern.startsWith(folder) ? pattern.slice(folder.length) : pattern;
    const [head = '', tail, more] = wanted.split('*');
    if (more !== undefined)
      throw this.error(`Glob pattern may only contain one wildcard (*), but has others: ${folder}${wanted}`);
    const names = Object.keys(this.source.files ?? {}).filter((name) =>
      tail === undefined ? name === head : name.startsWith(head) && name.endsWith(tail),
    );
    if (names.length === 0 && tail === undefined) throw this.error(`File to import not found: ${pattern}`);
    return names.sort().flatMap((name) => tokensOf(this.source.files?.[name] ?? '', `${folder}${name}`));
  }
}

/** `plugins` are the names that may begin a line; null takes any, as the hash of a Corefile does. */
export function readServerBlocks(
  source: CorefileSource,
  plugins: readonly string[] | null,
): readonly ServerBlock[] {
  return new BlockReader(source, plugins).readAll();
}
