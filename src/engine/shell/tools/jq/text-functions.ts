/** The built-in functions for strings, formats and regular expressions. */
import { decodeBase64, encodeBase64 } from '../../../../base/encoding/base64.ts';
import { lookupTable } from '../../../../base/lookup.ts';
import { compilePattern, type Match } from '../../../../base/pattern/pattern.ts';
import { toByteString } from '../support/bytes.ts';
import { checkLength, type Invocation, notSimulated } from '../support/invocation.ts';
import { search } from '../support/patterns.ts';
import { parseJson, parseNumber } from './json-reader.ts';
import { splitText } from './operators.ts';
import {
  childrenOf,
  isDictionary,
  isList,
  JqError,
  type List,
  reject,
  toJson,
  toText,
  type Value,
} from './values.ts';

export type ValueFunction = (call: Invocation, input: Value, ...args: Value[]) => Value;

const HTML_ENTITIES: Readonly<Record<string, string>> = lookupTable({
  '<': '&lt;',
  '>': '&gt;',
  '&': '&amp;',
  "'": '&#39;',
  '"': '&quot;',
});
const TSV_ESCAPES: Readonly<Record<string, string>> = lookupTable({
  '\t': '\\t',
  '\n': '\\n',
  '\r': '\\r',
  '\\': '\\\\',
});

const onText =
  (compute: (text: string, other: string, call: Invocation) => Value): ValueFunction =>
  (call, input, arg = '') => {
    const asText = (value: Value) =>
      typeof value === 'string' ? value : reject(call, value, 'is not a string');
    return compute(asText(input), asText(arg), call);
  };

/** Other values pass unchanged. */
const trimming =
  (trim: (text: string, affix: string) => string): ValueFunction =>
  (_, input, affix) =>
    typeof input === 'string' && typeof affix === 'string' ? trim(input, affix) : input;

export function joinTexts(
  call: Invocation,
  items: List,
  separator: string,
  textOf: (item: Value) => string,
): string {
  let length = 0;
  const texts = items.map((item) => {
    const text = textOf(item);
    checkLength((length += text.length + separator.length));
    return text;
  });
  call.spendBytes(length);
  return texts.join(separator);
}

/** Formats a scalar. `quote` applies only to strings. */
const cell =
  (call: Invocation, reason: string, quote: (text: string) => string, forNull = '') =>
  (item: Value) => {
    if (isList(item) || isDictionary(item)) return reject(call, item, reason);
    return typeof item === 'string' ? quote(item) : item === null ? forNull : toJson(call, item);
  };

const row =
  (name: string, separator: string, quote: (text: string) => string): ValueFunction =>
  (call, input) =>
    isList(input)
      ? joinTexts(call, input, separator, cell(call, 'is not valid in a csv row', quote))
      : reject(call, input, `cannot be ${name}-formatted, only an array can be`);

function findMatches(call: Invocation, text: Value, source: Value, typedFlags: Value) {
  if (typeof text !== 'string') return reject(call, text, 'cannot be matched, as it is not a string');
  const flags = typedFlags ?? '';
  if (typeof source !== 'string' || typeof flags !== 'string')
    return reject(call, typeof source === 'string' ? flags : source, 'is not a string');
  if (/[^ginxpsl]/.test(flags)) throw new JqError(`${flags} is not a valid modifier string`);
  if (/[xpl]/.test(flags)) throw notSimulated(`the regex flags "${flags}"`);
  if (/\\[pPhHQRXKG]/.test(source.replaceAll('\\\\', '')))
    throw notSimulated(`an escape in the regex "${source}"`);
  call.spendBytes(source.length);
  const pattern = compilePattern(source, flags.includes('i') ? 'i' : '');
  if ('error' in pattern) throw new JqError(`${source} (at offset 0) is not a valid regex: ${pattern.error}`);
  const all = search(call, pattern, text, /[gn]/.test(flags) ? undefined : 1).filter(
    ({ start, end }) => end > start || !flags.includes('n'),
  );
  return { text, names: pattern.groupNames, matches: flags.includes('g') ? all : all.slice(0, 1) };
}

