/** Tools that create and remove files. */
import { FileError } from '../../../os/files/file-system.ts';
import type { Tool } from '../../tool.ts';
import { defineTool, type Invocation, ToolError } from '../support/invocation.ts';
import { baseName, directoryName, joinPath } from '../support/paths.ts';
import { parseDate } from '../support/time.ts';
import { walk } from '../support/walk.ts';
import { parseMode } from './modes.ts';

/** Creates a directory and its missing parents. False if that fails, which has then been reported. */
export function ensureDirectory(call: Invocation, name: string, onCreated?: (name: string) => void): boolean {
  const names = name.split('/');
  return names.every((last, i) => {
    const parent = names.slice(0, i + 1).join('/');
    call.spendBytes(parent.length);
    const shown = parent + call.wording('', i + 1 < names.length ? '/' : '');
    if ((last === '' && name !== '') || call.isDirectory(parent)) return true;
    const create = () => {
      if (i + 1 < names.length && call.files.lstat(call.path(parent)) !== undefined)
        throw new FileError('ENOTDIR');
      call.files.makeDirectory(call.path(parent));
      onCreated?.(shown);
    };
    return call.succeeds(`cannot create directory '${shown}'`, create);
  });
}

export const mkdir: Tool = defineTool(
  { short: 'pvm:', long: 'parents=p verbose=v mode=m', notSimulated: 'Z' },
  (call) => {
    const typedMode = call.value('m');
    const modeOf = typedMode === undefined ? undefined : parseMode(call, typedMode);
    for (const name of call.expectOperands(1)) {
      const onCreated = (created: string) => {
        if (call.has('v'))
          call.out(
            call.wording(`mkdir: created directory '${created}'\n`, `created directory: '${created}'\n`),
          );
        if (modeOf !== undefined && call.path(created) === call.path(name))
          call.files.chmod(call.path(name), modeOf(0o777, true));
      };
      if (call.has('p')) ensureDirectory(call, name, onCreated);
      else if (
        call.succeeds(`cannot create directory '${name}'`, () => call.files.makeDirectory(call.path(name)))
      )
        onCreated(name);
    }
  },
);

export const rmdir: Tool = defineTool({ short: 'p', long: 'parents=p', notSimulated: 'v' }, (call) => {
  const remove = (name: string) => {
    if (baseName(name) === '.') throw new FileError('EINVAL');
    if (call.stat(name, false).type !== 'directory') throw new FileError('ENOTDIR');
    call.files.remove(call.path(name));
  };
  for (let name of call.expectOperands(1))
    while (call.succeeds(`failed to remove '${name}'`, () => remove(name), `'${name}'`) && call.has('p')) {
      name = directoryName(name);
      if (name === '.' || name === '/') break;
    }
});

/** Asks on stderr, as `-i` does, and takes the answers from standard input. */
export function confirmer(call: Invocation): (question: string) => boolean {
  let answers: string[] | undefined;
  return (question) => {
    if (call.lastOf('ifn') !== 'i') return true;
    answers ??= call.lines(call.read('-')).reverse();
    call.context.err(`${call.context.name}: ${question}? `);
    const answer = answers.pop();
    if (answer === undefined) throw new ToolError('answering at the keyboard is not simulated; omit -i');
    return /^y/i.test(answer);
  };
}

function removeTree(call: Invocation, root: string, confirm: (question: string) => boolean): void {
  /** A directory that keeps a file stays without another message. */
  const kept = new Set<string>();
  const isRecursive = call.has('r', 'R');
  walk(call, root, {
    errorPrefix: "cannot remove '%s'",
    enter: () => isRecursive,
    leave: ({ name, info }) => {
      const isDirectory = info.type === 'directory';
      const remove = () => {
        if (isDirectory && !isRecursive && !call.has('d')) throw new FileError('EISDIR');
        call.files.remove(call.path(name));
      };
      const isRemoved =
        !kept.has(call.path(name)) &&
        confirm(`remove '${name}'`) &&
        call.succeeds(`cannot remove '${name}'`, remove);
      if (!isRemoved) kept.add(call.path(directoryName(name)));
      else if (call.has('v'))
        call.out(`removed ${isDirectory ? call.wording('directory ', 'directory: ') : ''}'${name}'\n`);
    },
  });
}

