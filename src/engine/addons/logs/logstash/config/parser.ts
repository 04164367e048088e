/** Reads a pipeline's configuration. Models logstash-core/lib/logstash/config/grammar.treetop, its messages included. */
import { Scanner } from './scanner.ts';
import {
  type BooleanOperator,
  type CompareOperator,
  type Condition,
  type Operand,
  type PipelineSource,
  type PluginNode,
  type Section,
  SECTIONS,
  type Setting,
  type Statement,
  type Value,
} from './syntax.ts';

const COMPARE: readonly CompareOperator[] = ['==', '!=', '<=', '>=', '<', '>'];
const BOOLEAN: readonly BooleanOperator[] = ['and', 'or', 'xor', 'nand'];
/** Brackets within brackets: the text is the user's. */
const DEPTH_MAX = 100;

class Parser {
  private readonly scanner: Scanner;
  private depth = 0;

  constructor(text: string) {
    this.scanner = new Scanner(text);
  }

  pipeline(): PipelineSource | undefined {
    const { scanner } = this;
    const found: Record<Section, Statement[]> = { input: [], filter: [], output: [] };
    scanner.skip();
    let count = 0;
    for (;;) {
      const section = SECTIONS.find((one) => scanner.literal(one));
      if (section === undefined) break;
      scanner.skip();
      const body = this.body();
      if (body === undefined) return undefined;
      found[section].push(...body);
      count += 1;
      scanner.skip();
    }
    return count > 0 && scanner.isAtEnd() ? found : undefined;
  }

  complaint(): string {
    return this.depth > DEPTH_MAX
      ? `more than ${DEPTH_MAX} brackets within each other`
      : this.scanner.complaint();
  }

  /** One level deeper; too deep, nothing is found any more. */
  private deeper<T>(read: () => T | undefined): T | undefined {
    if (this.depth > DEPTH_MAX) return undefined;
    this.depth += 1;
    const found = read();
    // It stays where it was too deep, so that this can be said.
    if (this.depth <= DEPTH_MAX) this.depth -= 1;
    return found;
  }

  /** `{ … }` of a section or a branch. */
  private body(): readonly Statement[] | undefined {
    const { scanner } = this;
    if (!scanner.literal('{')) return undefined;
    scanner.skip();
    const statements: Statement[] = [];
    for (;;) {
      const statement = this.deeper(() => this.branch() ?? this.pluginStatement());
      if (statement === undefined) break;
      statements.push(statement);
      scanner.skip();
    }
    return scanner.literal('}') ? statements : undefined;
  }

  private pluginStatement(): Statement | undefined {
    const plugin = this.plugin();
    return plugin && { kind: 'plugin', plugin };
  }

  private branch(): Statement | undefined {
    const { scanner } = this;
    return scanner.attempt(() => {
      if (!scanner.literal('if')) return undefined;
      const first = this.arm();
      if (first === undefined) return undefined;
      const arms = [first];
      for (;;) {
        const next = scanner.attempt(() => {
          scanner.skip();
          if (!scanner.literal('else')) return undefined;
          scanner.skip();
          if (scanner.literal('if')) return this.arm();
          const body = this.body();
          return body && { condition: null, body };
        });
        if (next === undefined) break;
        arms.push(next);
        if (next.condition === null) break;
      }
      return { kind: 'branch', arms };
    });
  }

  private arm(): { readonly condition: Condition | null; readonly body: readonly Statement[] } | undefined {
    this.scanner.skip();
    const condition = this.condition();
    if (condition === undefined) return undefined;
    this.scanner.skip();
    const body = this.body();
    return body && { condition, body };
  }

  private name(): string | undefined {
    return this.scanner.run(/[A-Za-z0-9_-]+/y, '[A-Za-z0-9_-]') ?? this.text();
  }

  private plugin(): PluginNode | undefined {
    const { scanner } = this;
    return scanner.attempt(() => {
      const place = scanner.positionAt(scanner.at);
      const name = this.name();
      if (name === undefined) return undefined;
      scanner.skip();
      if (!scanner.literal('{')) return undefined;
      scanner.skip();
      const settings: Setting[] = [];
      for (let next = this.setting(); next !== undefined; next = this.setting()) {
        settings.push(next);
        scanner.skip();
      }
      return scanner.literal('}') ? { name, settings, place } : undefined;
    });
  }

  private setting(): Setting | undefined {
    const { scanner } = this;
    return scanner.attempt(() => {
      const place = scanner.positionAt(scanner.at);
      const name = this.name();
      const value = name === undefined ? undefined : this.assigned();
      return name === undefined || value === undefined ? undefined : { name, value, place };
    });
  }

  private assigned(): Value | undefined {
    const { scanner } = this;
    scanner.skip();
    if (!scanner.literal('=>')) return undefined;
    scanner.skip();
    return this.deeper(() => this.value());
  }

  private value(): Value | undefined {
    const plugin = this.plugin();
    if (plugin !== undefined) return { kind: 'plugin', plugin };
    const text = this.scanner.run(/[A-Za-z_][A-Za-z0-9_]+/y, '[A-Za-z_]') ?? this.text();
    if (text !== undefined) return { kind: 'text', text };
    const number = this.number();
    if (number !== undefined) return { kind: 'number', number };
    return this.list(() => this.value()) ?? this.hash();
  }

