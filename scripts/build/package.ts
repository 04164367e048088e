/** Makes what an installed package needs and a checkout does not: the built page and the command, in JavaScript that needs nothing but Node. */
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'vite';
import { buildIfStale } from '../cli/serve.ts';

const ROOT = join(import.meta.dirname, '../..');

buildIfStale();
await build({
  root: ROOT,
  configFile: false,
  logLevel: 'warn',
  publicDir: false,
  ssr: { noExternal: true },
  build: {
    ssr: 'scripts/cli/command.ts',
    outDir: 'bin',
    target: 'node20',
    rolldownOptions: {
      output: {
        entryFileNames: 'kube-orrery.js',
        chunkFileNames: '[name].js',
        banner: '#!/usr/bin/env node',
      },
    },
  },
});
chmodSync(join(ROOT, 'bin/kube-orrery.js'), 0o755);
