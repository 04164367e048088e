/** `diff` and `cmp`. Both exit with 1 if the files differ, and with 2 after an error. */
import { diffArrays } from 'diff';
import type { Tool } from '../../tool.ts';
import { toByteString } from '../support/bytes.ts';
import { defineTool, type Invocation } from '../support/invocation.ts';
import { baseName, joinPath } from '../support/paths.ts';
import { formatTime } from '../support/time.ts';
import { wholeLines } from '../text/lines.ts';

type Pair<T> = readonly [T, T];

/** Lines `from` to `to` (exclusive, counting from 0) of the old file and of the new one. */
interface Change {
  readonly from: Pair<number>;
  readonly to: Pair<number>;
}

function changesOf(call: Invocation, files: Pair<readonly string[]>): readonly Change[] {
  const keyOf = (line: string) => {
    const spaced = call.has('w', 'b') ? line.replace(/\s+/g, call.has('w') ? '' : ' ').trimEnd() : line;
    return call.has('i') ? spaced.toLowerCase() : spaced;
  };
  const comparator = (a: string, b: string) => {
    call.spendBytes(8);
    return a === b;
  };
  const changes: Change[] = [];
  let [at, isOpen]: [Pair<number>, boolean] = [[0, 0], false];
  for (const { added, removed, count } of diffArrays(files[0].map(keyOf), files[1].map(keyOf), {
    comparator,
  })) {
    const to: Pair<number> = [at[0] + (added ? 0 : count), at[1] + (removed ? 0 : count)];
    if (added || removed) changes.push({ from: isOpen ? (changes.pop() as Change).from : at, to });
    [at, isOpen] = [to, added || removed];
  }
  return changes;
}

const marked = (mark: string, lines: readonly string[], from: number, to: number) =>
  lines
    .slice(from, to)
    .map((line) => mark + line + (line.endsWith('\n') ? '' : '\n\\ No newline at end of file\n'))
    .join('');

function printNormal(call: Invocation, [a, b]: Pair<readonly string[]>, changes: readonly Change[]): void {
  for (const { from, to } of changes) {
    const range = (side: 0 | 1) => (to[side] - from[side] > 1 ? `${from[side] + 1},${to[side]}` : to[side]);
    const [removed, added] = [marked('< ', a, from[0], to[0]), marked('> ', b, from[1], to[1])];
    const verb = removed === '' ? 'a' : added === '' ? 'd' : 'c';
    call.out(`${range(0)}${verb}${range(1)}\n${removed}${verb === 'c' ? '---\n' : ''}${added}`);
  }
}

function printUnified(call: Invocation, [a, b]: Pair<readonly string[]>, changes: readonly Change[]): void {
  const context = call.count('U') ?? 3;
  const hunks: Change[][] = [];
  for (const [i, change] of changes.entries()) {
    if (change.from[0] - (changes[i - 1]?.to[0] ?? Number.NEGATIVE_INFINITY) > 2 * context) hunks.push([]);
    hunks.at(-1)?.push(change);
  }
  for (const hunk of hunks) {
    const [{ from }, { to }] = [hunk[0] as Change, hunk.at(-1) as Change];
    const [lead, trail] = [Math.min(context, from[0]), Math.min(context, a.length - to[0])];
    const range = (side: 0 | 1) => {
      const [start, length] = [from[side] - lead, to[side] - from[side] + lead + trail];
      return length === 1 ? start + 1 : `${start + Number(length > 0)},${length}`;
    };
    call.out(`@@ -${range(0)} +${range(1)} @@\n`);
    let at = from[0] - lead;
    for (const change of hunk) {
      call.out(
        marked(' ', a, at, change.from[0]) +
          marked('-', a, change.from[0], change.to[0]) +
          marked('+', b, change.from[1], change.to[1]),
      );
      at = change.to[0];
    }
    call.out(marked(' ', a, at, at + trail));
  }
}

