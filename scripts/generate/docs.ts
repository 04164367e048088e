/** `npm run docs` rewrites the generated sections of the manual from the code. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseCommandLine } from '../../src/host/node/command-line.ts';
import { writeFiles } from '../../src/host/node/write-files.ts';
import { markdownFiles, ROOT } from './docs-markdown.ts';
import { regenerate } from './docs-sections.ts';

parseCommandLine({
  name: 'npm run docs --',
  description:
    'Regenerate the marked sections of the pages under docs/: CLI flags, presets, kubectl commands and the ' +
    'links to the "Left out" lists of the engine READMEs.',
  flags: [],
});

for (const file of markdownFiles('docs')) {
  const path = join(ROOT, file);
  const expected = readFileSync(path);
  const before = expected.toString();
  const after = regenerate(file, before);
  if (after === before) continue;
  writeFiles([{ path, content: after, expected }]);
  console.log(`updated ${file}`);
}
