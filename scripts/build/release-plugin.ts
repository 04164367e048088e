/** Gives the page its release: the package version, with a fingerprint of the sources as semver build metadata. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { normalizePath, type Plugin } from 'vite';

const ROOT = join(import.meta.dirname, '../..');
const MODULE_ID = '\0release';

/** The code that decides how a run goes. */
const ENGINE_FILE =
  /^src\/(base|kube|protocol|scheduling\/(config|framework)|engine|host\/(worker|experiment|preview|survey))\/.*\.(ts|json)$/;
/** The code that reads, checks and scores a lab. Labs share their action format with lessons, and one rule with the diagnosis. */
const GRADING_FILE =
  /^src\/((host\/(grader|fault-test)|labs|lessons\/format)\/.*|lessons\/course-app(-template)?|diagnosis\/rules\/network\/policy-verdict)\.ts$/;
/** A built-in lab's plan and the files that it uses. */
const LAB_FILE = /^src\/labs\/content\//;
/** Tests, prose, hidden files, compiler settings, and the files that are generated at install time. */
const IGNORED_FILE =
  /\.test\.ts$|\/testing\/|\.md$|\/\.|\/(tsconfig|descriptions|column-texts|quickjs)\.json$/;

export const isFingerprinted = (path: string): boolean =>
  [ENGINE_FILE, GRADING_FILE, LAB_FILE].some((pattern) => pattern.test(path)) && !IGNORED_FILE.test(path);

/** Eight hex digits that identify the engine and the grading, whatever the line endings and the path separator. */
export function releaseFingerprint(root = ROOT): string {
  const paths = readdirSync(join(root, 'src'), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => normalizePath(relative(root, join(parentPath, name))))
    .filter(isFingerprinted)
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
      return `export const RELEASE = ${JSON.stringify(`${version}+${releaseFingerprint(root)}`)};`;
    },
    // Without this, the dev server would keep the fingerprint that it started with.
    hotUpdate({ file }) {
      if (!isFingerprinted(normalizePath(relative(root, file)))) return;
      const { moduleGraph } = this.environment;
      const module = moduleGraph.getModuleById(MODULE_ID);
      if (module !== undefined) moduleGraph.invalidateModule(module);
    },
  };
}
