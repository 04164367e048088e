/** Chooses the `if` branches of an inline program. It understands Python's comparisons of environment variables. */

type Value = string | number | null;

interface Scope {
  readonly env: ReadonlyMap<string, string>;
  readonly variables: Map<string, Value | undefined>;
}

const ENV = /^os\.(?:environ\[|environ\.get\(|getenv\()["'](\w+)["'](?:, ?(.+))?[\])]$/;
const BRANCH = /^(?:\} ?)?(if|elif|elsif|else if|else|unless|except|catch)\b(.*)$/;
const BRACED_BRANCH = /^\s*(?:(?:if|elsif|else if|unless) ?\(|else ?\{)/;
const CONDITION = /^((?:[^:"']|"[^"]*"|'[^']*')*):(.*)$/;
const ASSIGNMENT = /^(?:for )?(\w+) ?(=|[-+*/%]+=| in )(.*)$/;
const TOKEN = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[(){};:#]/g;
const CONSTANTS = { __name__: '__main__', None: null, True: 1, False: 0 };
/** Longer expressions count as unknown, which bounds the recursion. */
const EXPRESSION_LENGTH_MAX = 200;

function integerOf(value: Value | undefined): number | undefined {
  return /^\d+$/.test(String(value)) ? Number(value) : undefined;
}

/** Undefined if it cannot be computed. */
function valueOf(source: string, scope: Scope): Value | undefined {
  const text = source.trim();
  if (text.length > EXPRESSION_LENGTH_MAX) return undefined;
  if (/^(?:"[^"\\]*"|'[^'\\]*')$/.test(text)) return text.slice(1, -1);
  const [, dividend, divisor] = /^(.+)% ?([1-9]\d*)$/.exec(text) ?? [];
  if (dividend !== undefined) {
    const value = valueOf(dividend, scope);
    return typeof value === 'number' ? value % Number(divisor) : undefined;
  }
  if (/^int\(.+\)$/.test(text)) return integerOf(valueOf(text.slice(4, -1), scope));
  const [, name, fallback = 'None'] = ENV.exec(text) ?? [];
  if (name !== undefined) return scope.env.get(name) ?? valueOf(fallback, scope);
  return integerOf(text) ?? scope.variables.get(text);
}

function compare(left: Value, operator: string, right: Value): boolean | undefined {
  if (operator === '==') return left === right;
  if (operator === '!=') return left !== right;
  if (typeof left !== 'number' || typeof right !== 'number') return undefined;
  return left === right ? operator.endsWith('=') : operator.startsWith(left < right ? '<' : '>');
}

function truthOf(source: string, scope: Scope): boolean | undefined {
  const condition = source
    .replace(/^ ?\((.*)\) *$/, ' $1')
    .replace(/ is None$/, '== None')
    .replace(/ is not None$/, '!= None');
  const [first = '', operator, ...rest] = condition.replace(/^ not /, '').split(/([=!<>]=|[<>])/);
  const [left, right] = [first, rest.join('')].map((text) => valueOf(text, scope));
  if (left === undefined) return undefined;
  const isNegated = condition.startsWith(' not ');
  if (operator === undefined) return Boolean(left) !== isNegated;
  const result = right === undefined ? undefined : compare(left, operator, right);
  return result === undefined ? undefined : result !== isNegated;
}

/** Whether the statement is an assignment of a known value. Any other assignment makes its variable unknown. */
function assign(statement: string, scope: Scope): boolean {
  const [, name, operator, expression = ''] = ASSIGNMENT.exec(statement) ?? [];
  if (name === undefined) return false;
  const value = operator === '=' ? valueOf(expression, scope) : undefined;
  scope.variables.set(name, value);
  return value !== undefined;
}

/** `isOpen`: all earlier conditions of the same `if` were false. `body` is the part on the same line. */
function branchOf(keyword: string, rest: string, isOpen: boolean, scope: Scope) {
  const [, condition = '', body = ''] = CONDITION.exec(rest) ?? [];
  if (keyword !== 'if' && keyword !== 'unless' && !isOpen) return { isTaken: false, staysOpen: false, body };
  const isTaken = keyword === 'else' || truthOf(condition, scope);
  return { isTaken, staysOpen: isTaken === false, body };
}

/** Gives each statement its own line. In Python, everything after a colon stays with its condition. */
function splitLine(line: string): readonly string[] {
  const parts: string[] = [];
  let [start, depth] = [0, 0];
  for (const { 0: token, index } of line.matchAll(TOKEN)) {
    depth += Number('({'.includes(token)) - Number(')}'.includes(token));
    if (depth !== 0) continue;
    if (':#'.includes(token)) break;
    const part = line.slice(start, index);
    if (token !== ';' && !(token === '}' && BRACED_BRANCH.test(part))) continue;
    parts.push(part);
    start = index + 1;
  }
  const indent = /^\s*/.exec(line)?.[0] ?? '';
  return [...parts, line.slice(start)].map((part) => indent + part.trim());
}

/** The statements that run, in order. Null stands for an `if` with an unknown condition, of which no branch runs. */
export function statementsOf(source: string, env: ReadonlyMap<string, string>): readonly (string | null)[] {
  const scope: Scope = { env, variables: new Map(Object.entries(CONSTANTS)) };
  const statements: (string | null)[] = [];
  const isOpenAt = new Map<number, boolean>();
  let skipsBeyond = Infinity;
  for (const line of source.split('\n').flatMap(splitLine)) {
    const indent = line.search(/\S/);
    if (indent < 0 || indent > skipsBeyond || line[indent] === '#') continue;
    const [, keyword, rest = ''] = BRANCH.exec(line.trim()) ?? [];
    const { isTaken, staysOpen, body } =
      keyword === undefined
        ? { isTaken: true, staysOpen: false, body: line }
        : branchOf(keyword, rest, isOpenAt.get(indent) === true, scope);
    isOpenAt.set(indent, staysOpen);
    skipsBeyond = isTaken ? Infinity : indent;
    if (isTaken === undefined) statements.push(null);
    if (!isTaken) continue;
    for (const statement of body.split(';'))
      if (!assign(statement.trim(), scope)) statements.push(statement.trim());
  }
  return statements;
}
