/** Reads from and writes to file descriptors. */
import { FileError, OMITTED_FILE } from '../../os/files/file-system.ts';
import type { Output } from '../host.ts';
import { checkLength, CommandError, countBytes } from './errors.ts';
import { randomBytes } from './random.ts';
import { Suspension } from './replay.ts';
import type { Descriptor, Machine, Pipe, Process, Task } from './state.ts';

/** Ends the process as SIGPIPE does. */
export class BrokenPipe extends Error {}

/** Linux's default. */
const PIPE_CAPACITY = 65_536;
const DEVICE_BLOCK_SIZE = 4096;
const EMPTY_PIPE: Pipe = { text: '', isUnbounded: false };

export function createPipe(machine: Machine, text = '', isUnbounded = false): number {
  machine.nextId += 1;
  machine.pipes.set(machine.nextId, { text, isUnbounded });
  return machine.nextId;
}

export const pipeOf = (machine: Machine, id: number): Pipe => machine.pipes.get(id) ?? EMPTY_PIPE;

/** Input that is already complete, such as a file or a here-document. */
export const readerOf = (machine: Machine, text: string): Descriptor => ({
  kind: 'reader',
  pipe: createPipe(machine, text),
});

/** Includes the descriptors that a redirection has put aside. */
export function hasDescriptor(task: Task, isWanted: (descriptor: Descriptor) => boolean): boolean {
  for (const descriptor of task.descriptors.values()) if (isWanted(descriptor)) return true;
  return task.frames.some(
    (frame) =>
      frame.kind === 'restore-descriptors' && frame.saved.some(([, saved]) => saved && isWanted(saved)),
  );
}

export function isOpen(machine: Machine, pipe: number, end: 'reader' | 'writer'): boolean {
  const isEnd = (descriptor: Descriptor) => descriptor.kind === end && descriptor.pipe === pipe;
  return machine.processes.some((process) => hasDescriptor(process, isEnd));
}

export function isFull(machine: Machine, id: number): boolean {
  const { text, isUnbounded } = pipeOf(machine, id);
  return !isUnbounded && text.length > PIPE_CAPACITY && isOpen(machine, id, 'reader');
}

function writeToPipe(process: Process, id: number, text: string): void {
  const { machine } = process;
  const pipe = pipeOf(machine, id);
  if (!pipe.isUnbounded && !isOpen(machine, id, 'reader')) throw new BrokenPipe();
  checkLength(pipe.text.length + text.length);
  machine.pipes.set(id, { ...pipe, text: pipe.text + text });
  if (isFull(machine, id)) process.fullPipe = id;
}

export function writeTo(process: Process, descriptor: Descriptor | undefined, text: string): void {
  if (text === '') return;
  const { machine } = process;
  countBytes(machine, text.length);
  if (descriptor?.kind === 'host') {
    const stream = descriptor.stream === 'stderr' ? 'stderr' : 'stdout';
    if (descriptor.isForPid1) machine.output.push({ stream, text, isForPid1: true });
    else
      machine.output.push(process.command === 0 ? { stream, text } : { stream, text, by: process.command });
  } else if (descriptor?.kind === 'writer') writeToPipe(process, descriptor.pipe, text);
  else if (descriptor?.kind === 'file') appendToFile(machine, descriptor.path, text);
  else if (descriptor === undefined || descriptor.kind === 'reader')
    throw new CommandError('write error: Bad file descriptor');
}

function appendToFile(machine: Machine, path: string, text: string): void {
  try {
    machine.host.files.append(path, text);
  } catch (error) {
    throw error instanceof FileError ? new CommandError(`write error: ${error.message}`) : error;
  }
}

export function print(process: Process, text: string): void {
  writeTo(process, process.descriptors.get(1), text);
}

