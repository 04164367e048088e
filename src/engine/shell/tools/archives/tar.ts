/** `tar`, which `kubectl cp` runs in the container. */
import type { Tool } from '../../tool.ts';
import { preserve } from '../files/copy.ts';
import { ensureDirectory } from '../files/create.ts';
import { modeText, UMASK } from '../files/modes.ts';
import { Accounts } from '../support/accounts.ts';
import { fromByteString, toByteString } from '../support/bytes.ts';
import { checkLength, defineTool, type Invocation, notSimulated, ToolError } from '../support/invocation.ts';
import { directoryName, joinPath } from '../support/paths.ts';
import { matchesWildcard } from '../support/patterns.ts';
import { formatTime } from '../support/time.ts';
import { type Entry, walk } from '../support/walk.ts';
import { compress, decompress, isCompressed } from './gzip.ts';
import { decodeArchive, encodeMember, finishArchive, type Member } from './tar-format.ts';

const GNU_RECORD_IN_BYTES = 10_240;

const withoutSlash = (name: string) => name.replace(/(?<=.)\/$/, '');

/** A name as it is reached from the directory of `-C`. */
const located = (call: Invocation, name: string) =>
  name.startsWith('/') || !call.has('C') ? name : joinPath(call.value('C') as string, name);

const isExcluded = (call: Invocation, name: string) =>
  call
    .values('exclude')
    .some((glob) =>
      [glob, `*/${glob}`, `${glob}/*`, `*/${glob}/*`].some((form) =>
        matchesWildcard(call, form, withoutSlash(name)),
      ),
    );

/** Drops a leading `/` or `../`, and says so once. */
function relativeNamer(call: Invocation): (name: string) => string {
  const reported = new Set(['']);
  return (name) => {
    const [prefix = ''] = /^(?:.*\/)?\.\.(?:\/+|$)|^\/+/.exec(name) ?? [];
    if (!reported.has(prefix))
      call.warn(
        call.wording(
          `Removing leading \`${prefix}' from member names`,
          `removing leading '${prefix}' from member names`,
        ),
        call.exitCode,
      );
    reported.add(prefix);
    return name.slice(prefix.length) || '.';
  };
}

function create(call: Invocation, file: string): void {
  if (call.operands.length === 0)
    throw new ToolError(call.wording('Cowardly refusing to create an empty archive', 'empty archive'));
  const [users, groups, relative] = [
    new Accounts(call, 'passwd'),
    new Accounts(call, 'group'),
    relativeNamer(call),
  ];
  let members = '';
  const add = ({ name: path, info }: Entry, typed: string) => {
    if (info.type === 'device') throw notSimulated(`${typed}: archiving a device`);
    const read = () =>
      info.type === 'symlink' ? call.files.readLink(call.path(path)) : call.read(call.path(path));
    const text =
      info.type === 'directory' ? '' : call.attempt(`${typed}: Cannot open`, read, `can't open '${typed}'`);
    if (text === undefined) return;
    const slash = (name: string) => (info.type === 'directory' ? joinPath(name, '') : name);
    members += encodeMember({
      ...info,
      name: slash(relative(typed)),
      text,
      owner: users.nameOf(info.uid) ?? '',
      group: groups.nameOf(info.gid) ?? '',
    });
    checkLength(members.length);
    if (call.has('v')) call.write(file === '-' ? '/dev/stderr' : '/dev/stdout', `${slash(typed)}\n`);
  };
  for (const operand of call.operands) {
    const root = located(call, operand);
    const enter = (entry: Entry) => {
      const typed = operand + entry.name.slice(root.length);
      if (isExcluded(call, typed) || (file !== '-' && call.path(entry.name) === call.path(file)))
        return false;
      add(entry, typed);
      return true;
    };
    walk(call, root, { follows: call.has('h') ? 'all' : undefined, errorPrefix: '%s: Cannot stat', enter });
  }
  const archive = finishArchive(members, call.wording(GNU_RECORD_IN_BYTES, 1));
  const output = file === '-' ? '/dev/stdout' : file;
  call.attempt(
    `${file}: Cannot open`,
    () => call.write(output, fromByteString(call.has('z') ? compress(archive) : archive)),
    `can't open '${file}'`,
  );
}

function describe(call: Invocation, member: Member): string {
  const owners = `${member.owner || member.uid}/${member.group || member.gid}`;
  const size = String(member.type === 'file' ? toByteString(member.text).length : 0);
  const time = formatTime(call.wording('%F %R', '%F %T'), member.modifiedAtEpochSeconds);
  const target = member.type === 'symlink' ? ` -> ${member.text}` : '';
  return `${modeText(member)} ${owners} ${size.padStart(call.wording(18 - owners.length, 9))} ${time} ${member.name}${target}`;
}