function printChanges(
  call: Invocation,
  names: Pair<string>,
  files: Pair<readonly string[]>,
  changes: readonly Change[],
): void {
  // BusyBox knows only the unified format.
  if (call.isGnu && !call.has('u', 'U')) return printNormal(call, files, changes);
  for (const [i, name] of names.entries()) {
    const seconds =
      name === '-'
        ? call.context.nowEpochSeconds
        : (call.files.stat(call.path(name))?.modifiedAtEpochSeconds ?? 0);
    const label = call.values('L')[i] ?? name + call.wording(formatTime('\t%F %T.%N %z', seconds), '');
    call.out(`${i === 0 ? '---' : '+++'} ${label}\n`);
  }
  printUnified(call, files, changes);
}

function compareFiles(call: Invocation, names: Pair<string>, isNested: boolean): boolean {
  const [a, b] = names.map((name) =>
    call.has('N') && name !== '-' && call.files.stat(call.path(name)) === undefined ? '' : call.tryRead(name),
  );
  if (a === undefined || b === undefined) return true;
  const files = [wholeLines(a), wholeLines(b)] as const;
  const changes = changesOf(call, files);
  const both = names.join(' and ');
  if (changes.length === 0) call.out(call.has('s') ? `Files ${both} are identical\n` : '');
  else if (call.has('q')) call.out(`Files ${both} differ\n`);
  else if ((a + b).includes('\0') && !call.has('a'))
    call.out(`${call.wording('Binary files', 'Files')} ${both} differ\n`);
  else {
    const options = call.context.args.filter((arg) => !call.operands.includes(arg));
    if (isNested && call.isGnu) call.out(`${['diff', ...options, ...names].join(' ')}\n`);
    printChanges(call, names, files, changes);
  }
  return changes.length > 0;
}

function compareDirectories(call: Invocation, [a, b]: Pair<string>): boolean {
  const [left, right] = [a, b].map(
    (name) =>
      (call.isDirectory(name) ? call.attempt(name, () => call.files.list(call.path(name))) : undefined) ?? [],
  ) as [string[], string[]];
  const differences = [...new Set([...left, ...right])].sort().map((name) => {
    const pair = [joinPath(a, name), joinPath(b, name)] as const;
    call.spend();
    if (!call.has('N') && !(left.includes(name) && right.includes(name))) {
      call.out(`Only in ${left.includes(name) ? a : b}: ${name}\n`);
      return true;
    }
    if (!pair.some((side) => call.isDirectory(side))) return compareFiles(call, pair, true);
    if (call.has('r')) return compareDirectories(call, pair);
    call.out(`Common subdirectories: ${pair.join(' and ')}\n`);
    return false;
  });
  return differences.includes(true);
}

export const diff: Tool = defineTool(
  {
    short: 'uU:qsrNiwbaL:',
    long: `unified=u brief=q report-identical-files=s recursive=r new-file=N ignore-case=i ignore-all-space=w
      ignore-space-change=b text=a label=L`,
    notSimulated: 'BcCdDeEFIlnpStTWxXyZ',
    failureCode: 2,
  },
  (call) => {
    const [a = '', b = ''] = call.expectOperands(2, 2);
    const within = (name: string, other: string) =>
      call.isDirectory(name) ? joinPath(name, baseName(other)) : name;
    const differs =
      call.isDirectory(a) && call.isDirectory(b)
        ? compareDirectories(call, [a, b])
        : compareFiles(call, [within(a, b), within(b, a)], false);
    return call.exitCode || Number(differs);
  },
);

export const cmp: Tool = defineTool(
  { short: 'sn:', long: 'silent=s quiet=s bytes=n', notSimulated: 'bil', failureCode: 2 },
  (call) => {
    const [first = '', second = '-'] = call.expectOperands(1, 2);
    const [a, b] = [...call.inputs([first, second])].map(({ text }) =>
      toByteString(text).slice(0, call.count('n')),
    );
    if (a === undefined || b === undefined || a === b) return call.exitCode;
    if (call.has('s')) return 1;
    let at = 0;
    while (a[at] === b[at]) at += 1;
    if (at === Math.min(a.length, b.length)) call.warn(`EOF on ${at === a.length ? first : second}`);
    else
      call.out(
        `${first} ${second} differ: ${call.wording('char', 'byte')} ${at + 1}, line ${a.slice(0, at).split('\n').length}\n`,
      );
    return 1;
  },
);
