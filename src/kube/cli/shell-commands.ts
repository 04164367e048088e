/** Programs besides kubectl that the simulated shell knows: text filters, and what belongs to the shell itself. */
export const SHELL_COMMANDS: readonly string[] = [
  'alias',
  'awk',
  'base64',
  'cat',
  'cut',
  'echo',
  'export',
  'false',
  'grep',
  'head',
  'sed',
  'sleep',
  'sort',
  'ssh',
  'tail',
  'tr',
  'true',
  'unalias',
  'uniq',
  'unset',
  'watch',
  'wc',
  'xargs',
];

/** Whether a line begins with something other than the words of a kubectl command: a program, `NAME=value`, or an expansion. */
export function isShellLine(line: string): boolean {
  const [first = ''] = line.trim().split(/\s+/, 1);
  return SHELL_COMMANDS.includes(first) || /^[A-Za-z_]\w*=/.test(first) || first.startsWith('$');
}
