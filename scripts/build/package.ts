/** Builds the contents of the npm package: the page in dist/ and the bundled command in bin/cli/. */
import { join } from 'node:path';
import { build } from 'vite';
import { buildForPackage, buildIfStale } from '../cli/serve.ts';
import { LicenseNotices } from './license-notices.ts';

// An install from Git runs this on the user's machine, where the lessons and the manual would add minutes.
if (['pack', 'publish'].includes(process.env['npm_command'] ?? '')) await buildForPackage();
else buildIfStale();
await build({
  root: join(import.meta.dirname, '../..'),
  configFile: false,
  logLevel: 'warn',
  publicDir: false,
  plugins: [new LicenseNotices().emit()],
  ssr: { noExternal: true },
  // Otherwise React, which paints figures, would choose its slower development build when the command runs.
  define: { 'process.env.NODE_ENV': JSON.stringify('production') },
  build: {
    ssr: 'scripts/cli/command.ts',
    // As deep as scripts/cli, so that serve.ts finds dist/ by the same relative path.
    outDir: 'bin/cli',
    target: 'node26',
    rolldownOptions: {
      output: { entryFileNames: '[name].js', chunkFileNames: '[name].js' },
      // The "use client" of lucide-react means nothing here.
      onLog: (level, log, report) => log.code !== 'MODULE_LEVEL_DIRECTIVE' && report(level, log),
    },
  },
});
