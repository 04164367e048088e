/** awk's input and output: the files on the command line, redirections and pipes. */
import { orUndefined } from '../../../os/files/open.ts';
import { unescapeText } from '../support/bytes.ts';
import { checkLength, type Invocation, ToolError } from '../support/invocation.ts';
import { search } from '../support/patterns.ts';
import type { State } from './state.ts';
import { fromInput, toNumber } from './values.ts';

interface Reader {
  readonly text: string;
  at: number;
  /** Of the command that produced the text. */
  readonly exitCode?: number;
}

/** Performs `name=value` from the command line. False if the text is something else. */
export function assignFromArgument(state: State, text: string): boolean {
  const [, name, value = ''] = /^([A-Za-z_]\w*)=([^]*)$/.exec(text) ?? [];
  if (name !== undefined) state.set(name, fromInput(unescapeText(value, true)));
  return name !== undefined;
}

export class Streams {
  private readonly state: State;
  private readonly call: Invocation;
  private readonly readers = new Map<string, Reader>();
  private readonly openFiles = new Set<string>();
  /** What has been printed to each command. It runs when its pipe is closed. */
  private readonly pipes = new Map<string, string>();
  private stdin: Reader | undefined;
  private current: Reader | undefined;
  private nextArgument = 1;
  private hasOpenedInput = false;

  constructor(state: State) {
    this.state = state;
    this.call = state.call;
  }

  /** The next record of the main input. */
  nextRecord(): string | undefined {
    const { state } = this;
    let record = this.current && this.readRecord(this.current);
    while (record === undefined && this.openNextInput())
      record = this.current && this.readRecord(this.current);
    if (record !== undefined)
      for (const counter of ['NR', 'FNR']) state.set(counter, toNumber(state.get(counter)) + 1);
    return record;
  }

  skipFile(): void {
    this.current = undefined;
  }

  private open(name: string): Reader {
    if (name !== '-' && name !== '/dev/stdin') return { text: this.call.read(name), at: 0 };
    return (this.stdin ??= { text: this.call.read('-'), at: 0 });
  }

  private openNextInput(): boolean {
    const { state, call } = this;
    let name = '';
    while (name === '' && this.nextArgument < toNumber(state.get('ARGC'))) {
      call.spend();
      name = state.text(state.array('ARGV').get(String(this.nextArgument++)) ?? '');
      if (assignFromArgument(state, name)) name = '';
    }
    if (name === '' && this.hasOpenedInput) return false;
    this.hasOpenedInput = true;
    this.current = call.attempt(`cannot open ${name}`, () => this.open(name || '-'), name);
    if (this.current === undefined) throw new ToolError('');
    state.set('FILENAME', name || '-');
    state.set('FNR', 0);
    return true;
  }

  private readRecord(reader: Reader): string | undefined {
    const { text } = reader;
    const separator = this.state.setting('RS');
    if (separator === '') while (text[reader.at] === '\n') reader.at += 1;
    if (reader.at >= text.length) return undefined;
    const rest = text.slice(reader.at);
    let start = separator.length === 1 ? rest.indexOf(separator) : -1;
    let end = start + 1;
    if (separator.length !== 1) {
      const [gap] = search(this.call, this.state.pattern(separator || '\n(\n|$)'), rest, 1);
      if (gap !== undefined && gap.end > gap.start) ({ start, end } = gap);
    }
    reader.at += start < 0 ? rest.length : end;
    this.call.spendBytes(16);
    return start < 0 ? rest : rest.slice(0, start);
  }

  /** For `getline`: the next record of a file or a command, 0 at its end, or -1 if it cannot be opened. */
  read(operator: string, name: string): string | 0 | -1 {
    const reader =
      this.readers.get(name) ?? (operator === '|' ? this.capture(name) : orUndefined(() => this.open(name)));
    // A failed open costs an exception, which is far slower than a statement.
    this.call.spend(reader === undefined ? 16 : 0);
    if (reader === undefined) return -1;
    this.readers.set(name, reader);
    return this.readRecord(reader) ?? 0;
  }

  private capture(command: string): Reader {
    const { stdout, stderr, exitCode } = this.call.context.run(['sh', '-c', command], { stdin: '' });
    this.call.write('/dev/stderr', stderr);
    this.call.spendBytes(stdout.length);
    return { text: stdout, at: 0, exitCode };
  }

  write(operator: string, name: string, text: string): void {
    const { call } = this;
    if (operator === '|') {
      const piped = (this.pipes.get(name) ?? '') + text;
      checkLength(piped.length);
      this.pipes.set(name, piped);
      return;
    }
    const appends = operator === '>>' || this.openFiles.has(name);
    if (
      !call.succeeds(
        `cannot open "${name}" for output`,
        () => call.write(name, text, appends),
        `can't open '${name}'`,
      )
    )
      throw new ToolError('');
    this.openFiles.add(name);
  }

  close(name: string): number {
    const [piped, reader] = [this.pipes.get(name), this.readers.get(name)];
    const wasOpen = [this.pipes, this.readers, this.openFiles]
      .map((open) => open.delete(name))
      .includes(true);
    if (piped !== undefined) return this.call.run(['sh', '-c', name], { stdin: piped });
    return wasOpen ? (reader?.exitCode ?? 0) : -1;
  }

  closePipes(): void {
    for (const command of this.pipes.keys()) this.close(command);
  }
}
