import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { normalizePath, type Plugin } from 'vite';

const PACKAGE = normalizePath(join(import.meta.dirname, '../../package.json'));

/** Of package.json the page needs the release, and no list of what it was built with. */
export const releaseOnly: Plugin = {
  name: 'release-only',
  apply: 'build',
  enforce: 'pre',
  load: (id) => {
    if (normalizePath(id) !== PACKAGE) return null;
    const { version } = JSON.parse(readFileSync(id, 'utf8')) as { readonly version: string };
    return JSON.stringify({ version });
  },
};
