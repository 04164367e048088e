/** Tests a command's exit code and output, and picks the part of the output that explains a failure. */
import { BUG_NOTICE } from '../../base/bug.ts';
import { matchesWildcard } from '../../base/wildcard.ts';
import type { CommandCondition } from '../../protocol/lab.ts';
import { GRADER_SESSION, SHELL_EXITED } from '../../protocol/terminal.ts';
import type { Text } from '../../protocol/text.ts';
import type { CommandResult, HiddenBranch } from './hidden-branch.ts';
import { matches } from './patterns.ts';
import { quoted, quotedPattern, SHOWN_LENGTH_MAX, type Verdict, verdict } from './verdict.ts';

const COMMAND_TIMEOUT_IN_US = 30_000_000;
const HTML_PAGE = /(?:<!doctype html>\s*)?<html.{0,500}?<(title|h1)>([^<]*)<\/\1>.*?<\/html>/gis;
const NOISE = /^\s*$|^command terminated with exit code|^Defaulted container /;
const ERROR = /^error\b|^\w+: (\(\d+\)|cannot|can't)|no matches for kind/i;
const SUCCESS: Text = { code: 'success' };

const contains = (output: string, text: string): boolean => matchesWildcard(output, `*${text}*`);

/** A web page is reduced to its title, which has the status of an error page. */
const linesOf = ({ output }: CommandResult): readonly string[] =>
  output
    .replaceAll(HTML_PAGE, '$2')
    .split('\n')
    .filter((line) => line !== SHELL_EXITED && !NOISE.test(line));

const lineWith = (lines: readonly string[], texts: readonly string[]): string | undefined =>
  lines.find((line) => texts.some((text) => contains(line, text)));

/** Quotes the line that says most: the one that was looked for, or else the last. */
function commandVerdict(passed: boolean, result: CommandResult, wanted: readonly string[]): Verdict {
  const { exitCode, timeoutInUs, output } = result;
  if (output.includes(BUG_NOTICE)) return verdict(false, 'bug');
  if (exitCode === null) return verdict(passed, 'timeout', { seconds: timeoutInUs / 1_000_000 });
  const lines = linesOf(result);
  const line = lineWith(lines, wanted) ?? lines.at(-1);
  return line === undefined
    ? verdict(passed, 'exit', { code: exitCode })
    : verdict(passed, 'output', { output: quoted(line) });
}

/** The forbidden line, or all of a short output, or else the line that starts like the missing text or reports an error. */
function outputText(result: CommandResult, omits: readonly string[], missing = ''): Text {
  const lines = linesOf(result);
  const whole = lines.map(quoted).join(' ↵ ');
  const similar =
    lineWith(lines, /^[\w ]+[:=]/.exec(missing) ?? []) ?? lines.find((line) => ERROR.test(line));
  const shown = lineWith(lines, omits) ?? (whole.length <= SHOWN_LENGTH_MAX ? whole : similar);
  const params = { output: quoted(shown ?? lines.at(-1) ?? ''), lines: lines.length };
  if (result.exitCode !== 0) return { code: 'failed-with', params };
  return { code: shown === undefined && lines.length > 1 ? 'printed-last' : 'printed', params };
}

export function failedCommand(
  result: CommandResult,
  expected = SUCCESS,
  omits: readonly string[] = [],
  missing?: string,
): Verdict {
  const found = commandVerdict(false, result, omits);
  const line = result.line.replaceAll('\\\n', '').replaceAll('\n', ' ↵ ').replaceAll('`', "'");
  return {
    ...found,
    tried: { code: 'command', params: { line } },
    expected,
    actual: found.observed.code === 'output' ? outputText(result, omits, missing) : found.observed,
  };
}

function expectedOf({ exit }: CommandCondition, missing?: string, forbidden?: string): Text {
  if (forbidden !== undefined) return { code: 'omits', params: { text: quoted(forbidden) } };
  if (missing !== undefined) return { code: 'prints', params: { value: quoted(missing) } };
  return matches(0, exit) ? SUCCESS : { code: 'failure', params: { exit: quotedPattern(exit) } };
}

export function testCommand(condition: CommandCondition, branch: HiddenBranch): Verdict {
  const { files, exit, prints, omits, shows } = condition;
  const run = (line: string, on: HiddenBranch) =>
    on.run({ kind: 'kubectl', session: GRADER_SESSION, line, files }, COMMAND_TIMEOUT_IN_US);
  const result = run(condition.line, branch);
  // A check that expects its command to fail must not pass for this reason.
  if (result.output.includes(BUG_NOTICE)) return failedCommand(result);
  const missing = prints.find((text) => !contains(result.output, text));
  const forbidden = omits.find((text) => contains(result.output, text));
  if (result.exitCode !== null && matches(result.exitCode, exit) && (missing ?? forbidden) === undefined)
    return commandVerdict(true, result, prints);
  // On a fork, so that explaining a failure cannot change a grade.
  const shown = shows === undefined ? result : run(shows, branch.fork());
  return failedCommand(shown, expectedOf(condition, missing, forbidden), omits, missing);
}
