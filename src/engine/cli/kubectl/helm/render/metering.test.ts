import { expect, test } from 'vitest';
import { loadChart } from '../charts/chart.ts';
import { offlineCapabilities } from './capabilities.ts';
import { renderChart } from './engine.ts';

const numbers = Array.from({ length: 1000 }, (_, i) => i);

/** Repeats `body` 100 times, with a budget that allows only constant work in each. */
function repeat(body: string) {
  const files = new Map([
    ['Chart.yaml', 'apiVersion: v2\nname: c\nversion: 1.0.0'],
    ['big.txt', 'line\n'.repeat(10_000)],
    ['templates/a.yaml', `{{ $map := .Values.map }}{{ range 100 }}{{ ${body} }}{{ end }}`],
  ]);
  const map = Object.fromEntries(numbers.map((i) => [`k${i}`, i]));
  return renderChart(
    loadChart(files),
    { map, nested: { map }, numbers },
    {
      release: { name: 'r', namespace: 'default', revision: 1, isUpgrade: false },
      capabilities: offlineCapabilities('', []),
      seed: 1,
      nowEpochUs: 0,
      warn: () => undefined,
      lookup: () => map,
      budget: { steps: 0, depth: 0, stepsMax: 10_000 },
    },
  );
}

test.each([
  'range $.Values.numbers }}{{ end',
  'range $map }}{{ break }}{{ end',
  'if $map }}{{ end',
  'len $map',
  '$map',
  '$_ := deepCopy $.Values.nested',
  '$_ := merge $.Values.nested $.Values.nested',
  '$_ := deepEqual $map dict',
  '$_ := pick $map "k1"',
  '$_ := keys $map',
  '$_ := has -1 $.Values.numbers',
  '$_ := $.Files.Lines "big.txt"',
  '$_ := lookup "v1" "Secret" "" ""',
  '$_ := genCA "ca" 1',
  '$_ := fromYaml "a: [1, 2]"',
  `1${' | not'.repeat(200)}`,
])('work %# counts toward the limit', (body) => {
  expect(() => repeat(body)).toThrow("Kube Orrery's limit of 10,000 template steps");
});

test('reading or setting one key costs the same in a large map', () => {
  expect(repeat('get (set $map "k1" "x") "k1"')[0]?.text).toBe('x'.repeat(100));
});
