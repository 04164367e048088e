/** File modes and owners: their notation, and `chmod`, `chown` and `chgrp`. */
import type { FileInfo } from '../../../os/files/file-system.ts';
import type { Tool } from '../../tool.ts';
import { Accounts } from '../support/accounts.ts';
import { defineTool, type Invocation, ToolError } from '../support/invocation.ts';
import { type Entry, walk } from '../support/walk.ts';

export const UMASK = 0o022;
const TYPE_LETTERS = { file: '-', directory: 'd', symlink: 'l', device: 'c' } as const;
const CLASS_MASKS: Readonly<Record<string, number>> = { u: 0o4700, g: 0o2070, o: 0o1007, a: 0o7777 };
const PERMISSION_MASKS: Readonly<Record<string, number>> = {
  r: 0o444,
  w: 0o222,
  x: 0o111,
  s: 0o6000,
  t: 0o1000,
};

/** `drwxr-sr-x` */
export function modeText({ type, mode }: Pick<FileInfo, 'type' | 'mode'>): string {
  const triples = [2, 1, 0].map((place) => {
    const bits = mode >> (3 * place);
    const marks = (mode >> (9 + place)) & 1 ? (place === 0 ? 'Tt' : 'Ss') : '-x';
    return `${bits & 4 ? 'r' : '-'}${bits & 2 ? 'w' : '-'}${marks[bits & 1]}`;
  });
  return TYPE_LETTERS[type] + triples.join('');
}

const maskOf = (letters: string, masks: Readonly<Record<string, number>>) =>
  Array.from(letters).reduce((mask, letter) => mask | (masks[letter] ?? 0), 0);

function applyClause(clause: string, old: number, isDirectory: boolean): number {
  const classes = maskOf(clause.replace(/[-+=].*/, ''), CLASS_MASKS);
  let mode = old;
  for (const [, operator, letters = ''] of clause.matchAll(/([-+=])(\w*)/g)) {
    const copied = letters === '' ? -1 : 'ogu'.indexOf(letters);
    const wanted = letters.replace('X', isDirectory || mode & 0o111 ? 'x' : '');
    const bits =
      (copied < 0 ? maskOf(wanted, PERMISSION_MASKS) : ((mode >> (3 * copied)) & 7) * 0o111) &
      (classes || ~UMASK);
    if (operator === '=') mode &= ~(classes || 0o7777) | (isDirectory ? 0o6000 : 0);
    mode = operator === '-' ? mode & ~bits : mode | bits;
  }
  return mode;
}

/** Parses `755` or `u+x,go-w` into a function of the old mode. */
export function parseMode(call: Invocation, typed: string): (old: number, isDirectory: boolean) => number {
  // GNU keeps a directory's setuid and setgid bits unless the number has five digits.
  const kept = call.isGnu && typed.length < 5 ? 0o6000 : 0;
  if (/^0*[0-7]{1,4}$/.test(typed))
    return (old, isDirectory) => Number.parseInt(typed, 8) | (isDirectory ? old & kept : 0);
  const clauses = typed.split(',');
  if (!clauses.every((clause) => /^[ugoa]*(?:[-+=](?:[ugo]|[rwxXst]*))+$/.test(clause)))
    throw new ToolError(`invalid mode${call.wording(':', '')} '${typed}'`);
  return (old, isDirectory) => clauses.reduce((mode, clause) => applyClause(clause, mode, isDirectory), old);
}

/** Changes each operand after the first, with `-R` also what is below it. Links found below are skipped. */
function changeEach(call: Invocation, what: string, change: (path: string, entry: Entry) => void): void {
  for (const name of call.expectOperands(2).slice(1))
    walk(call, name, {
      follows: 'operand',
      enter: (entry) => {
        if (entry.info.type !== 'symlink')
          call.attempt(
            `changing ${what} of '${entry.name}'`,
            () => change(call.path(entry.name), entry),
            entry.name,
          );
        return call.has('R');
      },
    });
}

const changeModes = defineTool({ short: 'R', long: 'recursive=R', notSimulated: 'cfv' }, (call) => {
  const modeOf = parseMode(call, call.expectOperands(2)[0] as string);
  changeEach(call, 'permissions', (path, { info }) =>
    call.files.chmod(path, modeOf(info.mode, info.type === 'directory')),
  );
});

/** A mode such as `-x` looks like an option. */
export const chmod: Tool = (context) => {
  const { args } = context;
  const at = args.includes('--') ? -1 : args.findIndex((arg) => /^-[rwxXst]/.test(arg));
  return changeModes(at < 0 ? context : { ...context, args: args.toSpliced(at, 0, '--') });
};

function ownerTool(parse: (typed: string) => readonly (string | undefined)[]): Tool {
  return defineTool({ short: 'R', long: 'recursive=R', notSimulated: 'cfvhHLP' }, (call) => {
    const typed = call.expectOperands(2)[0] as string;
    const [user, group] = parse(typed);
    const [users, groups] = [new Accounts(call, 'passwd'), new Accounts(call, 'group')];
    const idOf = (accounts: Accounts, name: string | undefined, kind: string) => {
      const id = name ? accounts.idOf(name) : undefined;
      if (name && id === undefined)
        throw new ToolError(call.wording(`invalid ${kind}: '${typed}'`, `unknown ${kind} ${name}`));
      return id;
    };
    const uid = idOf(users, user, 'user');
    // `user:` also sets the user's login group.
    const gid = idOf(groups, group === '' ? users.all.find(({ id }) => id === uid)?.extra : group, 'group');
    changeEach(call, user ? 'ownership' : 'group', (path, { info }) =>
      call.files.chown(path, uid ?? info.uid, gid ?? info.gid),
    );
  });
}

export const chown: Tool = ownerTool((typed) => typed.split(':'));
export const chgrp: Tool = ownerTool((typed) => [undefined, typed]);
