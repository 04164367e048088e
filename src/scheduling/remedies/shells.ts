/** Writes a remedy's commands as one line for a shell. Each runs only if the one before it has succeeded. */
import { shellWord } from '../../base/encoding/shell-word.ts';
import { escapeForJson } from '../../base/encoding/json-escape.ts';
import type { KubectlCommand } from '../explanation.ts';

export const SHELLS = ['posix', 'powershell'] as const;
export type Shell = (typeof SHELLS)[number];

function inPosix({ args, input, outputFile }: KubectlCommand): string {
  const before = input === undefined ? '' : `echo ${shellWord(input)} | `;
  const after = outputFile === undefined ? '' : ` > ${shellWord(outputFile)}`;
  return `${before}kubectl ${args.map(shellWord).join(' ')}${after}`;
}

/** PowerShell reads commas, dots and numbers in a bare word, and takes typographic quotes for quotes. */
const powerShellWord = (word: string): string =>
  /^-{0,2}[a-z][\w=-]*$/i.test(word) ? word : `'${word.replace(/['\u2018-\u201B]/g, '$&$&')}'`;

/** Without spaces, which versions of PowerShell quote differently, and safe in any code page. */
const compactJson = (json: string): string => escapeForJson(json, /[^!-~]/g);

const isPatchAt = (args: readonly string[], i: number): boolean => args[i - 1] === '-p';

function inPowerShell({ args, input, outputFile }: KubectlCommand): string {
  const words = args.map((word, i) =>
    powerShellWord(isPatchAt(args, i) ? compactJson(word).replace(/(\\*)"/g, '$1$1\\"') : word),
  );
  const before = input === undefined ? '' : `${powerShellWord(compactJson(input))} | `;
  const after = outputFile === undefined ? '' : ` > ${powerShellWord(outputFile)}`;
  return `${before}kubectl ${words.join(' ')}${after}`;
}

/** Before 7.3, the quotes in an argument need backslashes. This makes later versions expect them too. */
const LEGACY_ARGUMENTS = "$PSNativeCommandArgumentPassing = 'Legacy'";
/** `>` decodes a program's output with the console's code page, which would damage an exported object. */
const UTF8_OUTPUT = '[Console]::OutputEncoding = [Text.UTF8Encoding]::new()';

/** For Windows PowerShell 5.1, which has no `&&`, and for PowerShell 7. */
function powerShellLine(commands: readonly KubectlCommand[]): string {
  // No valid name or label has these, and versions of PowerShell disagree on how to pass them.
  if (commands.some(({ args }) => args.some((word, i) => !isPatchAt(args, i) && /["\\]/.test(word))))
    return '';
  const chain = commands.map(inPowerShell).reduceRight((rest, one) => `${one}; if ($?) { ${rest} }`);
  const line = commands.some(({ outputFile }) => outputFile) ? `${UTF8_OUTPUT}; ${chain}` : chain;
  return commands.some(({ args }) => args.includes('-p')) ? `& { ${LEGACY_ARGUMENTS}; ${line} }` : line;
}

/** Empty if there are no commands, or if they cannot be written safely for that shell. */
export function lineFor(shell: Shell, commands: readonly KubectlCommand[]): string {
  if (commands.length === 0) return '';
  return shell === 'posix' ? commands.map(inPosix).join(' && ') : powerShellLine(commands);
}