const GAP = /not simulated|^kube-orrery: |^\(Kube Orrery: /m;

/** Turns the lines that report a gap into notices, which a redirection cannot hide. Returns the other lines. */
function withoutGaps({ notices }: Machine, text: string): string {
  if (!GAP.test(text)) return text;
  return text.replace(/.+\n?/g, (line) => {
    // The file system has already added a notice for an omitted file.
    if (!GAP.test(line) || line.includes(OMITTED_FILE)) return line;
    notices.add(line.trimEnd().replace(/^kube-orrery: |^\(Kube Orrery: (.*)\)$/, '$1'));
    return '';
  });
}

/** A failure to write to stderr has nowhere to be reported. */
export function printError(process: Process, text: string): void {
  const descriptor = process.descriptors.get(2);
  try {
    writeTo(process, descriptor, descriptor?.kind === 'host' ? text : withoutGaps(process.machine, text));
  } catch (error) {
    if (!(error instanceof CommandError || error instanceof BrokenPipe)) throw error;
  }
}

export function printAll(process: Process, output: readonly Output[]): void {
  for (const { stream, text } of output) (stream === 'stdout' ? print : printError)(process, text);
}

/** Prints a message of the shell itself, with its name and, where the real one has it, the line. */
export function complain(process: Process, message: string): void {
  const { dialect, name, isInteractive } = process.scope;
  const hasLine = !isInteractive && (dialect === 'bash' || !/(^|\/)a?sh$/.test(name));
  const place = dialect === 'dash' ? `${process.line}: ` : hasLine ? `line ${process.line}: ` : '';
  printError(process, `${name}: ${place}${message}\n`);
}

export function isTerminal(process: Process, fd: number): boolean {
  return process.machine.host.isTerminal && process.descriptors.get(fd)?.kind === 'host';
}

export interface Input {
  readonly text: string;
  /** Nothing more will arrive. */
  readonly isComplete: boolean;
}

/** What can be read now, without consuming it. */
export function peekInput(process: Process, fd = 0): Input {
  const { machine } = process;
  const descriptor = process.descriptors.get(fd);
  if (descriptor?.kind === 'device') {
    countBytes(machine, 8 * DEVICE_BLOCK_SIZE);
    const text = descriptor.isRandom
      ? randomBytes(machine, DEVICE_BLOCK_SIZE)
      : '\0'.repeat(DEVICE_BLOCK_SIZE);
    return { text, isComplete: false };
  }
  if (descriptor?.kind !== 'reader') return { text: '', isComplete: true };
  return {
    text: pipeOf(machine, descriptor.pipe).text,
    isComplete: !isOpen(machine, descriptor.pipe, 'writer'),
  };
}

export function consumeInput(process: Process, length: number, fd = 0): void {
  const descriptor = process.descriptors.get(fd);
  if (descriptor?.kind !== 'reader') return;
  const { machine } = process;
  countBytes(machine, length);
  machine.pipes.set(descriptor.pipe, {
    text: pipeOf(machine, descriptor.pipe).text.slice(length),
    isUnbounded: false,
  });
}

/** What to throw in order to wait for more than `length` characters. */
export function moreInput(process: Process, length: number, fd = 0, untilUs?: number): Suspension {
  const { machine } = process;
  const descriptor = process.descriptors.get(fd);
  if (descriptor?.kind !== 'reader')
    return new Suspension({ kind: 'sleep', untilUs: Number.POSITIVE_INFINITY, status: 0 });
  const { pipe } = descriptor;
  if (length >= PIPE_CAPACITY) machine.pipes.set(pipe, { ...pipeOf(machine, pipe), isUnbounded: true });
  return new Suspension({ kind: 'input', pipe, length, untilUs });
}

/** Waits for the end of standard input, and consumes all of it. */
export function readAll(process: Process): string {
  if (process.scope.isInteractive && isTerminal(process, 0))
    process.machine.notices.add(
      'reading from the keyboard is not simulated; use a pipe, a file or a here-document',
    );
  const { text, isComplete } = peekInput(process);
  if (!isComplete) throw moreInput(process, Number.POSITIVE_INFINITY);
  consumeInput(process, text.length);
  return text;
}
