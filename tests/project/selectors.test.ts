import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const SOURCES = join(import.meta.dirname, '../../src');
const COMMON_TAG_AFTER_HAS =
  /:has\(.*\)(?: .*)?[ (](?:div|span|svg|g|path|text|button|\*|\[role.*\])\)?(?:,| \{)/;

// Chromium has one invalidation set for all such rules, so one of them slows down DOM changes everywhere.
test('no rule selects a common tag or a role through the :has() of an ancestor', () => {
  const found = readdirSync(SOURCES, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.css'))
    .flatMap((path) =>
      readFileSync(join(SOURCES, path), 'utf8')
        .split('\n')
        .filter((line) => COMMON_TAG_AFTER_HAS.test(line))
        .map((line) => `${path}: ${line}`),
    );
  expect(found).toEqual([]);
});