export const rm: Tool = defineTool(
  {
    short: 'rRfidv',
    long: 'recursive=r force=f dir=d verbose=v no-preserve-root',
    notSimulated: 'I',
    gnuOnly: 'd-',
  },
  (call) => {
    const confirm = confirmer(call);
    for (const name of call.expectOperands(call.has('f') ? 0 : 1)) {
      if (/^\.\.?$/.test(baseName(name)))
        call.warn(
          call.wording(
            `refusing to remove '.' or '..' directory: skipping '${name}'`,
            "can't remove '.' or '..'",
          ),
        );
      else if (!isPresent(call, name)) continue;
      else if (call.isGnu && call.path(name) === '/' && call.has('r', 'R') && !call.has('no-preserve-root'))
        call.warn(
          "it is dangerous to operate recursively on '/'\nrm: use --no-preserve-root to override this failsafe",
        );
      else if (!call.isGnu && !call.has('r', 'R') && call.files.lstat(call.path(name))?.type === 'directory')
        call.warn(`'${name}' is a directory`);
      else removeTree(call, name, confirm);
    }
  },
);

/** Reports why a file cannot be reached. `-f` forgives only a file that does not exist. */
function isPresent(call: Invocation, name: string): boolean {
  try {
    call.stat(name, false);
    return true;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    if (!call.has('f') || !['ENOENT', 'ENOTDIR'].includes(error.code))
      call.warn(`${call.wording('cannot', "can't")} remove '${name}': ${error.message}`);
    return false;
  }
}

function timeToSet(call: Invocation): number | undefined {
  const reference = call.value('r');
  if (reference !== undefined) return call.stat(reference).modifiedAtEpochSeconds;
  const stamp = call
    .value('t')
    ?.replace(
      /^(\d{8})(\d\d)(\d\d)(?:\.(\d\d))?$/,
      (_, date, hour, minute, second = '00') => `${date} ${hour}:${minute}:${second}`,
    );
  const typed = stamp ?? call.value('d');
  if (typed === undefined) return undefined;
  const seconds = parseDate(typed, call.context.nowEpochSeconds, call.isGnu);
  if (seconds === undefined)
    throw new ToolError(`invalid date '${typed}' (or a format that is not simulated)`);
  return Math.floor(seconds);
}

export const touch: Tool = defineTool(
  { short: 'cmd:t:r:', long: 'no-create=c date=d reference=r', notSimulated: 'afh' },
  (call) => {
    const seconds = timeToSet(call);
    for (const name of call.expectOperands(1)) {
      const update = () => {
        const isMissing = call.files.stat(call.path(name)) === undefined;
        if (isMissing && call.has('c')) return;
        if (isMissing) call.write(name, '');
        call.files.touch(call.path(name), seconds);
      };
      call.attempt(`cannot touch '${name}'`, update, name);
    }
  },
);

const NAME_CHARACTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';

export const mktemp: Tool = defineTool(
  { short: 'dutp:', long: 'directory=d dry-run=u suffix: tmpdir::', notSimulated: 'q', gnuOnly: '-' },
  (call) => {
    const { context, files } = call;
    const [typed] = call.expectOperands(0, 1);
    const directory = call.value('p') || call.value('tmpdir') || context.env.get('TMPDIR') || '/tmp';
    const own = (typed ?? call.wording('tmp.XXXXXXXXXX', 'tmp.XXXXXX')) + (call.value('suffix') ?? '');
    const template = typed === undefined || call.has('t', 'p', 'tmpdir') ? joinPath(directory, own) : own;
    const end = template.lastIndexOf('X') + 1;
    const start = call.isGnu
      ? template
          .slice(0, end)
          .split('')
          .findLastIndex((letter) => letter !== 'X') + 1
      : end - 6;
    if (call.isGnu ? end - start < 3 : !template.endsWith('XXXXXX'))
      throw new ToolError(call.wording(`too few X's in template '${own}'`, 'Invalid argument'));
    let name: string;
    do {
      call.spend(end - start);
      const middle = template
        .slice(start, end)
        .replace(/X/g, () => NAME_CHARACTERS.charAt(context.random() * NAME_CHARACTERS.length));
      name = template.slice(0, start) + middle + template.slice(end);
    } while (files.lstat(call.path(name)) !== undefined);
    const create = () => {
      if (call.has('d')) files.makeDirectory(call.path(name));
      else call.write(name, '');
      files.chmod(call.path(name), call.has('d') ? 0o700 : 0o600);
    };
    const prefix = `failed to create ${call.has('d') ? 'directory' : 'file'} via template '${template}'`;
    if (call.has('u') || call.succeeds(prefix, create, template)) call.out(`${name}\n`);
  },
);
