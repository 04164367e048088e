/** The variables of an awk program, and the current record with its fields. */
import { escapePattern } from '../../../../base/pattern/dialects.ts';
import type { Pattern } from '../../../../base/pattern/pattern.ts';
import { checkLength, type Invocation, ToolError } from '../support/invocation.ts';
import { compilePosix, search } from '../support/patterns.ts';
import { fromInput, toNumber, toText, UNSET, type Value } from './values.ts';

/** A variable becomes a scalar or an array when it is first used as one. */
export interface Variable {
  value?: Value;
  array?: Map<string, Value>;
  /** The caller's unused variable that was passed as this parameter, and may yet become an array. */
  readonly source?: Variable;
}

const DEFAULTS = {
  FS: ' ',
  OFS: ' ',
  RS: '\n',
  ORS: '\n',
  SUBSEP: '\x1c',
  CONVFMT: '%.6g',
  OFMT: '%.6g',
  NR: 0,
  FNR: 0,
  RSTART: 0,
  RLENGTH: -1,
};

export class State {
  readonly call: Invocation;
  /** The parameters of the function that is running. */
  locals: ReadonlyMap<string, Variable> = new Map();
  private readonly globals = new Map<string, Variable>(
    Object.entries(DEFAULTS).map(([name, value]) => [name, { value }]),
  );
  private readonly patterns = new Map<string, Pattern>();
  private record = '';
  private fields: Value[] = [];

  constructor(call: Invocation) {
    this.call = call;
  }

  variable(name: string): Variable {
    const known = this.locals.get(name) ?? this.globals.get(name);
    if (known !== undefined) return known;
    const created = {};
    this.globals.set(name, created);
    return created;
  }

  private scalar(name: string): Variable {
    const variable = this.variable(name);
    if (variable.array !== undefined) throw new ToolError(`illegal reference to array ${name}`);
    return variable;
  }

  get(name: string): Value {
    return name === 'NF' ? this.fields.length : (this.scalar(name).value ?? UNSET);
  }

  set(name: string, value: Value): void {
    if (name === 'NF') this.changeFields(toNumber(value));
    else this.scalar(name).value = value;
  }

  array(name: string): Map<string, Value> {
    const variable = this.variable(name);
    if (variable.value !== undefined) throw new ToolError(`illegal reference to variable ${name}`);
    let owner = variable;
    while (owner.array === undefined && owner.source !== undefined) owner = owner.source;
    return (variable.array = owner.array ??= new Map());
  }

  /** One of the variables that control awk, such as `FS`. */
  setting(name: string): string {
    return toText(this.get(name));
  }

  text(value: Value): string {
    const text = toText(value, typeof value === 'number' ? this.setting('CONVFMT') : undefined);
    this.call.spendBytes(text.length >> 4);
    return text;
  }

  /** Joins texts, unless the result would be too long. */
  join(texts: readonly string[], separator: string): string {
    const length = texts.reduce((sum, text) => sum + text.length + separator.length, 0);
    checkLength(length);
    this.call.spendBytes(length);
    return texts.join(separator);
  }

  pattern(source: string): Pattern {
    const pattern =
      this.patterns.get(source) ?? compilePosix(this.call, source, { isExtended: true, tool: 'awk' });
    this.patterns.set(source, pattern);
    return pattern;
  }

  /** Splits as `FS` does: a space means runs of blanks, one character means itself, and more is a pattern. */
  split(text: string, separator: string | Pattern): readonly string[] {
    this.call.spendBytes(2 * text.length);
    if (text === '') return [];
    if (separator === ' ') return text.match(/[^ \t\n]+/g) ?? [];
    if (typeof separator === 'string' && separator.length <= 1) return text.split(separator);
    const pattern = typeof separator === 'string' ? this.pattern(separator) : separator;
    const gaps = search(this.call, pattern, text).filter(({ start, end }) => end > start);
    return [...gaps, undefined].map((gap, i) => text.slice(gaps[i - 1]?.end, gap?.start));
  }

  field(index: number): Value {
    if (index < 0) throw new ToolError(`negative field index $${index}`);
    return index === 0 ? fromInput(this.record) : (this.fields[index - 1] ?? '');
  }

  setField(index: number, value: Value): void {
    if (index < 0) throw new ToolError(`negative field index $${index}`);
    if (index > 0) return this.changeFields(Math.max(index, this.fields.length), index, value);
    const separator = this.setting('FS');
    // In paragraph mode, a newline always separates fields.
    const isParagraph = this.setting('RS') === '' && separator !== ' ' && separator !== '';
    this.record = this.text(value);
    this.fields = this.split(
      this.record,
      isParagraph ? `\n|${separator.length === 1 ? escapePattern(separator) : separator}` : separator,
    ).map(fromInput);
  }

  private changeFields(count: number, index = 0, value: Value = ''): void {
    this.call.spendBytes(4 * Math.max(0, count));
    this.fields = Array.from({ length: count }, (_, i) => (i + 1 === index ? value : (this.fields[i] ?? '')));
    this.record = this.join(
      this.fields.map((field) => this.text(field)),
      this.setting('OFS'),
    );
  }
}
