/** Applies redirections (POSIX XCU 2.7). */
import { FileError } from '../../os/files/file-system.ts';
import { expandText, expandWords } from '../expansion/words.ts';
import type { Redirect } from '../syntax/ast.ts';
import { CommandError, countBytes, isBash } from './errors.ts';
import { readFile, resolvePath } from './paths.ts';
import { setDescriptor } from './processes.ts';
import type { Descriptor, Process } from './state.ts';
import { readerOf } from './streams.ts';
import { hasOption } from './variables.ts';

const STANDARD_STREAMS = ['/dev/stdin', '/dev/stdout', '/dev/stderr'];

/** The descriptor for a path that is not a real file. */
export function specialFile(process: Process, path: string): Descriptor | undefined {
  if (path === '/dev/null') return { kind: 'null' };
  if (/^\/dev\/(?:zero|u?random)$/.test(path)) return { kind: 'device', isRandom: path !== '/dev/zero' };
  if (path === '/dev/tty' || path === '/proc/1/fd/1' || path === '/proc/1/fd/2') {
    const stream = path.endsWith('2') ? 'stderr' : 'stdout';
    return path === '/dev/tty' ? { kind: 'host', stream } : { kind: 'host', stream, isForPid1: true };
  }
  const fd = /^\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(path)?.[1] ?? STANDARD_STREAMS.indexOf(path);
  return process.descriptors.get(Number(fd));
}

function openFile(process: Process, operator: Redirect['operator'], name: string): Descriptor {
  const { machine } = process;
  const { files } = machine.host;
  if (name === '') throw new FileError('ENOENT');
  const path = resolvePath(process, name);
  const special = specialFile(process, path);
  if (special) return special;
  if (operator === '<') {
    const text = readFile(process, name);
    countBytes(machine, text.length);
    return readerOf(machine, text);
  }
  if (operator === '>' && hasOption(process, 'noclobber') && files.stat(path)?.type === 'file')
    throw new FileError('EEXIST');
  if (operator.endsWith('>>')) files.append(path, '');
  else files.write(path, '');
  return { kind: 'file', path };
}

/** A failed redirection fails the command. */
export class RedirectionError extends CommandError {}

function openError(process: Process, operator: string, name: string, { code, message }: FileError): Error {
  const { dialect } = process.scope;
  if (dialect === 'bash') {
    const result = code === 'ENOENT' ? ({ kind: 'missing-file', path: name } as const) : undefined;
    return new RedirectionError(`${name}: ${message}`, 1, result);
  }
  const isRead = operator === '<';
  const verb = `${dialect === 'ash' ? "can't" : 'cannot'} ${isRead ? 'open' : 'create'}`;
  const missing = {
    ash: isRead ? 'no such file' : 'nonexistent directory',
    dash: isRead ? 'No such file' : 'Directory nonexistent',
  }[dialect];
  return new RedirectionError(
    `${verb} ${name}: ${code === 'ENOENT' ? missing : message}`,
    dialect === 'ash' ? 1 : 2,
  );
}

function targetOf(process: Process, { operator, target }: Redirect): string {
  if (operator === '<<' || !isBash(process)) return expandText(process, target);
  const fields = expandWords(process, [target]);
  if (fields.length !== 1) throw new RedirectionError('ambiguous redirect');
  return fields[0] as string;
}

function descriptorFor(process: Process, { operator }: Redirect, target: string): Descriptor | undefined {
  if (operator === '<<') return readerOf(process.machine, target);
  if (operator.endsWith('&') && target === '-') return undefined;
  if (operator.endsWith('&') && /^\d+$/.test(target)) {
    const descriptor = process.descriptors.get(Number(target));
    if (descriptor === undefined) throw new RedirectionError(`${target}: Bad file descriptor`);
    return descriptor;
  }
  if (operator === '<>' || (isBash(process) && /^\/dev\/(?:tcp|udp)\//.test(target))) {
    const gap = `${operator === '<>' ? 'the redirection <>' : target} is not simulated`;
    process.machine.notices.add(gap);
    throw new RedirectionError(gap, 1, { kind: 'not-simulated' });
  }
  try {
    return openFile(process, operator, target);
  } catch (error) {
    throw error instanceof FileError ? openError(process, operator, target, error) : error;
  }
}

/** Redirects until the frames that are pushed after this call are done. */
export function redirect(process: Process, redirects: readonly Redirect[]): void {
  if (redirects.length === 0) return;
  const saved: (readonly [number, Descriptor | undefined])[] = [];
  process.frames.push({ kind: 'restore-descriptors', saved });
  for (const one of redirects) {
    const target = targetOf(process, one);
    const descriptor = descriptorFor(process, one, target);
    const isBoth = one.operator.startsWith('&') || (one.operator === '>&' && !/^(?:\d+|-)$/.test(target));
    for (const fd of isBoth ? [1, 2] : [one.fd]) {
      saved.push([fd, process.descriptors.get(fd)]);
      setDescriptor(process, fd, descriptor);
    }
  }
}
