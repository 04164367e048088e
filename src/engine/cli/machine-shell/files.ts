/** Programs that look at files of the machine and change them. A folder is there as soon as something lies below it. Models GNU coreutils. */
import { type Flags, parseFlags } from '../../../base/getopt.ts';
import type { WrittenFiles } from '../../wires/machine.ts';
import { formatSeconds } from '../../../kube/notation/time.ts';
import { type Subroutine, fail, pathOf, print, type Program, type ProgramContext, write } from './program.ts';

/** Folders that every machine has, even if the model knows no file in them. */
const FOLDERS = ['/', '/etc', '/home', '/root', '/tmp', '/usr', '/var', '/var/lib', '/var/log', '/opt'];

type Files = ProgramContext['files'];

const below = (path: string): string => (path === '/' ? '/' : `${path}/`);
const isFolder = (files: Files, path: string): boolean =>
  FOLDERS.includes(path) || Object.keys(files).some((file) => file.startsWith(below(path)));
const baseOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

const NO_FILE = 'No such file or directory';

/** What stands directly in a folder. */
function entriesOf(files: Files, folder: string): readonly string[] {
  const start = below(folder);
  const names = [...Object.keys(files), ...FOLDERS].flatMap((path) =>
    path.startsWith(start) && path !== folder ? [path.slice(start.length).split('/')[0] as string] : [],
  );
  return [...new Set(names)].filter((name) => name !== '').sort();
}

/** `cat FILE…` */
export const cat: Program = function* catFiles(run) {
  const { operands } = parseFlags(run.args, { values: {}, switches: { number: ['n'] } });
  if (operands.length === 0) yield* print(run.stdin ?? '');
  let code = 0;
  for (const typed of operands) {
    const path = pathOf(typed, run);
    const text = run.files[path];
    if (text !== undefined) yield* print(text);
    else code = yield* fail(`cat: ${typed}: ${isFolder(run.files, path) ? 'Is a directory' : NO_FILE}`);
  }
  return code;
};

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/** `Jan  5 09:00` */
function dateText(seconds: number): string {
  const [, month = '1', day = '1', time = ''] =
    /^\d+-(\d+)-(\d+)T(\d+:\d+)/.exec(formatSeconds(seconds)) ?? [];
  return `${MONTHS[Number(month) - 1]} ${String(Number(day)).padStart(2)} ${time}`;
}

function listing(run: ProgramContext, folder: string, names: readonly string[], { values }: Flags): string {
  if (!values.has('long')) return names.join('\n');
  const lines = names.map((name) => {
    const path = folder === '' ? pathOf(name, run) : `${below(folder)}${name}`;
    const text = run.files[path];
    const size = text?.length ?? 4096;
    return `${text === undefined ? 'drwxr-xr-x 2' : '-rw------- 1'} root root ${String(size).padStart(5)} ${dateText(run.epochSeconds)} ${name}`;
  });
  return (folder === '' ? lines : [`total ${names.length * 4}`, ...lines]).join('\n');
}

/** `ls [-l] [FILE…]` */
export const ls: Program = function* listFiles(run) {
  const flags = parseFlags(run.args, {
    values: {},
    switches: { long: ['l'], all: ['a', 'A'], human: ['h'], one: ['1'], recursive: ['R'], time: ['t'] },
  });
  if (flags.unknown !== undefined)
    return yield* fail(`ls: invalid option -- '${flags.unknown.replace(/^-+/, '')}'`, 2);
  const asked = flags.operands.length === 0 ? ['.'] : flags.operands;
  let code = 0;
  for (const typed of asked) {
    const path = pathOf(typed, run);
    if (run.files[path] !== undefined) yield* print(listing(run, '', [typed], flags));
    else if (isFolder(run.files, path)) {
      if (asked.length > 1) yield* print(`${typed}:`);
      yield* print(listing(run, path, entriesOf(run.files, path), flags));
    } else code = yield* fail(`ls: cannot access '${typed}': ${NO_FILE}`, 2);
  }
  return code;
};

/** `cd FOLDER`, for the shell: prints where it is then. */
export const cd: Program = function* changeFolder(run) {
  const [typed = '~'] = run.args;
  const path = pathOf(typed, run);
  if (isFolder(run.files, path)) {
    yield* print(path);
    return 0;
  }
  return yield* fail(`bash: cd: ${typed}: ${run.files[path] === undefined ? NO_FILE : 'Not a directory'}`);
};

export const pwd: Program = function* whereAmI({ cwd }) {
  yield* print(cwd);
  return 0;
};

/** `tee [-a] FILE…` */
export const tee: Program = function* teeFiles(run) {
  const { operands, values } = parseFlags(run.args, { values: {}, switches: { append: ['a'] } });
  const text = run.stdin ?? '';
  const written: Record<string, string> = {};
  for (const typed of operands) {
    const path = pathOf(typed, run);
    if (isFolder(run.files, path)) return yield* fail(`tee: ${typed}: Is a directory`);
    written[path] = `${values.has('append') ? (run.files[path] ?? '') : ''}${text}`;
  }
  yield* write(written);
  yield* print(text);
  return 0;
};

/** Where a file comes to lie that is copied or moved: into a folder, or under another name. */
function targetOf(run: ProgramContext, source: string, typed: string): string {
  const path = pathOf(typed, run);
  return isFolder(run.files, path) ? `${below(path)}${baseOf(source)}` : path;
}

const carrying = (name: 'cp' | 'mv'): Program =>
  function* carryFiles(run) {
    const { operands } = parseFlags(run.args, {
      values: {},
      switches: { force: ['f'], recursive: ['r', 'R'], archive: ['a'], verbose: ['v'], interactive: ['i'] },
    });
    const target = operands.at(-1);
    if (target === undefined) return yield* fail(`${name}: missing file operand`);
    if (operands.length === 1)
      return yield* fail(`${name}: missing destination file operand after '${target}'`);
    const written: Record<string, string | null> = {};
    for (const typed of operands.slice(0, -1)) {
      const path = pathOf(typed, run);
      const text = run.files[path];
      if (text === undefined) return yield* fail(`${name}: cannot stat '${typed}': ${NO_FILE}`);
      if (name === 'mv') written[path] = null;
      written[targetOf(run, path, target)] = text;
    }
    yield* write(written);
    return 0;
  };

export const cp = carrying('cp');
export const mv = carrying('mv');

/** `rm [-f] FILE…` */
export const rm: Program = function* removeFiles(run) {
  const { operands, values } = parseFlags(run.args, {
    values: {},
    switches: { force: ['f'], recursive: ['r', 'R'], verbose: ['v'] },
  });
  const written: Record<string, null> = {};
  for (const typed of operands) {
    const problem = removal(run, typed, values, written);
    if (problem !== '') return yield* fail(`rm: cannot remove '${typed}': ${problem}`);
  }
  yield* write(written as WrittenFiles);
  return 0;
};

/** Notes what goes with a file or a folder; a text is why it stays. */
function removal(
  run: ProgramContext,
  typed: string,
  values: Flags['values'],
  into: Record<string, null>,
): string {
  const path = pathOf(typed, run);
  const doomed = Object.keys(run.files).filter((file) => file.startsWith(below(path)));
  if (run.files[path] !== undefined) into[path] = null;
  else if (doomed.length > 0 && !values.has('recursive')) return 'Is a directory';
  else if (doomed.length > 0) for (const file of doomed) into[file] = null;
  else if (!values.has('force')) return NO_FILE;
  return '';
}

export const succeed = function* nothingToDo(): Subroutine<number> {
  yield* print('');
  return 0;
};
