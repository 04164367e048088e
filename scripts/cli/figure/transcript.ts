/** Separates the commands of a block that has prompts from their output. */
import { takeCommand } from '../../../src/ui/widgets/terminal-input/split-commands.ts';

const CONSOLE_LANGUAGE = /^(?:console|terminal|(?:ba)?sh-?session|shell-?session)$/i;
/** `$`, `%` or `❯`, Oh My Zsh's `➜ folder`, and those with a host, such as `me@host:~$` or `[root@host ~]#`. */
const PROMPTS = [
  /^(\s*)\$\s+(?=\S)/,
  /^(\s*)[%❯]\s+(?=\S)/,
  /^(\s*)➜ +\S+(?: git:\(\S+\)(?: ✗)?)?\s+(?=\S)/,
  /^(\s*)\[?[\w.-]+@[\w.-]+(?:[: ][^$#%]*)?[$#%]\s+(?=\S)/,
];
const ROOT_PROMPT = /^(\s*)#\s+(?=\S)/;
/** What the shell shows before the later lines of a command. */
const SECOND_PROMPT = /^>(?: |$)/;
const REDIRECTION = /^> [^\s-]\S*\s*$/;
const KNOWN_COMMAND = /^(?:kubectl|helm|orrery) /;

export interface Transcript {
  /** The lines of the commands, without prompts. */
  readonly input: readonly string[];
  /** Skipped lines that look like commands, whose prompt the author may have forgotten. */
  readonly doubtful: readonly string[];
}

/** A block has one kind of prompt. `#` starts a comment, unless the block would then have no command. */
function promptOf(code: readonly string[], isConsole: boolean): RegExp | undefined {
  for (const line of code) {
    const prompt = PROMPTS.find((one) => one.test(line));
    if (prompt !== undefined) return prompt;
  }
  const isRoot =
    isConsole &&
    code.some((line) => ROOT_PROMPT.test(line) && KNOWN_COMMAND.test(line.replace(ROOT_PROMPT, ''))) &&
    !code.some((line) => KNOWN_COMMAND.test(line));
  return isRoot ? ROOT_PROMPT : undefined;
}

/** The lines of the first command. Undefined if it is unfinished. */
function firstCommandIn(lines: readonly string[]): readonly string[] | undefined {
  const rest = [...lines];
  return takeCommand(rest) === null ? undefined : lines.slice(0, lines.length - rest.length);
}

/** The lines of the command after a prompt. One that is unfinished takes all the rest. */
function promptedCommand(first: string, later: readonly string[]): readonly string[] {
  const end = later.findIndex((line) => !SECOND_PROMPT.test(line));
  const continued = later.slice(0, end < 0 ? undefined : end).map((line) => line.replace(SECOND_PROMPT, ''));
  const isRedirected = first.trimEnd().endsWith('\\') && REDIRECTION.test(later[0] ?? '');
  const all = [first, ...later];
  return (isRedirected ? undefined : firstCommandIn([first, ...continued])) ?? firstCommandIn(all) ?? all;
}

export function readTranscript(code: readonly string[], language: string): Transcript {
  const isConsole = CONSOLE_LANGUAGE.test(language);
  const prompt = promptOf(code, isConsole);
  if (prompt === undefined) return { input: code, doubtful: [] };
  const input: string[] = [];
  const output: string[] = [];
  /** That of the first prompt. A prompt that is indented further is output, as in a chart's notes. */
  let indent: number | undefined;
  for (let at = 0; at < code.length;) {
    const line = code[at] ?? '';
    const [sign, spaces = ''] = prompt.exec(line) ?? [];
    let lines: readonly string[] = [line];
    if (sign !== undefined && spaces.length <= (indent ?? Infinity)) {
      // What a console shows before its first prompt is output, too.
      if (isConsole && indent === undefined) output.push(...input.splice(0));
      indent ??= spaces.length;
      lines = promptedCommand(line.slice(sign.length), code.slice(at + 1));
      input.push(...lines);
    } else if (indent === undefined) {
      lines = firstCommandIn(code.slice(at)) ?? lines;
      input.push(...lines);
    } else output.push(line);
    at += lines.length;
  }
  return { input, doubtful: output.filter((line) => KNOWN_COMMAND.test(line)) };
}