  /** Between quotation marks. `\"` is one that does not end it; other escapes stay as they are. */
  private text(): string | undefined {
    const { scanner } = this;
    for (const quote of ['"', "'"]) {
      const found = scanner.attempt(() => {
        if (!scanner.literal(quote)) return undefined;
        const from = scanner.at;
        while (!scanner.isAtEnd() && scanner.text[scanner.at] !== quote)
          scanner.at += scanner.text[scanner.at] === '\\' ? 2 : 1;
        scanner.at = Math.min(scanner.at, scanner.text.length);
        const text = scanner.text.slice(from, scanner.at);
        return scanner.literal(quote) ? text.replaceAll(`\\${quote}`, quote) : undefined;
      });
      if (found !== undefined) return found;
    }
    return undefined;
  }

  private number(): number | undefined {
    const text = this.scanner.run(/-?\d+(?:\.\d*)?/y, '[0-9]');
    return text === undefined ? undefined : Number(text);
  }

  private list<T>(
    item: () => T | undefined,
  ): { readonly kind: 'list'; readonly items: readonly T[] } | undefined {
    const { scanner } = this;
    return scanner.attempt(() => {
      if (!scanner.literal('[')) return undefined;
      scanner.skip();
      const items: T[] = [];
      for (let next = this.deeper(item); next !== undefined; next = this.deeper(item)) {
        items.push(next);
        scanner.skip();
        if (!scanner.literal(',')) break;
        scanner.skip();
      }
      return scanner.literal(']') ? { kind: 'list', items } : undefined;
    });
  }

  private hash(): Value | undefined {
    const { scanner } = this;
    return scanner.attempt(() => {
      if (!scanner.literal('{')) return undefined;
      scanner.skip();
      const entries: (readonly [string, Value])[] = [];
      for (;;) {
        const entry = scanner.attempt(() => {
          const key = this.number() ?? scanner.run(/[A-Za-z_][A-Za-z0-9_]+/y, '[A-Za-z_]') ?? this.text();
          const value = key === undefined ? undefined : this.assigned();
          return key === undefined || value === undefined ? undefined : ([String(key), value] as const);
        });
        if (entry === undefined) break;
        entries.push(entry);
        scanner.skip();
      }
      return scanner.literal('}') ? { kind: 'hash', entries } : undefined;
    });
  }

  private condition(): Condition | undefined {
    const { scanner } = this;
    let left = this.deeper(() => this.expression());
    while (left !== undefined) {
      const from = scanner.at;
      scanner.skip();
      const operator = BOOLEAN.find((one) => scanner.literal(one));
      if (operator === undefined) {
        scanner.at = from;
        break;
      }
      scanner.skip();
      const right = this.deeper(() => this.expression());
      left = right && { test: operator, left, right };
    }
    return left;
  }

  private inBrackets(): Condition | undefined {
    const { scanner } = this;
    return scanner.attempt(() => {
      if (!scanner.literal('(')) return undefined;
      scanner.skip();
      const condition = this.condition();
      scanner.skip();
      return scanner.literal(')') ? condition : undefined;
    });
  }

  private expression(): Condition | undefined {
    const { scanner } = this;
    const whole = this.inBrackets();
    if (whole !== undefined) return whole;
    const negated = scanner.attempt((): Condition | undefined => {
      if (!scanner.literal('!')) return undefined;
      scanner.skip();
      const inner = this.inBrackets();
      if (inner !== undefined) return { test: 'not', of: inner };
      const field = this.field();
      return field && { test: 'not', of: { test: 'value', value: field } };
    });
    if (negated !== undefined) return negated;
    const left = this.operand();
    return left && (scanner.attempt(() => this.comparison(left)) ?? { test: 'value', value: left });
  }

  private comparison(left: Operand): Condition | undefined {
    const { scanner } = this;
    scanner.skip();
    if (scanner.literal('in')) return this.member(left, false);
    if (scanner.literal('not')) {
      scanner.skip();
      return scanner.literal('in') ? this.member(left, true) : undefined;
    }
    for (const operator of ['=~', '!~'])
      if (scanner.literal(operator)) {
        scanner.skip();
        const source = this.regexp() ?? this.text();
        return source === undefined
          ? undefined
          : { test: 'match', left, source, isNegated: operator === '!~' };
      }
    const operator = COMPARE.find((one) => scanner.literal(one));
    if (operator === undefined) return undefined;
    scanner.skip();
    const right = this.operand();
    return right && { test: 'compare', operator, left, right };
  }

  private member(left: Operand, isNegated: boolean): Condition | undefined {
    this.scanner.skip();
    const right = this.operand();
    return right && { test: 'in', left, right, isNegated };
  }

  private operand(): Operand | undefined {
    const text = this.text();
    if (text !== undefined) return { kind: 'text', text };
    const number = this.number();
    if (number !== undefined) return { kind: 'number', number };
    const source = this.regexp();
    if (source !== undefined) return { kind: 'regexp', source };
    return this.field() ?? this.list(() => this.operand());
  }

  private field(): Operand | undefined {
    const reference = this.scanner.run(/(?:\[[^\],]+\])+/y, '"["');
    // `["a"]` and `[1]` are lists of one.
    if (reference === undefined || !/^\[\s*(?:["'].*["']|-?\d+)\s*\]$/.test(reference))
      return reference === undefined ? undefined : { kind: 'field', reference };
    this.scanner.at -= reference.length;
    return undefined;
  }

  private regexp(): string | undefined {
    const { scanner } = this;
    return scanner.attempt(() => {
      if (!scanner.literal('/')) return undefined;
      const found = scanner.run(/(?:\\[^]|[^/\\])+/y, '[^/]') ?? '';
      return scanner.literal('/') ? found.replaceAll(String.raw`\/`, '/') : undefined;
    });
  }
}

export function parsePipeline(
  text: string,
): { readonly source: PipelineSource } | { readonly error: string } {
  const parser = new Parser(text);
  const source = parser.pipeline();
  return source === undefined ? { error: parser.complaint() } : { source };
}
