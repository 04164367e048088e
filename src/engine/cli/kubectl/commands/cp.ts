/** Models kubectl pkg/cmd/cp: it runs `tar` in the container, and packs or unpacks the archive itself. */
import type { FileSystem } from '../../../os/files/file-system.ts';
import { absolute, isWithin, parentOf } from '../../../os/files/paths.ts';
import {
  decodeArchive,
  encodeMember,
  finishArchive,
  type Member,
} from '../../../shell/tools/archives/tar-format.ts';
import { fromByteString, toByteString } from '../../../shell/tools/support/bytes.ts';
import { ToolError } from '../../../shell/tools/support/invocation.ts';
import { type CommandLine, isOn } from '../command-line.ts';
import { readOnlyView } from '../../../os/machine-disk.ts';
import { type Outcome, runRemotely } from '../remote-command.ts';
import { missingArgument } from '../results.ts';
import { discover, fail, print, printNotice, writeLocalFiles } from '../script.ts';
import { failureOf } from '../status-text.ts';
import type { FileWrite, Script, Shell, Step } from '../types.ts';
import { streamRequest } from './attachable-pod.ts';
import { execTargetOf } from './exec.ts';

const BLOCK_IN_BYTES = 512;

interface FileSpec {
  readonly namespace: string;
  /** Empty for a local file. */
  readonly pod: string;
  readonly path: string;
}

function parseSpec(word: string): FileSpec | undefined {
  if (!word.includes(':')) return { namespace: '', pod: '', path: word };
  const [, namespace = '', pod, path = ''] = /^(?:([^/:]*)\/)?([^/:]+):([^]*)$/.exec(word) ?? [];
  return pod === undefined ? undefined : { namespace, pod, path };
}

function* execute(
  line: CommandLine,
  spec: FileSpec,
  command: readonly string[],
  stdin?: string,
): Step<Outcome> {
  const flags = spec.namespace === '' ? line.flags : new Map(line.flags).set('namespace', [spec.namespace]);
  const target = yield* execTargetOf({ ...line, flags, args: [spec.pod] });
  if ('error' in target) return { stdout: '', stderr: '', code: 1, error: target.error, hasRun: false };
  const options = { command, stdin: stdin !== undefined, tty: false };
  return yield* runRemotely(streamRequest('exec', target.pod, target.container, options), stdin ?? '');
}

const baseOf = (path: string): string => path.replace(/\/+$/, '').split('/').at(-1) ?? '';

/** As in kubectl, only an empty directory gets an entry of its own. */
function pack(files: FileSystem, path: string, name: string): string {
  const info = files.lstat(path);
  if (info === undefined) return '';
  const member = { ...info, name, owner: 'root', group: 'root' };
  if (info.type !== 'directory')
    return encodeMember({
      ...member,
      text: info.type === 'symlink' ? files.readLink(path) : files.read(path),
    });
  const below = files.list(path).map((child) => pack(files, absolute(child, path), `${name}/${child}`));
  return below.length > 0 ? below.join('') : encodeMember({ ...member, name: `${name}/`, text: '' });
}

function* copyToPod(line: CommandLine, shell: Shell, source: string, target: FileSpec): Script {
  const files = readOnlyView(shell.disk);
  const path = absolute(source, shell.cwd);
  if (files.stat(path) === undefined)
    return yield* fail(`error: ${source} doesn't exist in local filesystem`);
  const isDirectory = (yield* execute(line, target, ['test', '-d', target.path])).code === 0;
  const remote = target.path.replace(/(?<=.)\/+$/, '');
  const [directory, name] = isDirectory
    ? [remote, baseOf(source)]
    : [remote.includes('/') ? parentOf(remote) : '.', baseOf(remote)];
  const archive = fromByteString(finishArchive(pack(files, path, name), BLOCK_IN_BYTES));
  const ownership = isOn(line, 'no-preserve') ? ['--no-same-permissions', '--no-same-owner'] : [];
  const { stderr, code, error } = yield* execute(
    line,
    target,
    ['tar', ...ownership, '-xmf', '-', '-C', directory],
    archive,
  );
  yield* print(stderr, 'stderr');
  return yield* fail(error, code);
}

function unpack(archive: string): readonly Member[] | undefined {
  try {
    return [...decodeArchive(toByteString(archive))];
  } catch (error) {
    if (error instanceof ToolError) return undefined;
    throw error;
  }
}

function* copyFromPod(line: CommandLine, shell: Shell, source: FileSpec, target: string): Script {
  const { stdout, stderr, code, error } = yield* execute(line, source, ['tar', 'cf', '-', source.path]);
  // kubectl passes tar's errors to its own standard output.
  yield* print(stderr);
  if (error !== '') return yield* fail(error, code);
  const members = unpack(stdout);
  const [prefix, root] = [absolute(source.path, '/'), absolute(target, shell.cwd)];
  if (members === undefined || members.some(({ name }) => !isWithin(absolute(name, '/'), prefix)))
    return yield* fail('error: tar contents corrupted');
  const writes: FileWrite[] = [];
  for (const { name, type, text } of members) {
    const path = absolute(`./${absolute(name, '/').slice(prefix.length)}`, root);
    if (type === 'symlink') yield* printNotice(`warning: skipping symlink: "${path}" -> "${text}"`);
    else writes.push({ path, text: type === 'directory' ? null : text, makesParents: true });
  }
  const failure = yield* writeLocalFiles(writes);
  return failure === '' ? 0 : yield* fail(`error: open ${failure}`);
}

export function* cp(line: CommandLine, shell: Shell): Script {
  if (line.args.length !== 2)
    return yield* fail(missingArgument('error: source and destination are required'));
  const [source, target] = line.args.map(parseSpec);
  if (source === undefined || target === undefined)
    return yield* fail('error: filespec must match the canonical format: [[namespace/]pod:]file/path');
  if (source.pod !== '' && target.pod !== '')
    return yield* fail('error: one of src or dest must be a local file specification');
  if (source.path === '' || target.path === '') return yield* fail('error: filepath can not be empty');
  if (source.pod === '' && target.pod === '')
    return yield* fail('error: one of src or dest must be a remote file specification');
  const down = yield* discover(shell.discovered);
  if (down) return yield* fail(failureOf(down) ?? '');
  return yield* source.pod === ''
    ? copyToPod(line, shell, source.path, target)
    : copyFromPod(line, shell, source, target.path);
}
