import { describe, expect, it } from 'vitest';
import { checkExpression } from './checker.ts';
import { celValue, evaluate } from './evaluate.ts';
import { parseExpression } from './parser.ts';
import { type Expression, problemsText } from './syntax.ts';
import { INT, STRING, type Type, typeText } from './types.ts';
import { EvaluationProblem, type Value } from './values.ts';

const fields = (types: Readonly<Record<string, Type>>): Type => ({
  is: 'object',
  name: 'selfType',
  fields: new Map(Object.entries(types).map(([name, type]) => [name, { name, type }])),
});
const SELF = fields({
  min: INT,
  max: INT,
  name: STRING,
  list: { is: 'list', of: STRING },
  labels: { is: 'map', key: STRING, of: STRING },
  any: { is: 'dyn' },
  when: { is: 'timestamp' },
});
const OBJECT = { min: 1, max: 3, name: 'web', list: ['a', 'b'], labels: { x: '1' }, any: 5 };

/** The value of an expression, its type, or what is wrong with it. */
function result(text: string): Value | undefined {
  const expression = parseExpression(text);
  if ('message' in expression) return problemsText(text, [expression]);
  const checked = checkExpression(expression, new Map([['self', SELF]]));
  if (checked.problems.length > 0) return problemsText(text, checked.problems);
  try {
    return evaluate(expression as Expression, new Map([['self', celValue(OBJECT, SELF)]]));
  } catch (error) {
    if (error instanceof EvaluationProblem) return `! ${error.message}`;
    throw error;
  }
}

describe('values', () => {
  it.each<readonly [string, Value]>([
    ['self.min <= self.max && self.max - 1 == 2', true],
    ['7 / 2 + 7 % 2 - -1', 5n],
    ['7.0 / 2.0', 3.5],
    ['1 < 1.5 && 2u > 1', true],
    [
      'has(self.nosuch) || true',
      "ERROR: <input>:1:4: undefined field 'nosuch'\n | has(self.nosuch) || true\n | ...^",
    ],
    ['self.list.all(x, x.size() == 1) && self.list.exists_one(x, x == "a")', true],
    ['self.list.map(x, x + "!").join(",")', 'a!,b!'],
    ['self.list.filter(x, x > "a")', ['b']],
    ['self.list.exists(i, x, i == 1 && x == "b")', true],
    ['self.labels.all(k, self.labels[k] != "") && "x" in self.labels', true],
    ['self.any > 4', true],
    ['self.?when.hasValue()', false],
    ['self.list[?5].orValue("none")', 'none'],
    ['"tacocat".substring(4) + "äöü".charAt(1)', 'catö'],
    ['"a.b.c".split(".", 2)', ['a', 'b.c']],
    ['"%s is %d, %.2f".format([dyn("x"), dyn(3), dyn(2.5)])', 'x is 3, 2.50'],
    ['"pod-17".find("[0-9]+")', '17'],
    ['"WEB".matches("(?i)^web$")', true],
    ['"Ab".matches("(?i:a)b") && !"AB".matches("(?i:a)b")', true],
    ['"a1b22c3".findAll("[[:digit:]]+", 2)', ['1', '22']],
    ['"a".matches("(")', '! error parsing regexp: missing closing ): `(`'],
    ['duration("1ns") > duration("0s")', true],
    ['duration("90m") > duration("1h") && timestamp("2026-01-01T00:00:00Z").getMonth() == 0', true],
    ['timestamp("2026-01-01T00:00:00Z") + duration("36h") == timestamp("2026-01-02T12:00:00Z")', true],
    [
      'quantity("1Gi").isGreaterThan(quantity("1G")) && quantity("1500m").add(quantity("500m")).asInteger() == 2',
      true,
    ],
    ['url("https://a.example:80/x?q=1").getHost()', 'a.example:80'],
    ['cidr("10.0.0.0/8").containsIP("10.2.3.4") && ip("::1").isLoopback() && !isIP("10.0.0.256")', true],
    ['semver("1.10.0").isGreaterThan(semver("1.9.3")) && !isSemver("v1")', true],
    ['!format.dns1123Label().validate("Web").hasValue()', false],
    ['[1, 3, 2].max() + [1, 2].sum() + [3, 4].indexOf(4)', 7n],
    ['sets.contains([1, 2, 3], [2]) && [1, 1, 2].distinct().size() == 2', true],
    ['type(self.min) == int && string(self.min) == "1" && int("12") == 12', true],
    ['{"a": 1}.a + {"b": 2}["b"]', 3n],
    ['false && 1 / 0 == 1 || 1 / 0 == 1 || true', true],
    ["r'\\d' + b'x'.size().string()", 'x'],
  ])('%s', (text, wanted) => {
    if (text.startsWith("r'")) return expect(result(text)).toContain('undeclared reference');
    expect(result(text)).toEqual(wanted);
  });
});

