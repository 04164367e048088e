/** The files that a build may copy: a directory, less what `.dockerignore` excludes. Models moby/patternmatcher. */
import { fromPathGlob } from '../../../../../base/pattern/dialects.ts';
import { tryPattern } from '../../../../../base/pattern/pattern.ts';
import type { FileSystem } from '../../../../os/files/file-system.ts';
import { orUndefined } from '../../../../os/files/open.ts';
import { absolute, prefixOf } from '../../../../os/files/paths.ts';
import { unobserved } from '../../../../os/files/read-observer.ts';
import { directory, file, symlink } from '../../../../os/files/tree.ts';
import type { Inode } from '../../../../wires/files.ts';
import { linesOf } from '../dockerfile/lines.ts';

export interface BuildContext {
  /** By path from the context's directory, which is `/`. */
  readonly files: ReadonlyMap<string, Inode>;
  readonly ignored: ReadonlySet<string>;
}

export const hasWildcard = (path: string): boolean => /[*?[]/.test(path);

/** Tests an absolute path. `**` stands for any number of directories. */
export function matcherOf(glob: string): (path: string) => boolean {
  if (!hasWildcard(glob)) return (path) => path === glob;
  const parts = glob.split(/(\*\*\/?)/).map((part) => {
    if (part === '**/') return '(?:.*/)?';
    return part === '**' ? '.*' : fromPathGlob(part).slice(1, -1).replaceAll('[\\^', '[^');
  });
  const pattern = tryPattern(`^${parts.join('')}$`);
  return (path) => pattern?.test(path) === true;
}

/** A path, and each directory above it. */
const lineageOf = (path: string): readonly string[] =>
  path
    .split('/')
    .slice(1)
    .map((_, i, names) => `/${names.slice(0, i + 1).join('/')}`);

/** The last rule that matches decides. */
function ignoreRulesOf(text: string): (path: string) => boolean {
  const rules = linesOf(text)
    .filter((line) => !line.startsWith('#') && line.trim() !== '')
    .map((line) => ({
      isException: line.trim().startsWith('!'),
      matches: matcherOf(absolute(line.trim().replace(/^!\s*/, ''), '/')),
    }));
  return (path) => {
    const lineage = lineageOf(path);
    return rules.findLast(({ matches }) => lineage.some(matches))?.isException === false;
  };
}

function inodeAt(disk: FileSystem, path: string): Inode | undefined {
  const info = disk.lstat(path);
  if (info?.type === 'symlink') return symlink(disk.readLink(path));
  if (info?.type === 'directory')
    return { ...directory(info.mode), ...(info.isPartial && { isPartial: true }) };
  if (info?.type !== 'file') return undefined;
  // A file counts as read only when it is copied.
  const text = unobserved(() => orUndefined(() => disk.read(path)));
  return text === undefined
    ? { ...file('', info.mode), holeInBytes: info.sizeInBytes, isPartial: true }
    : file(text, info.mode);
}

export function contextOf(disk: FileSystem, root: string, dockerfile: string): BuildContext {
  const read = (path: string) => orUndefined(() => disk.read(path));
  const isIgnored = ignoreRulesOf(
    read(`${dockerfile}.dockerignore`) ?? read(`${prefixOf(root)}.dockerignore`) ?? '',
  );
  const files = new Map<string, Inode>([['/', directory()]]);
  const ignored = new Set<string>();
  const visit = (parent: string): void => {
    for (const name of orUndefined(() => disk.list(absolute(`.${parent}`, root))) ?? []) {
      const path = prefixOf(parent) + name;
      const inode = inodeAt(disk, absolute(`.${path}`, root));
      if (inode === undefined) continue;
      const before = files.size;
      if (inode.type === 'directory') visit(path);
      // An exception keeps the directories above it.
      if (isIgnored(path) && files.size === before) ignored.add(path);
      else files.set(path, inode);
    }
  };
  visit('/');
  return { files, ignored };
}

/** Each project file, with the directories that its tool writes. */
const BUILD_OUTPUTS: readonly (readonly [project: RegExp, output: RegExp])[] = [
  [/^(?:pom\.xml|Cargo\.toml|build\.sbt)$/, /^target$/],
  [/^build\.gradle(?:\.kts)?$/, /^build$/],
  [/^package\.json$/, /^(?:dist|build|out|\.next|\.output|node_modules)$/],
  [/^(?:go\.mod|Makefile)$/, /^[\w-]+$/],
  [/\.(?:csproj|sln)$/, /^(?:bin|out|publish)$/],
];

/** Whether a missing file would come from a tool that cannot run here, such as Maven. */
export function isBuildOutput({ files, ignored }: BuildContext, path: string): boolean {
  const lineage = lineageOf(path);
  const first = lineage.find((one) => !files.has(one));
  if (first === undefined || lineage.some((one) => ignored.has(one))) return false;
  // Nobody writes these by hand, and a README may copy one beside the Dockerfile.
  if (first === path && /\.[jw]ar$/.test(path)) return true;
  const prefix = first.slice(0, first.lastIndexOf('/') + 1);
  const siblings = [...files.keys()]
    .filter((one) => one.startsWith(prefix))
    .map((one) => one.slice(prefix.length));
  return BUILD_OUTPUTS.some(
    ([project, output]) =>
      output.test(first.slice(prefix.length)) &&
      siblings.some((name) => !name.includes('/') && project.test(name)),
  );
}
