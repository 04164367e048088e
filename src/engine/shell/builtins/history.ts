/** bash's history list. The page expands `!`, so that a saved line means the same in every release. */
import { NO_HISTORY, type ShellHistory } from '../../../protocol/terminal.ts';
import { CommandError } from '../interpreter/errors.ts';
import { print } from '../interpreter/streams.ts';
import { updateScope } from '../interpreter/variables.ts';
import { badNumberMessage, type Builtin, parseOptions } from './options.ts';

/** The default of HISTSIZE. */
const LINES_MAX = 500;
/** The list is a part of the terminal's view state, and here-documents can be long. */
const CHARACTERS_MAX = 32_000;

export function appendToHistory({ first, lines }: ShellHistory, line: string): ShellHistory {
  const kept = [...lines, line].slice(-LINES_MAX);
  let size = kept.reduce((sum, { length }) => sum + length, 0);
  while (size > CHARACTERS_MAX && kept.length > 1) size -= (kept.shift() as string).length;
  return { first: first + lines.length + 1 - kept.length, lines: kept };
}

function withoutLine({ first, lines }: ShellHistory, position: string): ShellHistory {
  const index = Number(position) + (position.startsWith('-') ? lines.length : -first);
  if (lines[index] === undefined)
    throw new CommandError(`history: ${position}: history position out of range`);
  return { first, lines: lines.toSpliced(index, 1) };
}

export const history: Builtin = (process, args, name) => {
  const { flags, operands } = parseOptions(name, args, 'cd:');
  const list = process.scope.history;
  if (list === undefined) throw new CommandError('history: not simulated in scripts and containers');
  if (flags.size > 0) {
    updateScope(process, { history: flags.has('c') ? NO_HISTORY : withoutLine(list, flags.get('d') ?? '') });
    return 0;
  }
  const [count = String(LINES_MAX)] = operands;
  if (!/^\d+$/.test(count)) throw new CommandError(badNumberMessage(process, name, count));
  if (operands.length > 1) throw new CommandError('history: too many arguments');
  const rows = list.lines.map((line, i) => `${String(list.first + i).padStart(5)}  ${line}\n`);
  print(process, rows.slice(Math.max(0, rows.length - Number(count))).join(''));
  return 0;
};