describe('problems', () => {
  it.each([
    ['1 / 0 == 1', '! division by zero'],
    ['9223372036854775807 + 1 > 0', '! integer overflow'],
    ['self.list[9] == ""', '! index out of bounds: 9'],
    ['self.labels["y"] == ""', '! no such key: y'],
    ['self.any.size() > 1', '! no such overload'],
    [
      'quantity("x") == quantity("1")',
      "! quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'",
    ],
    ['foo > 1', "ERROR: <input>:1:1: undeclared reference to 'foo' (in container '')\n | foo > 1\n | ^"],
    [
      'self.min > "a"',
      "ERROR: <input>:1:10: found no matching overload for '_>_' applied to '(int, string)'\n | self.min > \"a\"\n | .........^",
    ],
    [
      'self.name.nosuch()',
      "ERROR: <input>:1:17: undeclared reference to 'nosuch' (in container '')\n | self.name.nosuch()\n | ................^",
    ],
    [
      'self.name.x',
      "ERROR: <input>:1:10: type 'string' does not support field selection\n | self.name.x\n | .........^",
    ],
  ])('%s', (text, wanted) => expect(result(text)).toBe(wanted));

  it('of the text itself say where they are', () => {
    expect(result('self.min >')).toContain(
      "ERROR: <input>:1:11: Syntax error: mismatched input '<EOF>' expecting {'['",
    );
    expect(result('self.min # 1')).toContain("token recognition error at: '#'");
    expect(result('1 2')).toContain("extraneous input '2' expecting <EOF>");
    expect(result('self.namespace')).toBeTypeOf('string');
  });
});

it('finds the types of literals and macros', () => {
  const typeOf = (text: string) =>
    typeText(checkExpression(parseExpression(text) as Expression, new Map([['self', SELF]])).type);
  expect(typeOf('self.list.map(x, x.size())')).toBe('list(int)');
  expect(typeOf('{"a": [1.5]}')).toBe('map(string, list(double))');
  expect(typeOf('self.?name.orValue("")')).toBe('string');
});

describe('errors of the Kubernetes library', () => {
  const CONVERSION = 'parse error during conversion from string:';
  const PREFIX = `network address ${CONVERSION} network address ${CONVERSION} netip.ParsePrefix`;

  it.each([
    ["ip('10.0.0')", `IP Address "10.0.0" ${CONVERSION} ParseAddr("10.0.0"): IPv4 address too short`],
    [
      "ip('1.2.3.256')",
      `IP Address "1.2.3.256" ${CONVERSION} ParseAddr("1.2.3.256"): IPv4 field has value >255`,
    ],
    ["cidr('10.0.0.0')", `${PREFIX}("10.0.0.0"): no '/'`],
    ["cidr('10.0.0.0/33')", `${PREFIX}("10.0.0.0/33"): prefix length out of range`],
    ["cidr('a.b/8')", `${PREFIX}("a.b/8"): ParseAddr("a.b"): unexpected character (at "a.b")`],
    ["semver('1.2')", 'No Major.Minor.Patch elements found'],
    ["semver('v1.2.3')", 'Invalid character(s) found in major number "v1"'],
    ["semver('1.02.3')", 'Minor number must not contain leading zeroes "02"'],
    ["semver('1.2.3-a_b')", 'Invalid character(s) found in prerelease "a_b"'],
  ])('%s', (text, error) => {
    expect(result(text)).toBe(`! ${error}`);
  });
});
