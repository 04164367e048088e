/** `vi`, `vim` and `nano`. They open the page's editor, and run until it is closed. */
import { HOME, type OpenFile } from '../../../../protocol/terminal.ts';
import { FileError } from '../../../os/files/file-system.ts';
import { absolute } from '../../../os/files/paths.ts';
import { readOnlyView } from '../../../os/machine-disk.ts';
import { fail, writeLocalFiles } from '../script.ts';
import type { Answer, Script, Shell, Step } from '../types.ts';

export const EDITORS: ReadonlySet<string> = new Set(['vi', 'vim', 'nano']);

/** The text is undefined if the file does not exist. */
export type FileRead = { readonly text: string | undefined } | { readonly error: string };

/** The files of a machine or a container. Paths are absolute. */
export interface FileAccess extends Pick<OpenFile, 'appliesOnClose'> {
  readonly host: string;
  readonly cwd: string;
  read(path: string): Step<FileRead> | FileRead;
  /** Returns the error, or nothing after a success. */
  write(path: string, text: string): Step<string>;
}

export function diskAccess({ machine, disk, cwd }: Shell): FileAccess {
  return {
    host: machine,
    cwd,
    read(path) {
      try {
        return { text: readOnlyView(disk).read(path) };
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        const isNew = error.code === 'ENOENT' && !readOnlyView(disk).stat(path)?.isPartial;
        return isNew ? { text: undefined } : { error: `${path}: ${error.message}` };
      }
    },
    write: (path, text) => writeLocalFiles([{ path, text }]),
  };
}

function* read(access: FileAccess, path: string): Step<FileRead> {
  const result = access.read(path);
  return 'next' in result ? yield* result : result;
}

function* save(access: FileAccess, file: OpenFile, name: string, text: string): Step<OpenFile> {
  const path = absolute(name.replace(/^~(?=\/)/, HOME), access.cwd);
  const other = path === file.path ? undefined : yield* read(access, path);
  const isTaken = other !== undefined && 'text' in other && other.text !== undefined;
  const error = isTaken ? `${path}: File exists` : yield* access.write(path, text);
  // `:w other.yaml` writes a copy, but nano goes on with the new name.
  const isCurrent = error === '' && (path === file.path || file.path === '' || file.keys === 'nano');
  return { ...file, ...(isCurrent && { path, text, isNew: false }), saves: file.saves + 1, error };
}

function refusalOf(
  name: string,
  args: readonly string[],
  { hasEditor, isForeground }: Shell,
): string | undefined {
  if (!hasEditor)
    return `${name}: there is no editor outside the page's terminal. Write the file with a here-document or sed -i.`;
  if (!isForeground) return `${name} in a pipeline or in the background is not simulated`;
  const option = args.find((word) => /^[-+]/.test(word));
  if (option !== undefined) return `${name} ${option} is not simulated`;
  return args.length > 1 ? 'editing several files at once is not simulated' : undefined;
}

export function* editFile(name: string, words: readonly string[], shell: Shell, access: FileAccess): Script {
  const position = words.find((word) => /^\+\d+$/.test(word));
  const args = words.filter((word) => word !== position);
  const refusal = refusalOf(name, args, shell);
  if (refusal !== undefined) return yield* fail(`kube-orrery: ${refusal}`);
  const path = args[0] ? absolute(args[0], access.cwd) : '';
  const found = path === '' ? { text: undefined } : yield* read(access, path);
  if ('error' in found) return yield* fail(`${name}: ${found.error}`);
  let file: OpenFile = {
    keys: name === 'nano' ? 'nano' : 'vim',
    host: access.host,
    path,
    text: found.text ?? '',
    isNew: found.text === undefined,
    ...(access.appliesOnClose && { appliesOnClose: true }),
    line: Math.max(1, Math.min(Number(position ?? 1), 2 ** 30)),
    openedAtUs: shell.startedAtUs,
    saves: 0,
    error: '',
  };
  for (;;) {
    const { request } = (yield { do: 'edit', file }) as Extract<Answer, { kind: 'edited' }>;
    if (request.save !== undefined) file = yield* save(access, file, request.save.path, request.save.text);
    if (request.closes && (request.save === undefined || file.error === '')) return 0;
  }
}
