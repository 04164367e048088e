/** Parses `--set a.b[0].c=x,d={y,z}` and its variants. Models pkg/strvals. */
import { quote } from '../../../../../base/go/quote.ts';
import { GoInt, type GoValue, typeName } from '../../../../../base/go/value.ts';
import { describeLimit, LIMITS } from '../../../../../base/limits.ts';
import { ownValue, setOwnValue } from '../../../../../base/lookup.ts';
import { readJson } from '../../../../../kube/json/json-text.ts';
import { HelmError, NotSimulated } from '../errors.ts';
import { type Dict, fromPlain, isDict, isList } from './values.ts';

const INDEX_MAX = 65_536;
const NESTING_MAX = 30;

/** How the text after `=` is read. A function gets each item of `x` or `{x,y}`. */
export type ValueSyntax = 'json' | 'literal' | ((text: string) => GoValue);

/** The types that `--set` infers. A leading zero keeps a number a string. */
export function typedValue(text: string): GoValue {
  const lower = text.toLowerCase();
  if (lower === 'true' || lower === 'false') return lower === 'true';
  if (lower === 'null') return undefined;
  const isInteger = /^(?:0|[1-9]\d*|[-+]\d+)$/.test(text) && Number.isSafeInteger(Number(text));
  return isInteger ? new GoInt(Number(text) + 0, 'int64') : text;
}

const wrongType = (value: GoValue, wanted: string) =>
  new HelmError(
    `unable to parse key: interface conversion: interface {} is ${typeName(value).replace('<nil>', 'nil')}, not ${wanted}`,
  );

class SetParser {
  private at = 0;
  private items = 0;
  private readonly text: string;
  private readonly syntax: ValueSyntax;

  constructor(text: string, syntax: ValueSyntax) {
    this.text = text;
    this.syntax = syntax;
  }

  parseInto(values: Dict): void {
    while (this.at < this.text.length) this.key(values, 0);
  }

  /** Returns the text before the next of `stops`, and that character. It is empty at the end. */
  private until(stops: string): readonly [text: string, stop: string] {
    let read = '';
    while (this.at < this.text.length) {
      const char = this.text.charAt(this.at++);
      if (stops.includes(char)) return [read, char];
      read += char === '\\' && this.syntax !== 'literal' ? this.text.charAt(this.at++) : char;
    }
    return [read, ''];
  }

  private checkDepth(depth: number): number {
    if (depth <= NESTING_MAX) return depth;
    throw new HelmError(
      `value name nested level is greater than maximum supported nested level of ${NESTING_MAX}`,
    );
  }

  private key(map: Dict, depth: number): void {
    const [key, stop] = this.until(this.syntax === 'literal' ? '=[.' : '=[.,');
    if (stop === '' && key === '') return;
    if (stop === '' || stop === ',')
      throw new HelmError(`key ${quote(key)} has no value${stop === ',' ? ' (cannot end with ,)' : ''}`);
    const set = (value: GoValue) => {
      if (key !== '') setOwnValue(map, key, value);
    };
    if (stop === '=') return set(this.value());
    const old = Object.hasOwn(map, key) ? ownValue(map, key) : stop === '[' ? [] : {};
    if (stop === '[') return set(this.item(old, depth));
    if (!isDict(old)) throw wrongType(old, 'map[string]interface {}');
    this.key(old, this.checkDepth(depth + 1));
    if (Object.keys(old).length > 0) set(old);
  }

  private index(): number {
    const [digits, stop] = this.until(']');
    if (stop === '') throw new HelmError('error parsing index: EOF');
    if (!/^[-+]?\d+$/.test(digits))
      throw new HelmError(`error parsing index: strconv.Atoi: parsing ${quote(digits)}: invalid syntax`);
    const index = Number(digits);
    if (index < 0) throw new HelmError(`negative ${index} index not allowed`);
    if (index > INDEX_MAX)
      throw new HelmError(`index of ${index} is greater than maximum supported index of ${INDEX_MAX}`);
    return index;
  }

  /** After `[`. Returns the list with the item set. */
  private item(old: GoValue, depth: number): GoValue {
    const index = this.index();
    if (!isList(old)) throw wrongType(old, '[]interface {}');
    const [extra, stop] = this.until('[.=');
    if (extra !== '') throw new HelmError(`unexpected data at end of array index: ${quote(extra)}`);
    if (stop === '') return old;
    const length = Math.max(old.length, index + 1);
    this.items += length;
    if (this.items > LIMITS.helmValueNodes)
      throw new NotSimulated(`the values exceed ${describeLimit(LIMITS.helmValueNodes, 'list items')}`);
    const list = Array.from({ length }, (_, i) => old[i]);
    const present = list[index];
    if (stop === '=') list[index] = this.value();
    else if (stop === '[') list[index] = this.item(present ?? [], this.checkDepth(depth + 1));
    else this.key((list[index] = isDict(present) ? present : {}), this.checkDepth(depth + 1));
    return list;
  }

  private value(): GoValue {
    const { syntax } = this;
    if (syntax === 'literal') return this.until('')[0];
    if (syntax === 'json') return this.json();
    if (this.at >= this.text.length) return '';
    if (this.text[this.at] !== '{') return syntax(this.until(',')[0]);
    this.at += 1;
    const list: GoValue[] = [];
    for (let stop = ','; stop === ',';) {
      const [item, next] = this.until(',}');
      if (next === '') throw new HelmError("list must terminate with '}'");
      list.push(syntax(item));
      stop = next;
    }
    if (this.text[this.at] === ',') this.at += 1;
    return list;
  }

  /** One JSON value, up to the first comma outside it. */
  private json(): GoValue {
    const rest = this.text.slice(this.at);
    let [depth, end] = [0, rest.length];
    for (const { 0: token, index } of rest.matchAll(/"(?:[^"\\]|\\.)*"?|[[\]{},]/g)) {
      depth += Number('[{'.includes(token)) - Number(']}'.includes(token));
      this.checkDepth(depth);
      if (token !== ',' || depth > 0) continue;
      end = index;
      break;
    }
    this.at += end + 1;
    const read = readJson(rest.slice(0, end).trim() || 'null');
    if ('problem' in read) throw new HelmError(read.problem);
    return fromPlain(read.value);
  }
}

export const parseSetInto = (values: Dict, text: string, syntax: ValueSyntax): void =>
  new SetParser(text, syntax).parseInto(values);
