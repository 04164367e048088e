/** `npm run manual` */
import { join } from 'node:path';
import { parseCommandLine } from '../../../src/host/node/command-line.ts';
import { ROOT } from '../../generate/docs-markdown.ts';
import { buildManual } from './build-manual.ts';

parseCommandLine({
  name: 'npm run manual --',
  description: 'Build the manual into dist/manual. Set SITE_URL for canonical links and link previews.',
  flags: [],
});
await buildManual({ dist: join(ROOT, 'dist'), siteUrl: process.env['SITE_URL'] || undefined });
