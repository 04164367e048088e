import { describe, expect, test } from 'vitest';
import { runInSandbox, type SandboxCall } from './sandbox.ts';

const driver = '(exports, input, sandbox) => exports.main(input, sandbox)';
const call = (source: string, more: Partial<SandboxCall> = {}) =>
  runInSandbox({ source, driver, input: null, nowInMs: 1_767_225_600_000, seed: 1, ...more });
/** The body starts on line 2. */
const run = (body: string, more: Partial<SandboxCall> = {}) =>
  call(`export function main(input, sandbox) {\n${body}\n}`, more);

test('passes JSON in and out, and collects logs with their lines', () => {
  expect(run(`\nconsole.log('名', input)\nreturn [input.a + '🙂']`, { input: { a: 'é' } })).toEqual({
    value: ['é🙂'],
    delayInUs: 0,
    logs: [{ line: 3, text: '名 {"a":"é"}' }],
  });
});

test('nothing survives from one call to the next', () => {
  const source = `let calls = 0
    export const main = () => [++calls, globalThis.kept = (globalThis.kept ?? 0) + 1, [].extra ?? (Array.prototype.extra = 1, 0)]`;
  expect([call(source), call(source)]).toMatchObject([{ value: [1, 1, 0] }, { value: [1, 1, 0] }]);
});

test('time is simulated and in UTC, and randomness is seeded', () => {
  const zone = process.env['TZ'];
  process.env['TZ'] = 'Asia/Shanghai';
  const clock = run('return [Date.now(), new Date().getHours(), new Date(2026, 0, 1).toISOString()]');
  process.env['TZ'] = zone ?? 'UTC';
  expect(clock).toMatchObject({ value: [1_767_225_600_000, 0, '2026-01-01T00:00:00.000Z'] });
  const draw = (seed: number) => run('return [Math.random(), Math.random()]', { seed });
  expect(draw(7)).toEqual(draw(7));
  expect(draw(7)).not.toEqual(draw(8));
});

test('awaits promises, also at the top level', () => {
  expect(call('const a = await 1\nexport async function main() { return a + await 2 }')).toMatchObject({
    value: 3,
  });
  expect(run('return new Promise(() => {})').error?.message).toMatch(/never settles/);
});

test('btoa and atob agree with the host', () => {
  const input = ['', 'a', 'ab', 'abc', 'p\u00e4ss\0\u00ff\n'];
  expect(run('return input.map((text) => [btoa(text), atob(btoa(text))])', { input })).toMatchObject({
    value: input.map((text) => [btoa(text), text]),
  });
  expect(run('btoa("名")').error).toMatchObject({ line: 2, message: expect.stringContaining('stringData') });
  expect(run('atob("a!")').error?.message).toContain('not base64');
});

test('finish ends the call, and cannot be caught', () => {
  const body = `try { sandbox.finish(sandbox.line()) } catch { console.log('caught') } finally { console.log('finally') }`;
  expect(run(body)).toEqual({ value: 2, logs: [], delayInUs: 0 });
});

describe('a failure ends only its own call', () => {
  test.each([
    ['a syntax error', 'return 1 +* 2', 'exception', /^SyntaxError/],
    ['an exception', 'return input.a.b', 'exception', /^TypeError: cannot read property 'a' of null/],
    ['the network', 'fetch("/")', 'exception', /no network, timers or page/],
    ['an endless loop', 'while (true) {}', 'steps', /endless loop/],
    ['a loop that catches', 'for (;;) try { while (true) {} } catch {}', 'steps', /endless loop/],
    [
      'a loop around a slow built-in',
      'const a = Array(5e5).fill(0); for (;;) a.includes(1)',
      'steps',
      /loop/,
    ],
    ['a loop around a large copy', 'const a = new Uint8Array(8e6); for (;;) a.fill(1)', 'steps', /loop/],
    [
      'a built-in that never ends',
      'Array.prototype.indexOf.call({ length: 2 ** 53 - 1 }, 1)',
      'steps',
      /loop/,
    ],
    ['a backtracking pattern', '/(a+)+$/.test("a".repeat(60) + "b")', 'steps', /loop/],
    ['one huge allocation', 'new Uint8Array(1e9)', 'memory', /32 MiB/],
    ['many allocations', 'const a = []; for (;;) a.push(new Uint8Array(1e5))', 'memory', /32 MiB/],
    ['a growing string', 'let s = "x"; for (;;) s += s', 'memory', /32 MiB/],
    ['recursion', 'return main()', 'stack', /recursion/],
    ['recursion through a built-in', 'return [1].map(main)', 'stack', /recursion/],
    ['deep JSON', 'JSON.parse("[".repeat(1e5))', 'stack', /recursion/],
    [
      'a deep value',
      'let a = []; for (let i = 0; i < 1e4; i++) a = [a]; JSON.stringify(a)',
      'stack',
      /recursion/,
    ],
    ['a deep expression', 'eval("(".repeat(1e5))', 'stack', /recursion/],
  ])('%s', (_, body, kind, message) => {
    const first = run(body);
    expect(first.error).toMatchObject({ kind, message: expect.stringMatching(message), line: 2 });
    expect(run('return 1')).toMatchObject({ value: 1 });
    expect(run(body)).toEqual(first);
  });

  test.each([
    ['import', 'import x from "fs"', /one file/],
    ['a thrown string', 'throw "no"', /^Uncaught no$/],
    ['an endless toString', 'const e = new Error(); e.toString = () => { for (;;); }; throw e', /^Uncaught/],
    ['endless promises', 'const again = () => Promise.resolve().then(again); await again()', /loop|memory/],
    ['a huge result', 'export const main = () => "x".repeat(2 ** 20)', /larger than 1 MiB/],
  ])('%s', (_, source, message) => {
    expect(call(source).error?.message).toMatch(message);
  });
});

test('slow code takes simulated time', () => {
  expect(run('for (let i = 0; i < 5e5; i++);').delayInUs).toBeGreaterThan(100_000);
  expect(run('for (;;);').delayInUs).toBe(900_000);
});

test('ordinary recursion and a large input fit', () => {
  expect(run('const depth = (n) => (n === 0 ? 0 : 1 + depth(n - 1)); return depth(200)')).toMatchObject({
    value: 200,
  });
  const input = Array.from({ length: 20_000 }, (_, i) => ({ name: `pod-${i}`, labels: { app: 'web' } }));
  expect(run('return input.filter((pod) => pod.labels.app === "web").length', { input })).toMatchObject({
    value: 20_000,
  });
});

test.each([
  ['function f(pod: Pod, node: Node) {}', true],
  ['function f({ name }: Request) {}', true],
  ['function f(a): number {}', true],
  ['const f = (a: string) => a', true],
  ['let n: number = 1', true],
  ['interface Spec {}', true],
  ['return input as Pod', true],
  ['return input!.name', true],
  ['f({ kind: Pod name: "as Pod" })', false],
  ['return (a ? b : c', false],
])('the syntax error in %s mentions TypeScript: %s', (body, isMentioned) => {
  expect(run(body).error?.message.includes('TypeScript')).toBe(isMentioned);
});

test('an endless loop after a declaration is reported on its own line', () => {
  expect(run('let i = 0\nwhile (true) {}').error?.line).toBe(3);
});
