/** Splits typed or pasted lines into commands, as a shell does. */
import { normalizeCommand } from '../../../base/encoding/user-text.ts';

/** The quote that is still open at the end of the text, and the delimiter of a here-document. */
function scan(text: string): { readonly quote: string; readonly heredoc: string } {
  let quote = '';
  let heredoc = '';
  for (let i = 0; i < text.length; i += 1) {
    const character = text.charAt(i);
    if (character === '\\' && quote !== "'") i += 1;
    else if (quote !== '') quote = character === quote ? '' : quote;
    else if (character === '"' || character === "'") quote = character;
    else if (character === '#' && /\s/.test(text.charAt(i - 1))) break;
    else if (text.startsWith('<<', i)) heredoc ||= /^<<-?\s*['"]?([\w.]+)/.exec(text.slice(i))?.[1] ?? '';
  }
  return { quote, heredoc };
}

/** Appends a line to an unfinished command. Returns null if the command is finished. */
function continued(command: string, line: string): string | null {
  const { quote } = scan(command);
  if (quote !== '') return `${command}\n${line}`;
  return /(\\|\||&&)\s*$/.test(command) ? `${command.replace(/\s*\\?\s*$/, '')} ${line.trim()}` : null;
}

/**
 * The commands in the lines, without blank lines, comments and the `$ ` that tutorials put in front. Null if
 * the last command is unfinished: it has an open quote or here-document, or ends in `\`, `|` or `&&`.
 */
export function splitCommands(lines: readonly string[]): readonly string[] | null {
  const commands: string[] = [];
  const rest = normalizeCommand(lines.join('\n')).split('\n');
  for (let line = rest.shift(); line !== undefined; line = rest.shift()) {
    let command = line.trim().replace(/^\$ +/, '');
    if (command === '' || command.startsWith('#')) continue;
    for (
      let longer = continued(command, rest[0] ?? '');
      longer !== null;
      longer = continued(command, rest[0] ?? '')
    ) {
      if (rest.shift() === undefined) return null;
      command = longer;
    }
    const { heredoc } = scan(command);
    const end = heredoc === '' ? -1 : rest.findIndex((text) => text.trim() === heredoc);
    if (heredoc !== '' && end < 0) return null;
    commands.push([command, ...rest.splice(0, end + 1)].join('\n'));
  }
  return commands;
}