function restore(call: Invocation, name: string, member: Member): void {
  const isRoot = call.files.user.uid === 0;
  const keepsMode = call.has('p') || (isRoot && !call.has('no-same-permissions'));
  const attributes = {
    mode: keepsMode ? member.mode : member.mode & 0o777 & ~UMASK,
    ...(call.has('m') ? {} : { modifiedAtEpochSeconds: member.modifiedAtEpochSeconds }),
    ...(isRoot && !call.has('o') ? { uid: member.uid, gid: member.gid } : {}),
  };
  call.attempt(
    `${member.name}: Cannot change mode`,
    () => preserve(call, call.path(name), attributes),
    `can't change mode of '${member.name}'`,
  );
}

/** Like the real tools, this makes links last, so that no member is written through one. */
function extract(call: Invocation, members: Iterable<Member>): void {
  const { files } = call;
  const [relative, stripped] = [relativeNamer(call), call.count('strip-components') ?? 0];
  const finishers: (() => void)[] = [];
  for (const member of members) {
    const names = relative(withoutSlash(member.name)).split('/').slice(stripped);
    if (names.length === 0) continue;
    const name = located(call, names.join('/'));
    const put = (write: () => void) => {
      const replace = () => {
        if (files.lstat(call.path(name)) !== undefined) files.remove(call.path(name));
        write();
      };
      return call.succeeds(`${member.name}: Cannot open`, replace, `can't open '${member.name}'`);
    };
    if (!ensureDirectory(call, member.type === 'directory' ? name : directoryName(name))) continue;
    if (member.type === 'directory') finishers.push(() => restore(call, name, member));
    else if (member.type === 'symlink')
      finishers.push(() => put(() => files.symlink(member.text, call.path(name))));
    else if (put(() => call.write(name, member.text))) restore(call, name, member);
  }
  for (const finish of finishers.reverse()) finish();
}

/** The members that the operands select. With `-t` or `-v`, it lists them on the way. */
function* selected(call: Invocation, archive: string): Generator<Member> {
  const missing = new Set(call.operands);
  for (const member of decodeArchive(archive)) {
    call.spend(1 + call.operands.length);
    const matching = call.operands.filter((operand) =>
      joinPath(member.name, '').startsWith(joinPath(operand, '')),
    );
    if ((call.operands.length > 0 && matching.length === 0) || isExcluded(call, member.name)) continue;
    for (const operand of matching) missing.delete(operand);
    if (call.has('t', 'v'))
      call.write(
        call.has('O') ? '/dev/stderr' : '/dev/stdout',
        `${call.has('t') && call.has('v') ? describe(call, member) : member.name}\n`,
      );
    yield member;
  }
  for (const operand of missing) call.warn(`${operand}: ${call.wording('Not', 'not')} found in archive`);
}

function read(call: Invocation, file: string): void {
  const text = call.tryRead(file, '%s: Cannot open');
  if (text === undefined) return;
  const bytes = toByteString(text);
  const members = selected(
    call,
    call.has('z') || isCompressed(bytes) ? decompress(call, bytes, file) : bytes,
  );
  if (!call.has('t', 'O')) return extract(call, members);
  for (const member of members) if (call.has('x') && member.type === 'file') call.out(member.text);
}

const run = (failureCode: number) =>
  defineTool(
    {
      short: 'cxtf:C:vzmophO',
      long: `create=c extract=x list=t file=f directory=C verbose=v gzip=z touch=m no-same-owner=o dereference=h
        preserve-permissions=p to-stdout=O no-same-permissions strip-components: exclude:`,
      notSimulated: 'aAbdgijJkPrSTuUWXZ',
      failureCode,
    },
    (call) => {
      if (['c', 'x', 't'].filter((letter) => call.has(letter)).length !== 1)
        throw new ToolError("You must specify exactly one of the '-c', '-t' or '-x' options");
      if (call.values('C').length > 1) throw notSimulated('more than one -C');
      const directory = call.value('C') ?? '.';
      if (
        !call.succeeds(
          `${directory}: Cannot open`,
          () => call.stat(joinPath(directory, '')),
          `can't change directory to '${directory}'`,
        )
      )
        return;
      (call.has('c') ? create : read)(call, call.value('f') ?? '-');
      if (call.exitCode !== 0)
        call.warn(
          call.wording(
            'Exiting with failure status due to previous errors',
            'error exit delayed from previous errors',
          ),
        );
    },
  );

/** In the old style, `tar cfz FILE`, the first argument has no dash and the values follow it in order. */
export const tar: Tool = (context) => {
  const [first = '-', ...rest] = context.args;
  const options = first.startsWith('-')
    ? undefined
    : Array.from(first).flatMap((letter) => [`-${letter}`, ...rest.splice(0, Number('fC'.includes(letter)))]);
  return run(context.flavor === 'gnu' ? 2 : 1)(
    options === undefined ? context : { ...context, args: [...options, ...rest] },
  );
};
