/** The simulated tools must give the same stdout and exit code as GNU's, BusyBox's and jq. */
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { ensureJq } from '../../../scripts/check/shells.ts';
import { testSize } from '../../../src/base/testing/test-size.ts';
import type { Dialect } from '../../../src/engine/shell/host.ts';
import { differences } from '../differential.ts';
import { randomJqCommand, randomPipeline } from './random-commands.ts';

const TEXT_FILES = `
printf '%s\\n' 'NAME    READY  STATUS   RESTARTS  AGE' 'web-1   1/1    Running  0         5m' \\
  'web-2   0/1    Pending  12        40s' 'db-0    1/1    Running  3         2h' 'cache   0/1    Error    3         15m' > pods
printf '%s\\n' b abc Abba b a cab > words
printf '%s\\n' 1 2 3 4 5 6 7 8 9 10 > ten
printf '%s\\n' root:x:0:0:/root app:x:1000:1000:/home/app nginx:x:101:101:/var/www > users
`;

const pod = (name: string, phase: string, restarts: number, images: readonly string[]) => ({
  metadata: { name, namespace: 'shop', labels: { tier: 'front', app: name, 'app.kubernetes.io/name': name } },
  spec: { containers: images.map((image) => ({ image })) },
  status: { phase, restarts },
});
const PODS = [
  pod('web', 'Running', 0, ['nginx:1.27', 'envoy']),
  pod('db', 'Pending', 3, ['postgres']),
  pod('api', 'Running', 1, ['nginx:1.27']),
];
const JSON_FILE = `echo '${JSON.stringify({ items: PODS })}' > list.json\n`;

const collected = (name: string) =>
  readFileSync(new URL(`${name}.txt`, import.meta.url), 'utf8')
    .trim()
    .split('\n');
const random = (generate: (seed: number) => string) =>
  Array.from({ length: testSize('TOOL_SEEDS', 80, 600) }, (_, seed) => generate(seed + 1));

function expectSame(dialect: Dialect, scripts: readonly string[], files = TEXT_FILES): void {
  expect(
    differences(
      dialect,
      scripts.map((script) => files + script),
    ),
  ).toEqual([]);
}

describe.each([
  ['GNU', 'bash'],
  ['BusyBox', 'ash'],
] as const)('as %s', (_, dialect) => {
  test('text tools', () => expectSame(dialect, collected('text')));
  test('file tools', () => expectSame(dialect, collected('files')));
  test('random pipelines', () => expectSame(dialect, random(randomPipeline)));
});

test("GNU's own features and messages", () => expectSame('bash', collected('gnu')));
test("BusyBox's own features and messages", () => expectSame('ash', collected('busybox')));

describe('jq', () => {
  beforeAll(ensureJq);
  test('collected filters', () => expectSame('bash', collected('jq'), TEXT_FILES + JSON_FILE));
  test('random filters', () => expectSame('bash', random(randomJqCommand), ''));
});
