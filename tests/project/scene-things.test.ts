import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const UI = join(import.meta.dirname, '../../src/ui');

const PICTURES = /^(?:shapes|forms|pictures|canvas|hands-on|scene|architecture.pose).*(?<!\.test)\.tsx?$/;

const SOURCES = readdirSync(UI, { recursive: true, encoding: 'utf8' })
  .filter((path) => PICTURES.test(path) && !/\bthings\b/.test(path))
  .map((path) => ({ path, text: readFileSync(join(UI, path), 'utf8') }));

test.each([
  ['a node', /\bid: (?:nodeId\(|`node:)|titleRow\(\s*'node'/],
  ['a Pod', /\bid: (?:podId\(\S*|`pod:\S*),(?:\s+\w+(?::[^\n]*)?,)*?\s+paint\b/],
  ['a record', /kind: 'paper'/],
  ['etcd', /\bid: 'etcd',|titleRow\(\s*'etcd'/],
])('no picture defines %s again', (_, pattern) => {
  expect(SOURCES.length).toBeGreaterThan(100);
  expect(SOURCES.filter(({ text }) => pattern.test(text)).map(({ path }) => path)).toEqual([]);
});
