/** Gives the page its release: the package version, with the engine's fingerprint as semver build metadata. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { normalizePath, type Plugin } from 'vite';

const ROOT = join(import.meta.dirname, '../..');
const MODULE_ID = '\0release';

const ENGINE_FILE = /^src\/(base|kube|protocol|engine|host\/worker)\/.*\.(ts|json)$/;
/** Tests, compiler settings, and the two files that are generated at install time. */
const IGNORED_FILE = /\.test\.ts$|\/testing\/|\/(tsconfig|descriptions|column-texts)\.json$/;

const isEngineSource = (path: string): boolean => ENGINE_FILE.test(path) && !IGNORED_FILE.test(path);

/** Eight hex digits that identify the engine's sources, whatever the line endings and the path separator. */
export function engineFingerprint(root = ROOT): string {
  const paths = readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' })
    .map((path) => normalizePath(join('src', path)))
    .filter(isEngineSource)
    .toSorted();
  const hash = createHash('sha256');
  for (const path of paths)
    hash.update(`${path}\0${readFileSync(join(root, path), 'utf8').replaceAll('\r\n', '\n')}\0`);
  return hash.digest('hex').slice(0, 8);
}

/** Replaces src/protocol/release.ts, which also keeps the rest of package.json out of the bundle. */
export function releasePlugin(root = ROOT): Plugin {
  return {
    name: 'release',
    enforce: 'pre',
    resolveId: (source) => (source.endsWith('/protocol/release.ts') ? MODULE_ID : undefined),
    load(id) {
      if (id !== MODULE_ID) return undefined;
      const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { version: string };
      return `export const RELEASE = ${JSON.stringify(`${version}+${engineFingerprint(root)}`)};`;
    },
    // Without this, the dev server would keep the fingerprint that it started with.
    hotUpdate({ file }) {
      if (!isEngineSource(normalizePath(relative(root, file)))) return;
      const { moduleGraph } = this.environment;
      const module = moduleGraph.getModuleById(MODULE_ID);
      if (module !== undefined) moduleGraph.invalidateModule(module);
    },
  };
}
