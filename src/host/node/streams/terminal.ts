/** A terminal in line mode: it echoes what is typed, and runs one line at a time. */
import { StringDecoder } from 'node:string_decoder';
import { needsMoreInput } from '../../../engine/shell/syntax/parser.ts';
import type { ExecConnection } from './exec-connection.ts';

export interface LineShell {
  readonly prompt: () => string;
  /** Calls `done` later, when the shell is ready again. Returns a function that interrupts the line. */
  readonly run: (line: string, done: () => void) => () => void;
}

const [CTRL_C, CTRL_D, CTRL_U, DELETE] = ['\u0003', '\u0004', '\u0015', '\u007F'];
/** Arrow and function keys. */
// oxlint-disable-next-line no-control-regex
const ESCAPE_SEQUENCE = /\u001B(?:\[[\d;]*|O)[@-~]/g;

export function runTerminal(client: ExecConnection, shell: LineShell): void {
  const decoder = new StringDecoder();
  /** Keys that were typed while a line was running. */
  let typeahead: string[] = [];
  let line: string[] = [];
  /** The earlier lines of a loop, a quote or a here-document. */
  let unfinished = '';
  /** Set while a line is running. */
  let interrupt: (() => void) | undefined;
  const echo = (text: string) => client.write('stdout', text);

  function enter(text: string): void {
    const source = unfinished + text;
    line = [];
    unfinished = needsMoreInput(`${source}\n`, 'bash') ? `${source}\n` : '';
    echo(unfinished === '' ? '\n' : '\n> ');
    if (unfinished === '') interrupt = shell.run(source, ready);
  }

  function ready(): void {
    interrupt = undefined;
    echo(shell.prompt());
    drain();
  }

  function press(key: string): void {
    if (key === '\r' || key === '\n') enter(line.join(''));
    else if (key === CTRL_D && line.length === 0) {
      unfinished = '';
      enter('exit');
    } else if (key === CTRL_U) echo('\b \b'.repeat(line.splice(0).length));
    else if (key === DELETE || key === '\b') echo('\b \b'.repeat(line.splice(-1).length));
    else if (key >= ' ') {
      line.push(key);
      echo(key);
    }
  }

  function drain(): void {
    let taken = 0;
    for (const key of typeahead) {
      if (interrupt !== undefined) break;
      press(key);
      taken += 1;
    }
    typeahead = typeahead.slice(taken);
  }

  function type(text: string): void {
    const interruptedAt = text.lastIndexOf(CTRL_C);
    if (interruptedAt >= 0) {
      interrupt?.();
      [typeahead, line, unfinished] = [[], [], ''];
      echo('^C\n');
      ready();
    }
    const keys = text.slice(interruptedAt + 1).replaceAll(ESCAPE_SEQUENCE, '');
    typeahead = typeahead.concat(Array.from(keys.replaceAll('\r\n', '\r')));
    drain();
  }

  ready();
  client.read(
    (bytes) => type(decoder.write(bytes)),
    () => type(CTRL_D),
  );
}