const matchObjects: ValueFunction = (call, input, source, flags) => {
  const { text, names, matches } = findMatches(call, input, source, flags);
  // jq counts code points.
  const hasPairs = /[\ud800-\udbff]/.test(text);
  const lengthOf = (part: string) => (hasPairs ? Array.from(part).length : part.length);
  const spanOf = ({ groups, offsets }: Match, i: number) => {
    call.spendBytes(hasPairs ? 16 + text.length : 16);
    const found = groups[i];
    const offset = found === undefined ? -1 : lengthOf(text.slice(0, offsets[2 * i]));
    return new Map<string, Value>([
      ['offset', offset],
      ['length', lengthOf(found ?? '')],
      ['string', found ?? null],
    ]);
  };
  return matches.map((match) =>
    spanOf(match, 0).set(
      'captures',
      names.slice(1).map((name, i) => spanOf(match, i + 1).set('name', name || null)),
    ),
  );
};

export const TEXT_FUNCTIONS: Readonly<Record<string, ValueFunction>> = {
  'tostring/0': toText,
  'tojson/0': (call, input) => toJson(call, input),
  'fromjson/0': onText((text, _, call) => parseJson(call, text)),
  'tonumber/0': (call, input) =>
    typeof input === 'number'
      ? input
      : ((typeof input === 'string' ? parseNumber(input.trim()) : undefined) ??
        reject(call, input, 'cannot be parsed as a number')),
  'utf8bytelength/0': onText((text) => toByteString(text).length),
  'ascii_downcase/0': onText((text) => text.replace(/[A-Z]+/g, (letters) => letters.toLowerCase())),
  'ascii_upcase/0': onText((text) => text.replace(/[a-z]+/g, (letters) => letters.toUpperCase())),
  'startswith/1': onText((text, prefix) => text.startsWith(prefix)),
  'endswith/1': onText((text, suffix) => text.endsWith(suffix)),
  'ltrimstr/1': trimming((text, prefix) => (text.startsWith(prefix) ? text.slice(prefix.length) : text)),
  'rtrimstr/1': trimming((text, suffix) =>
    text.endsWith(suffix) ? text.slice(0, text.length - suffix.length) : text,
  ),
  'trim/0': onText((text) => text.trim()),
  'ltrim/0': onText((text) => text.trimStart()),
  'rtrim/0': onText((text) => text.trimEnd()),
  'explode/0': onText((text) => Array.from(text, (character) => character.codePointAt(0) as number)),
  'implode/0': (call, input) =>
    joinTexts(call, childrenOf(call, input), '', (code) =>
      typeof code === 'number' && code >= 0 && code <= 0x10ffff
        ? String.fromCodePoint(Math.floor(code))
        : reject(call, code, 'is not a code point'),
    ),
  'split/1': onText((text, separator, call) => splitText(call, text, separator)),
  'join/1': (call, input, separator) =>
    typeof separator === 'string'
      ? joinTexts(
          call,
          childrenOf(call, input),
          separator,
          cell(call, 'cannot be joined, as it is not a scalar', String),
        )
      : reject(call, separator, 'is not a string'),
  '_matches/2': matchObjects,
  '_between/2': (call, input, source, flags) => {
    const { text, matches } = findMatches(call, input, source, flags);
    return [...matches, undefined].map((match, i) => text.slice(matches[i - 1]?.end, match?.start));
  },
  '@text/0': toText,
  '@json/0': (call, input) => toJson(call, input),
  '@base64/0': (call, input) => encodeBase64(toText(call, input)),
  '@base64d/0': (call, input) =>
    decodeBase64(toText(call, input)) ?? reject(call, toText(call, input), 'is not valid base64 data'),
  '@html/0': (call, input) =>
    toText(call, input).replace(/[<>&'"]/g, (character) => HTML_ENTITIES[character] as string),
  '@uri/0': (call, input) =>
    toByteString(toText(call, input)).replace(
      /[^\w.~-]/g,
      (byte) => `%${byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`,
    ),
  '@csv/0': row('csv', ',', (text) => `"${text.replaceAll('"', '""')}"`),
  '@tsv/0': row('tsv', '\t', (text) =>
    text.replace(/[\t\n\r\\]/g, (character) => TSV_ESCAPES[character] as string),
  ),
  '@sh/0': (call, input) =>
    joinTexts(
      call,
      isList(input) ? input : [input],
      ' ',
      cell(call, 'can not be escaped for shell', (text) => `'${text.replaceAll("'", "'\\''")}'`, 'null'),
    ),
};
