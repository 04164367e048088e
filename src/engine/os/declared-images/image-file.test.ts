import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { type RandomStream, streamSeed, WordStream } from '../../../base/hashing/random-stream.ts';
import { testSize } from '../../../base/testing/test-size.ts';
import { readImageFile } from './image-file.ts';
import type { Build } from './registry.ts';
import { expanderOf } from './variables.ts';

function problemsIn(source: string): readonly string[] {
  const read = readImageFile('f.yaml', source);
  return 'problems' in read ? read.problems.map(({ line, text }) => `${line}: ${text}`) : [];
}

function buildsIn(source: string): ReadonlyMap<string, Build> | undefined {
  const read = readImageFile('f.yaml', source);
  if ('problems' in read) throw new Error(JSON.stringify(read.problems));
  return read.images.get('docker.io/a/b')?.tags;
}

const imageWith = (line: string) => `images:\n  a/b:\n    tags: [v1]\n    ${line}\n`;

const changesFrom = (first: number) =>
  Array.from({ length: 20 }, (_, i) => `{ after: ${first + i}s }`).join();

test.each([
  [imageWith('startpu: 2s'), /^4: unknown key "startpu".*Did you mean "startup"\?/],
  [imageWith('startup: 5'), /^4: .*startup is "5"; expected a time/],
  [imageWith('ports: [80, 70000]'), /^4: .*ports\[1\] is "70000"; expected a port/],
  [imageWith('ports: http'), /^4: .*expected a port/],
  [imageWith('memory: 64'), /^4: .*expected an amount from 1Mi/],
  [imageWith('exit: { code: 300 }'), /^4: .*a whole number from 0 to 255/],
  [imageWith('responses: { /: ok }'), /^2: .*has responses, but no ports/],
  [imageWith('requestLog: a'), /^2: .*has requestLog, but no ports/],
  [imageWith('requestLog: "a\\nb"'), /^4: .*expected a single line/],
  [imageWith('responses: { /: { cpuTime: 100m } }'), /^4: .*expected a time from 1ms to 10s/],
  [imageWith('ports: 80\n    responses:\n      healthz: ok'), /^6: .*healthz is not a path/],
  [imageWith('ports: 80\n    responses:\n      /: { stauts: 500 }'), /^6: .*Did you mean "status"\?/],
  [imageWith(`logs: [${'a,'.repeat(31)}]`), /^4: .*logs is a list; expected a list of at most 30/],
  ['images:\n  a/b:v1:\n    tags: [v1]', /^2: .*without a tag/],
  ['images:\n  a/b: {}', /^2: .*tags is missing; expected a list or a mapping of tags/],
  ['images:\n  a/b:\n    tags:\n      a b:', /^4: .*is not a tag/],
  ['images:\n  a/b: { tags: [v1] }\n  docker.io/a/b: { tags: [v1] }', /^3: .*the same image as a\/b/],
  [imageWith('ports: 80\n    responses: { /healthz: 500 }'), /^5: .*is 500; expected .*\{ status: 500 \}/],
  [imageWith('logs: INFO: started'), /^4: invalid YAML.*needs quotes/],
  [imageWith('logs: [on ${HOSTNAME}]'), /^4: invalid YAML.*needs quotes/],
  ['images:\n\ta/b:', /^2: invalid YAML: Tabs/],
  [`${imageWith('')}---\n${imageWith('')}`, /^5: a second YAML document/],
  ['apiVersion: v1\nkind: Pod', /^1: this is a Kubernetes manifest/],
  ['', /^1: the file is empty/],
  ['#'.repeat(70_000), /^1: .*limit of 65,536 bytes/],
  [imageWith(`logs: [&a ${'x'.repeat(30_000)}, *a, *a]`), /^1: with its aliases expanded/],
  [
    imageWith(`ports: 80\n    responses: { /a: [${changesFrom(1)}], /b: [${changesFrom(21)}] }`),
    /^3: .*30 times/,
  ],
  ['['.repeat(20_000), /^1: the file is nested too deeply/],
  [`images:\n${Array.from({ length: 51 }, (_, i) => `  a/b${i}:\n`).join('')}`, /^1: .*limit of 50 declared/],
])('mistake %# is reported with its line', (source, expected) => {
  expect(problemsIn(source)[0]).toMatch(expected);
});

