/** Builds the contents of the npm package: the page in dist/ and the bundled command in bin/cli/. */
import { join } from 'node:path';
import { build } from 'vite';
import { buildIfStale, buildPrepared } from '../cli/serve.ts';
import { LicenseNotices } from './license-notices.ts';

// An install from Git runs this on the user's machine, where preparing the lessons would add minutes.
if (['pack', 'publish'].includes(process.env['npm_command'] ?? '')) await buildPrepared();
else buildIfStale();
await build({
  root: join(import.meta.dirname, '../..'),
  configFile: false,
  logLevel: 'warn',
  publicDir: false,
  plugins: [new LicenseNotices().emit()],
  ssr: { noExternal: true },
  build: {
    ssr: 'scripts/cli/command.ts',
    // As deep as scripts/cli, so that serve.ts finds dist/ by the same relative path.
    outDir: 'bin/cli',
    target: 'node20',
    rolldownOptions: { output: { entryFileNames: '[name].js', chunkFileNames: '[name].js' } },
  },
});
