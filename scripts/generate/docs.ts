/** `npm run docs` rewrites the generated sections of the manual from the code. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseCommandLine } from '../../src/host/node/command-line.ts';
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
  const before = readFileSync(join(ROOT, file), 'utf8');
  const after = regenerate(file, before);
  if (after === before) continue;
  writeFileSync(join(ROOT, file), after);
  console.log(`updated ${file}`);
}
