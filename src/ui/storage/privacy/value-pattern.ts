/** Matches a value however it was quoted, escaped or indented. */

/**
 * Where a value is replaced. A short or ordinary one occurs by chance too, so it counts only as a whole `word`, or
 * only behind its `key`.
 */
export type Reach = 'anywhere' | 'word' | 'key';

export const PASSWORD_KEY = '(?:[Pp]ass(?:word|wd|phrase)?|PASS(?:WORD|WD|PHRASE)?|pwd|PWD|pin|PIN)';

const WORD_START = String.raw`(?<=^|[^\w.-]|\\[nrt]|\s-[a-z])`;
const WORD_END = String.raw`(?![\w/-]|\.\w)`;
const QUOTE = String.raw`\\*["']?`;

const escaped = (text: string): string =>
  text.replaceAll(/[^\w\s]/g, (sign) => `[${sign.replace(/[\\\]^]/, '\\$&')}]`);

const eitherCase = (hex: string): string =>
  hex.replaceAll(/[a-f]/gi, (digit) => `[${digit.toLowerCase()}${digit.toUpperCase()}]`);

function signPattern(sign: string): string {
  if (/^\s/.test(sign)) return String.raw`(?:\s|\\+[nrt]|%20)+`;
  if (sign.startsWith('\\')) return String.raw`(?:\\|%5[Cc])+`;
  const code = sign.charCodeAt(0).toString(16);
  const forms = [
    ...(sign === "'" ? [String.raw`'\\''`, `'"'"'`, "''"] : []),
    String.raw`\\{0,3}${escaped(sign)}`,
    String.raw`\\+u${eitherCase(code.padStart(4, '0'))}`,
    `%${eitherCase(code)}`,
  ];
  return `(?:${forms.join('|')})`;
}

export class ValuePattern {
  /** A piece that no escaping changes. Looking for it first spares most texts the pattern. */
  readonly #anchor: string;
  readonly #source: string;
  readonly #reach: Reach;

  constructor(value: string, reach: Reach) {
    const pieces = value.match(/[A-Za-z0-9]+/g) ?? [];
    this.#anchor = pieces.reduce((longest, piece) => (piece.length > longest.length ? piece : longest), '');
    this.#source = value.replaceAll(/\s+|\\+|[^A-Za-z0-9]/g, signPattern);
    this.#reach = reach;
  }

  /** Whatever key it has there. */
  occursIn(text: string): boolean {
    return text.includes(this.#anchor) && new RegExp(this.#bounded).test(text);
  }

  replaceIn(text: string, keys: Iterable<string>, replacement: (found: string) => string): string {
    if (!text.includes(this.#anchor)) return text;
    const source = this.#reach === 'key' ? this.#behind(keys) : this.#bounded;
    return text.replaceAll(new RegExp(source, 'g'), replacement);
  }

  get #bounded(): string {
    return this.#reach === 'anywhere' ? this.#source : `${WORD_START}${this.#source}${WORD_END}`;
  }

  #behind(keys: Iterable<string>): string {
    const key = `(?:${[PASSWORD_KEY, ...[...keys].map((one) => `(?<![A-Za-z0-9_])${escaped(one)}`)].join('|')})`;
    const assigned = String.raw`${key}${QUOTE}(?: *[:=] *| )${QUOTE}`;
    const variable = String.raw`${key}${QUOTE},?\s*${QUOTE}value${QUOTE}: *${QUOTE}`;
    const login = String.raw`(?<=://[^\s:/@]*:)${this.#source}(?=@)`;
    const flag = String.raw`\s-p${QUOTE}|redis-cli\b.* -a ${QUOTE}`;
    return `(?<=${assigned}|${variable}|${flag})${this.#source}${WORD_END}|${login}`;
  }
}