test('tags that look like numbers stay as they are written', () => {
  const tags = ['1.0', '1.1', '1.10', '007', '2', '1e5', '0x1f'];
  for (const written of [`[${tags.join(', ')}]`, `{ ${tags.map((tag) => `${tag}: {}`).join(', ')} }`])
    expect([...(buildsIn(`images: { a/b: { tags: ${written} } }`)?.keys() ?? [])]).toEqual(tags);
});

test('a byte order mark and CRLF leave no trace', () => {
  const source = imageWith('logs: |\n      one\n      two');
  expect(buildsIn(`\uFEFF${source.replaceAll('\n', '\r\n')}`)).toEqual(buildsIn(source));
});

test('variables are expanded once, and within a budget', () => {
  const expand = expanderOf(new Map(Object.entries({ A: '${B} $&', B: 'b', HUGE: 'x'.repeat(50_000) })));
  expect(expand('${A}|${C:-c}|${C}|$${B}|$B|$$')).toBe('${B} $&|c||${B}|$B|$$');
  expect(expand('${HUGE}'.repeat(1000)).length).toBeLessThanOrEqual(2 ** 16);
});

const PIECES = [
  'a',
  ' ',
  ': ',
  '\n',
  '#',
  '"',
  '${X}',
  '中',
  '1.10',
  '{',
  '[',
  '*x',
  '&x ',
  '- ',
  'null',
  '__proto__',
];

const randomText = (random: RandomStream) =>
  `t${Array.from({ length: random.between(0, 8) }, () => random.pick(PIECES)).join('')}`;

test('a random declaration is read as written, and a damaged one gives problems on its own lines', () => {
  for (let seed = 0; seed < testSize('IMAGE_FILE_SEEDS', 150, 3000); seed += 1) {
    const random = new WordStream(Int32Array.from(streamSeed(seed, 'images')), 0);
    const [root, common, own, log] = [0, 1, 2, 3].map(() => randomText(random));
    const [port, code, seconds] = [random.between(1, 65_535), random.between(0, 255), random.between(1, 99)];
    const bad = { responses: { '/x': { body: own, after: `${seconds}s` } }, exit: { code } };
    const image = {
      ports: port,
      logs: log,
      responses: { '/': root, '/x': common },
      tags: { good: null, bad },
    };
    const source = stringify({ images: { 'a/b': image } });
    const at = (afterInUs: number, body: unknown) => [{ afterInUs, status: 200, body }];
    const good = { ports: [String(port)], logs: [{ afterInUs: 0, text: log }], startupInUs: 0, memory: [] };
    expect(Object.fromEntries(buildsIn(source) ?? []), `seed ${seed}`).toEqual({
      good: { ...good, responses: Object.entries({ '/': at(0, root), '/x': at(0, common) }) },
      bad: {
        ...good,
        responses: Object.entries({ '/': at(0, root), '/x': at(seconds * 1_000_000, own) }),
        exit: { code, afterInUs: 0 },
      },
    });

    const from = random.between(0, source.length);
    const damaged = source.slice(0, from) + random.pick(PIECES) + source.slice(from + random.between(0, 12));
    const read = readImageFile('f.yaml', damaged);
    const lines = 'problems' in read ? read.problems.map(({ line }) => line) : [1];
    expect(lines.length, `seed ${seed}`).toBeGreaterThan(0);
    expect(Math.max(...lines), `seed ${seed}`).toBeLessThanOrEqual(damaged.split('\n').length);
    expect(problemsIn(damaged).join(), `seed ${seed}`).not.toContain('something else');
  }
});
