/** `cp`, `mv` and `ln`. */
import { LIMITS } from '../../../../base/limits.ts';
import type { FileInfo } from '../../../os/files/file-system.ts';
import { orUndefined } from '../../../os/files/open.ts';
import { isWithin } from '../../../os/files/paths.ts';
import type { Tool } from '../../tool.ts';
import { defineTool, type Invocation, notSimulated, ToolError } from '../support/invocation.ts';
import { baseName, joinPath } from '../support/paths.ts';
import { type Entry, walk } from '../support/walk.ts';
import { confirmer } from './create.ts';
import { UMASK } from './modes.ts';
import { canonicalPath } from './stat.ts';

/** Each source with its destination, which lies in the last operand if that is a directory. */
function pairsOf(call: Invocation, operands = call.operands): readonly (readonly [string, string])[] {
  const target = call.value('t') ?? operands.at(-1);
  const sources = call.has('t') ? operands : operands.slice(0, -1);
  if (target === undefined) throw new ToolError('missing file operand');
  if (sources.length === 0) throw new ToolError(`missing destination file operand after '${target}'`);
  const keepsLink =
    call.context.name === 'ln' && call.has('n') && call.files.lstat(call.path(target))?.type === 'symlink';
  if (call.isDirectory(target) && !call.has('T') && !keepsLink)
    return sources.map((source) => [source, joinPath(target, baseName(source))]);
  if (
    sources.length > 1 ||
    call.has('t') ||
    (target.endsWith('/') && !call.isDirectory(sources[0] as string))
  )
    throw new ToolError(
      call.wording(`target '${target}': Not a directory`, `'${target}' is not a directory`),
    );
  return [[sources[0] as string, target]];
}

/** Gives a file the owner, mode and time of another. Only root can give files away, and others' attempts are skipped. */
export function preserve(call: Invocation, path: string, info: Partial<FileInfo>): void {
  const { uid, gid, mode, modifiedAtEpochSeconds } = info;
  if (mode !== undefined) call.files.chmod(path, mode);
  if (modifiedAtEpochSeconds !== undefined) call.files.touch(path, modifiedAtEpochSeconds);
  if (uid !== undefined && gid !== undefined) orUndefined(() => call.files.chown(path, uid, gid));
}

function copyFile(call: Invocation, { name, info }: Entry, to: string): boolean {
  const { files } = call;
  // A file past the size limit has no stored content.
  const isHollow =
    info.sizeInBytes > LIMITS.fileSizeInBytes &&
    files.can('read', call.path(name)) &&
    orUndefined(() => files.read(call.path(name))) === undefined;
  const text = isHollow
    ? ''
    : call.attempt(
        `cannot open '${name}' for reading`,
        () => call.read(call.path(name)),
        `can't open '${name}'`,
      );
  const write = () => {
    const path = call.path(to);
    if (call.has('f') && files.lstat(path) !== undefined && !files.can('write', path)) files.remove(path);
    const isNew = files.stat(path) === undefined;
    call.write(to, text ?? '');
    if (isHollow) files.allocate(path, info.sizeInBytes);
    if (isNew) files.chmod(path, info.mode & 0o777 & ~UMASK);
  };
  return (
    text !== undefined && call.succeeds(`cannot create regular file '${to}'`, write, `can't create '${to}'`)
  );
}

function copyEntry(call: Invocation, entry: Entry, to: string): boolean {
  const { files } = call;
  const { name, info } = entry;
  const path = call.path(to);
  if (info.type === 'directory')
    return (
      call.isDirectory(to) ||
      call.succeeds(`cannot create directory '${to}'`, () => files.makeDirectory(path))
    );
  if (info.type !== 'symlink') return copyFile(call, entry, to);
  const link = () => {
    if (files.lstat(path) !== undefined) files.remove(path);
    files.symlink(files.readLink(call.path(name)), path);
  };
  return call.succeeds(`cannot create symbolic link '${to}'`, link, `can't create symlink '${to}'`);
}

/** Why a source cannot be copied at all. */
function copyProblem(call: Invocation, source: string, target: string, info: FileInfo): string | undefined {
  const [from, to] = [source, target].map(
    (name) => orUndefined(() => canonicalPath(call, name)) ?? call.path(name),
  ) as [string, string];
  if (info.type === 'directory' && !call.has('r', 'R', 'a'))
    return `${call.wording('-r not specified; ', '')}omitting directory '${source}'`;
  if (from === to && info.type !== 'symlink') return `'${source}' and '${target}' are the same file`;
  if (info.type === 'directory' && isWithin(to, from))
    return `cannot copy a directory, '${source}', into itself, '${target}'`;
  return undefined;
}

