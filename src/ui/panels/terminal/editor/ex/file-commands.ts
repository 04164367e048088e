/** The commands that write, reload and quit. The editor carries them out after the text has changed. */
import type { Call } from './command.ts';
import { Unsupported } from './errors.ts';
import type { FileEffect } from './state.ts';

type Kind = Exclude<FileEffect['kind'], 'keymap'>;

export function fileCommand({ state, input, range, isForced }: Call, kind: Kind, takesPath = false): void {
  const argument = input.token(/^[^|"]*/).trim();
  const isWhole = range.first === 1 && range.last === state.lines.length;
  if (!isWhole || state.pending) throw new Unsupported(`:${range.first},${range.last}${kind}`);
  // Not `!command`, `>> file`, `++option`, wildcards, variables or modifiers such as `%:r`.
  const isPlain = takesPath && /^(?![+>])(?:%(?![:<])|[^\s!#$%*?[{`'\\<])+$/.test(argument);
  if (argument !== '' && (!isPlain || (argument.includes('%') && state.path === '')))
    throw new Unsupported(`:${kind} ${argument}`);
  const path = argument.replaceAll('%', () => state.path);
  state.effects.push({ kind, isForced, ...(path !== '' && { path }) });
}

export function keymapCommand({ state, input, typedRange, isForced }: Call, name: string): void {
  const argument = input.token(/^[^|]*/);
  const command = `${name}${isForced ? '!' : ''} ${argument}`.trim();
  if (typedRange || state.pending || isForced || (/^(?:undo|redo)$/.test(name) && argument !== ''))
    throw new Unsupported(`:${command}`);
  state.effects.push({ kind: 'keymap', command });
}
