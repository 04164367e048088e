/** Replaces credentials with placeholders, the same one for each value. */
import { encodeBase64 } from '../../../base/encoding/base64.ts';
import { decodedText, mapBase64 } from './base64-runs.ts';
import type { Credential } from './credentials.ts';
import { looksRandom, type Vocabulary } from './vocabulary.ts';

const PLACEHOLDER = /redacted-(\d+)/g;
/** A number stays one, so that YAML and JSON give it the same type. */
const NUMBER_PLACEHOLDERS_FROM = 99_000;
const WORD = /[^\s"'`,;()[\]{}<>|&]+(?=(["']?:)?)/g;
const COMMENT_LINE = /^(\s*#(?!!)\s*)(\S.*)$/;
const ASSIGNMENT_LINE = /^\s*(?:export\s+)?[A-Za-z_][\w.-]*\s*=[^=]/;
/** It says what the text is, even that of a manifest which was never stored. */
const TYPE_LINE =
  /^\s*(?:-----(?:BEGIN|END) [A-Z ]+-----["']?|kind: [A-Z][A-Za-z]+|apiVersion: (?:[a-z\d.-]+\/)?v\d\w*)\s*$/;

export class Placeholders {
  /** The credentials that were found in a text so far, whether or not they were allowed. */
  readonly met = new Set<Credential>();
  readonly #credentials: readonly Credential[];
  readonly #allowed: ReadonlySet<string>;
  readonly #publicWords: () => Vocabulary;
  readonly #numbers = new Map<string, number>();
  /** A run that was opened from an export has placeholders already. */
  readonly #taken: number;

  constructor(
    credentials: readonly Credential[],
    isAllowed: (credential: Credential) => boolean,
    publicWords: () => Vocabulary,
    texts: readonly string[],
  ) {
    this.#credentials = credentials;
    this.#allowed = new Set(credentials.filter(isAllowed).map(({ value }) => value));
    this.#publicWords = publicWords;
    this.#taken = texts
      .flatMap((text) => [...text.matchAll(PLACEHOLDER)])
      .reduce((highest, [, number]) => Math.max(highest, Number(number)), 0);
  }

  of(value: string): string {
    const number = this.#numbers.get(value) ?? this.#taken + this.#numbers.size + 1;
    this.#numbers.set(value, number);
    return /^\d+$/.test(value) ? String(NUMBER_PLACEHOLDERS_FROM + number) : `redacted-${number}`;
  }

  inText(text: string): string {
    if (this.#credentials.length === 0) return text;
    const plain = this.#credentials.reduce(
      (rest, credential) =>
        credential.pattern.replaceIn(rest, credential.keys, (found) => this.#replace(credential, found)),
      text,
    );
    return mapBase64(plain, (decoded, key) =>
      key === undefined ? this.inFile(decoded) : this.inText(`${key}=${decoded}`).replace(/^[^=]*=/, ''),
    );
  }

  /** A file may hold nothing but a value. */
  inFile(text: string): string {
    const whole = this.#credentials.find(({ value }) => value === text.trim());
    return whole ? text.replace(whole.value, (found) => this.#replace(whole, found)) : this.inText(text);
  }

  /**
   * For a private file that a command parses. It keeps the syntax, the keys and the words that are public anyway, and
   * loses all other words. An env file's values are credentials already, or settings.
   */
  inParsedFile(text: string, keepsAssignments: boolean): string {
    return text.replaceAll(/^.+$/gm, (line) => {
      const [, start, comment] = COMMENT_LINE.exec(line) ?? [];
      if (comment !== undefined) return this.#isHarmless(comment) ? line : start + this.of(comment);
      if (TYPE_LINE.test(line)) return line;
      if (keepsAssignments && ASSIGNMENT_LINE.test(line))
        return line.replace(/(?<=\s#\s*)\S.*/, (rest) => this.of(rest));
      return line.replaceAll(WORD, (word, colon?: string) => this.#inWord(word, colon !== undefined));
    });
  }

  #inWord(word: string, isKey: boolean): string {
    if (this.#isHarmless(word)) return word;
    const decoded = word.length >= 8 || word.endsWith('=') ? decodedText(word) : undefined;
    if (decoded !== undefined && /^[\0-\x7f]+$/.test(decoded) && /^[\w+/]+=*$/.test(word))
      return encodeBase64(this.inParsedFile(decoded, false));
    const isName = isKey || /^(?:--|\$)[\w-]+$/.test(word);
    if (isName && !looksRandom(word)) return word;
    const [, key, value = ''] = /^([\w./-]+(?:=|:$))(.*)$/.exec(word) ?? [];
    return key === undefined || looksRandom(key) ? this.of(word) : key + this.#inWord(value, false);
  }

  #isHarmless(text: string): boolean {
    return this.#publicWords().isHarmless(text) || this.#allowed.has(text);
  }

  #replace(credential: Credential, found: string): string {
    this.met.add(credential);
    if (this.#allowed.has(credential.value)) return found;
    const placeholder = this.of(credential.value);
    return credential.isBase64 ? encodeBase64(placeholder) : placeholder;
  }
}
