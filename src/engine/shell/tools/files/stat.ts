/** Tools that report on files and paths. */
import { lookupTable } from '../../../../base/lookup.ts';
import { formatText } from '../../../../base/printf.ts';
import { FileError, type FileInfo } from '../../../os/files/file-system.ts';
import { orUndefined } from '../../../os/files/open.ts';
import { parentOf } from '../../../os/files/paths.ts';
import type { Tool } from '../../tool.ts';
import { Accounts } from '../support/accounts.ts';
import { humanSize, unescapeText } from '../support/bytes.ts';
import { checkLength, defineTool, type Invocation, notSimulated } from '../support/invocation.ts';
import { baseName, directoryName, joinPath } from '../support/paths.ts';
import { formatTime } from '../support/time.ts';
import { LINKS_MAX, walk } from '../support/walk.ts';
import { modeText } from './modes.ts';

const BLOCK_IN_BYTES = 4096;
const TYPE_NAMES = {
  file: 'regular file',
  directory: 'directory',
  symlink: 'symbolic link',
  device: 'character special file',
};

export const diskUsageInBytes = ({ type, sizeInBytes }: FileInfo): number =>
  type === 'symlink' ? 0 : Math.ceil(sizeInBytes / BLOCK_IN_BYTES) * BLOCK_IN_BYTES;

/** A directory is linked from its parent, from itself and from each subdirectory. */
export function linkCount(call: Invocation, name: string, { type }: FileInfo): number {
  if (type !== 'directory') return 1;
  const path = call.path(name);
  const children = orUndefined(() => call.files.list(path)) ?? [];
  call.spend(children.length);
  return 2 + children.filter((child) => call.files.lstat(joinPath(path, child))?.type === 'directory').length;
}

/** The values of `stat`'s format letters. */
export function statFields(
  call: Invocation,
  name: string,
  info: FileInfo,
): Readonly<Record<string, string | number>> {
  const quote = (text: string) =>
    call.has('c', 'printf') || (!call.isGnu && info.type === 'symlink') ? `'${text}'` : text;
  const target = info.type === 'symlink' ? ` -> ${quote(call.files.readLink(call.path(name)))}` : '';
  return lookupTable<string | number>({
    n: name,
    N: call.isGnu || target !== '' ? quote(name) + target : name,
    s: info.sizeInBytes,
    b: diskUsageInBytes(info) / 512,
    B: 512,
    o: BLOCK_IN_BYTES,
    a: info.mode.toString(8),
    A: modeText(info),
    F: info.type === 'file' && info.sizeInBytes === 0 ? 'regular empty file' : TYPE_NAMES[info.type],
    h: linkCount(call, name, info),
    u: info.uid,
    g: info.gid,
    U: new Accounts(call, 'passwd').nameOf(info.uid) ?? 'UNKNOWN',
    G: new Accounts(call, 'group').nameOf(info.gid) ?? 'UNKNOWN',
    y: formatTime('%F %T.%N %z', info.modifiedAtEpochSeconds),
    Y: info.modifiedAtEpochSeconds,
    '%': '%',
  });
}

export function printFields(
  call: Invocation,
  format: string,
  fields: Readonly<Record<string, string | number>>,
): void {
  for (const [whole, flags = '', width, letter] of format.matchAll(/%([-0]*)(\d*)([^])|%|[^%]+/g)) {
    const value = letter === undefined ? whole : fields[letter];
    if (value === undefined) throw notSimulated(`the format %${letter}`);
    const conversion = { flags, width: Number(width ?? 0), precision: undefined, letter: 's' };
    checkLength(conversion.width);
    call.out(
      flags === '0' ? String(value).padStart(conversion.width, '0') : formatText(conversion, String(value)),
    );
  }
}

/** The real default, without the lines about inodes and the other timestamps, which the model lacks. */
const STAT_FORMAT = `  File: %N
  Size: %-10s\tBlocks: %-10b IO Block: %-6o %F
Access: (%04a/%10A)  Uid: (%5u/%8U)   Gid: (%5g/%8G)
Modify: %y`;

export const stat: Tool = defineTool(
  { short: 'c:L', long: 'format=c dereference=L printf:', notSimulated: 'ft', gnuOnly: '-' },
  (call) => {
    const format = call.has('printf')
      ? unescapeText(call.value('printf') ?? '')
      : `${call.value('c') ?? STAT_FORMAT}\n`;
    for (const name of call.expectOperands(1)) {
      const info = call.attempt(
        `cannot statx '${name}'`,
        () => call.stat(name, call.has('L')),
        `can't stat '${name}'`,
      );
      if (info !== undefined) printFields(call, format, statFields(call, name, info));
    }
  },
);

