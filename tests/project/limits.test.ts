/** Keeps the limits documented, and keeps out two kinds of code that users' input can break. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readMarkdown, ROOT } from '../../scripts/generate/docs-markdown.ts';
import { formatCount, LIMITS } from '../../src/base/limits.ts';

const sources = readdirSync(join(ROOT, 'src'), { recursive: true, encoding: 'utf8' })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => /\.tsx?$/.test(path) && !/\.test\.|\/testing\//.test(path))
  .map((path) => ({ path, text: readFileSync(join(ROOT, 'src', path), 'utf8') }));

test('docs/reference/limits.md has each limit with its value', () => {
  const rows = readMarkdown('docs/reference/limits.md').matchAll(/^\|[^|]+\| `(\w+)` \| ([\d,]+) \|/gm);
  expect(Object.fromEntries([...rows].map(([, name, value]) => [name, value]))).toEqual(
    Object.fromEntries(Object.entries(LIMITS).map(([name, value]) => [name, formatCount(value)])),
  );
});

/** Files that call `RegExp`, with the number of calls. None passes it a pattern from a user. */
const REGEXP_CALLS = {
  'app/startup/browser-support.ts': 1,
  'base/encoding/user-text.ts': 4,
  'base/pattern/syntax.ts': 1,
  'diagnosis/rules/network/dns.ts': 1,
  'engine/addons/logs/elasticsearch/documents/analysis.ts': 1,
  'engine/addons/logs/elasticsearch/rest/routes.ts': 1,
  'engine/node/runtime/servers/nginx-blocks.ts': 1,
  'host/node/command-line.ts': 1,
  'engine/node/runtime/servers/nginx-arguments.ts': 1,
  'kube/notation/schema-formats.ts': 1,
  'kube/notation/time-zone.ts': 1,
  'kube/schema/validation/primitives.ts': 1,
  'kube/schema/validation/probe.ts': 1,
  'kube/schema/validation/security.ts': 1,
  'protocol/generated-names.ts': 1,
  // Only the name of a variable is inserted, and only short lines are searched.
  'ui/addons/extensions/editor/completion.ts': 2,
  'ui/lesson-state/old-views/convert.ts': 1,
  'ui/panels/terminal/editor/ex/normal.ts': 1,
  // The exception: the Vim keymap's `n` needs one. It is the user's own pattern, without repeated groups.
  'ui/panels/terminal/editor/vim-state.ts': 1,
  'ui/search/ranking.ts': 1,
  'ui/search/tokens.ts': 2,
  'ui/storage/link/base32.ts': 1,
  'ui/storage/link/moment-in-trace.ts': 1,
  'ui/storage/privacy/base64-runs.ts': 2,
  'ui/storage/privacy/credentials.ts': 1,
  'ui/storage/privacy/find-values.ts': 2,
  // A credential is escaped, so it is text and no pattern.
  'ui/storage/privacy/value-pattern.ts': 2,
  'ui/widgets/objects/short-name.ts': 1,
};

test("users' patterns go to base/pattern or base/go/regexp.ts, never to RegExp", () => {
  const allowed = new Map(Object.entries(REGEXP_CALLS));
  const offenders = sources.filter(
    ({ path, text }) => (text.match(/\bRegExp\(/g) ?? []).length > (allowed.get(path) ?? 0),
  );
  expect(offenders.map(({ path }) => path)).toEqual([]);
});

test('tables that the engine indexes with any string inherit nothing (see base/lookup.ts)', () => {
  const table = /const (\w+): Readonly<\s*(?:Partial<)?Record<string,(?:[^=;]|=>|; )*= \{(?!\})/g;
  const offenders = sources
    .filter(({ path }) => !/^(ui|app|lessons)\//.test(path))
    .flatMap(({ path, text }) =>
      [...text.matchAll(table)]
        .filter(([, name]) => new RegExp(`\\b${name}\\[[^']| in ${name}\\b`).test(text))
        .map(([, name]) => `${path}: ${name}`),
    );
  expect(offenders).toEqual([]);
});