function copyTree(
  call: Invocation,
  source: string,
  target: string,
  confirm: (question: string) => boolean,
): void {
  const follows = call.has('L') || !call.has('r', 'R', 'a', 'P', 'd');
  const info = call.attempt(`cannot stat '${source}'`, () => call.stat(source, follows));
  if (info === undefined) return;
  const problem = copyProblem(call, source, target, info);
  if (problem !== undefined) return call.warn(problem);
  /** The copies that are being filled, and whether each is new. Undefined for a file that is skipped. */
  const open: ({ readonly path: string; readonly isNew: boolean } | undefined)[] = [];
  const isKept = ({ info: own }: Entry, to: string, old: FileInfo) =>
    call.has('n') ||
    (call.has('u') && old.modifiedAtEpochSeconds >= own.modifiedAtEpochSeconds) ||
    !confirm(`overwrite '${to}'`);
  walk(call, source, {
    follows: follows ? 'all' : undefined,
    enter: (entry) => {
      const to = entry.depth === 0 ? target : joinPath(target, entry.name.slice(joinPath(source, '').length));
      const old = call.files.lstat(call.path(to));
      const isSkipped = old !== undefined && entry.info.type !== 'directory' && isKept(entry, to, old);
      const isCopied = !isSkipped && copyEntry(call, entry, to);
      if (isCopied && call.has('v')) call.out(`'${entry.name}' -> '${to}'\n`);
      open.push(isCopied ? { path: call.path(to), isNew: old === undefined } : undefined);
      return isCopied;
    },
    leave: ({ info: own }) => {
      const copy = open.pop();
      if (copy === undefined || own.type === 'symlink') return;
      if (call.has('p', 'a'))
        call.attempt(`preserving permissions for '${copy.path}'`, () => preserve(call, copy.path, own));
      else if (copy.isNew && own.type === 'directory')
        call.files.chmod(copy.path, (own.mode & 0o1777 & ~UMASK) | (call.stat(copy.path).mode & 0o2000));
    },
  });
}

const TARGET_OPTIONS = 'force=f verbose=v target-directory=t no-target-directory=T';

export const cp: Tool = defineTool(
  {
    short: 'rRapfinuvLPdTt:',
    long: `${TARGET_OPTIONS} recursive=r archive=a no-clobber=n dereference=L update=u`,
    notSimulated: 'blsHxSZ',
  },
  (call) => {
    const confirm = confirmer(call);
    for (const [source, target] of pairsOf(call)) copyTree(call, source, target, confirm);
  },
);

export const mv: Tool = defineTool(
  { short: 'finvTt:', long: `${TARGET_OPTIONS} no-clobber=n`, notSimulated: 'buSZ' },
  (call) => {
    const confirm = confirmer(call);
    for (const [source, target] of pairsOf(call)) {
      if (
        !call.succeeds(`cannot stat '${source}'`, () => call.stat(source, false), `can't rename '${source}'`)
      )
        continue;
      const [from, to] = [call.path(source), call.path(target)];
      if (call.files.lstat(to) !== undefined && (call.has('n') || !confirm(`overwrite '${target}'`)))
        continue;
      if (from === to && call.isGnu) call.warn(`'${source}' and '${target}' are the same file`);
      else if (
        call.succeeds(
          `cannot move '${source}' to '${target}'`,
          () => call.files.rename(from, to),
          `can't rename '${source}'`,
        ) &&
        call.has('v')
      )
        call.out(`${call.wording('renamed ', '')}'${source}' -> '${target}'\n`);
    }
  },
);

export const ln: Tool = defineTool(
  {
    short: 'sfnvTt:',
    long: `${TARGET_OPTIONS} symbolic=s no-dereference=n`,
    notSimulated: 'bdirFLPS',
    gnuOnly: 't-',
  },
  (call) => {
    const { files, operands } = call;
    const pairs = pairsOf(call, operands.length === 1 && !call.has('t') ? [...operands, '.'] : operands);
    if (!call.has('s')) throw notSimulated('a hard link (ln without -s)');
    for (const [target, name] of pairs) {
      const link = () => {
        const old = files.lstat(call.path(name));
        if (call.has('f') && old !== undefined && old.type !== 'directory') files.remove(call.path(name));
        files.symlink(target, call.path(name));
      };
      if (call.succeeds(`failed to create symbolic link '${name}'`, link, name) && call.has('v'))
        call.out(`'${name}' -> '${target}'\n`);
    }
  },
);