export const du: Tool = defineTool(
  {
    short: 'sahckmbd:L',
    long: 'summarize=s all=a human-readable=h total=c bytes=b max-depth=d apparent-size',
    notSimulated: '0BDHlPStxX',
    gnuOnly: '-',
  },
  (call) => {
    const depthMax = call.has('s') ? 0 : (call.count('d') ?? Number.POSITIVE_INFINITY);
    const unit = call.lastOf('hkmb') ?? 'k';
    const print = (size: number, name: string) => {
      const divisor = unit === 'b' ? 1 : unit === 'm' ? 2 ** 20 : 1024;
      call.out(`${unit === 'h' ? humanSize(size, call.isGnu) : Math.ceil(size / divisor)}\t${name}\n`);
    };
    /** The grand total, then the total of each file that is being visited. */
    const totals = [0];
    for (const root of call.operands.length === 0 ? ['.'] : call.operands)
      walk(call, root, {
        follows: call.has('L') ? 'all' : undefined,
        enter: ({ info }) =>
          void totals.push(call.has('b', 'apparent-size') ? info.sizeInBytes : diskUsageInBytes(info)),
        leave: ({ name, info, depth }) => {
          const size = totals.pop() ?? 0;
          totals.push((totals.pop() ?? 0) + size);
          if (depth <= depthMax && (depth === 0 || info.type === 'directory' || call.has('a')))
            print(size, name);
        },
      });
    if (call.has('c')) print(totals[0] ?? 0, 'total');
  },
);

/** Resolves every symbolic link. By default only the last component may be missing; see `-e` and `-m`. */
export function canonicalPath(call: Invocation, typed: string, mustExist: 'e' | 'f' | 'm' = 'f'): string {
  const namesOf = (path: string) =>
    path
      .split('/')
      .filter((name) => name !== '' && name !== '.')
      .reverse();
  if (typed === '') throw new FileError('ENOENT');
  const pending = namesOf(typed.startsWith('/') ? typed : `${call.context.cwd}/${typed}`);
  let [resolved, links] = ['/', 0];
  for (let name = pending.pop(); name !== undefined; name = pending.pop()) {
    call.spend();
    const path = name === '..' ? parentOf(resolved) : joinPath(resolved, name);
    if (mustExist === 'e' || (mustExist === 'f' && pending.length > 0)) call.stat(path, false);
    if (call.files.lstat(path)?.type !== 'symlink') resolved = path;
    else {
      if ((links += 1) > LINKS_MAX) throw new FileError('ELOOP');
      const target = call.files.readLink(path);
      pending.push(...namesOf(target));
      if (target.startsWith('/')) resolved = '/';
    }
  }
  return resolved;
}

export const realpath: Tool = defineTool({ short: 'ems', notSimulated: 'LPqz', gnuOnly: 'ems-' }, (call) => {
  for (const name of call.expectOperands(1))
    call.attempt(name, () =>
      call.out(
        `${call.has('s') ? call.path(name) : canonicalPath(call, name, call.lastOf('em') as 'e' | 'm' | undefined)}\n`,
      ),
    );
});

export const readlink: Tool = defineTool(
  { short: 'femn', long: 'canonicalize=f', notSimulated: 'qsvz', gnuOnly: 'em-' },
  (call) => {
    const mode = call.lastOf('fem') as 'f' | 'e' | 'm' | undefined;
    for (const name of call.expectOperands(1)) {
      const target = orUndefined(() =>
        mode === undefined ? call.files.readLink(call.path(name)) : canonicalPath(call, name, mode),
      );
      if (target === undefined) call.exitCode = 1;
      else call.out(call.has('n') ? target : `${target}\n`);
    }
  },
);

export const basename: Tool = defineTool(
  { short: '+as:', long: 'multiple=a suffix=s', notSimulated: 'z' },
  (call) => {
    const isMultiple = call.has('a', 's');
    const operands = call.expectOperands(1, isMultiple ? undefined : 2);
    const suffix = (isMultiple ? call.value('s') : operands[1]) ?? '';
    const names = operands.slice(0, isMultiple ? undefined : 1).map(baseName);
    call.outLines(
      names.map((name) =>
        name !== suffix && name.endsWith(suffix) ? name.slice(0, name.length - suffix.length) : name,
      ),
    );
  },
);

export const dirname: Tool = defineTool({ short: '', notSimulated: 'z' }, (call) =>
  call.outLines(call.expectOperands(1).map(directoryName)),
);
