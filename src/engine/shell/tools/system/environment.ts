/** `printenv`, `envsubst` and `xargs`. */
import type { Tool } from '../../tool.ts';
import { unescapeText } from '../support/bytes.ts';
import { checkLength, defineTool, type Invocation, ToolError } from '../support/invocation.ts';

export const printenv: Tool = defineTool({ short: '0', long: 'null=0', failureCode: 2 }, (call) => {
  const end = call.has('0') ? '\0' : '\n';
  if (call.operands.length === 0)
    return call.outLines(
      Array.from(call.context.env, ([name, value]) => `${name}=${value}`),
      end,
    );
  const values = call.operands.flatMap((name) => call.context.env.get(name) ?? []);
  call.outLines(values, end);
  return Number(values.length < call.operands.length);
});

const VARIABLE = /\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)\})/g;

export const envsubst: Tool = defineTool({ short: 'v', long: 'variables=v' }, (call) => {
  const [format] = call.expectOperands(Number(call.has('v')), 1);
  const listed =
    format === undefined
      ? undefined
      : Array.from(format.matchAll(VARIABLE), ([, bare, braced]) => bare ?? braced ?? '');
  if (call.has('v')) return call.outLines(listed ?? []);
  const allowed = listed && new Set(listed);
  let length = 0;
  const substitute = (whole: string, bare?: string, braced = '') => {
    const value =
      allowed?.has(bare ?? braced) === false ? whole : (call.context.env.get(bare ?? braced) ?? '');
    checkLength((length += value.length));
    return value;
  };
  call.out(call.read('-').replace(VARIABLE, substitute));
});

function rejectLoneQuote(token: string): void {
  if (token !== "'" && token !== '"') return;
  const kind = token === "'" ? 'single' : 'double';
  throw new ToolError(
    `unmatched ${kind} quote; by default quotes are special to xargs unless you use the -0 option`,
  );
}

/** Splits input into lines of words, with quotes and backslashes. A blank at its end continues a line. */
function wordsByLine(text: string, keepsBlanks: boolean): readonly (readonly string[])[] {
  const lines: string[][] = [[]];
  let word: string | undefined;
  for (const [token, single, double, escaped] of `${text}\n`.matchAll(
    /'([^'\n]*)'|"([^"\n]*)"|\\([^])|[^\s'"\\]+|[^]/g,
  )) {
    rejectLoneQuote(token);
    const isBlank = (token === ' ' || token === '\t') && !(keepsBlanks && word !== undefined);
    if (token !== '\n' && !isBlank) word = (word ?? '') + (single ?? double ?? escaped ?? token);
    else if (word !== undefined) {
      lines.at(-1)?.push(word);
      if (token === '\n') lines.push([]);
      word = undefined;
    }
  }
  return lines.filter((line) => line.length > 0);
}

/** The arguments of each run. */
function batchesOf(call: Invocation, mode: string | undefined): readonly (readonly string[])[] {
  const text = call.tryRead(call.value('a') ?? '-') ?? '';
  const delimiter = call.has('0')
    ? '\0'
    : call.has('d')
      ? unescapeText(call.value('d') as string)
      : undefined;
  const replaces = mode === 'I' || mode === 'i';
  const lines =
    delimiter === undefined ? wordsByLine(text, replaces) : call.lines(text, delimiter).map((item) => [item]);
  if (replaces) return lines;
  const units = mode === 'L' ? lines : lines.flat().map((word) => [word]);
  const size = mode === undefined ? units.length : (call.count(mode) as number);
  if (mode !== undefined && size === 0) throw new ToolError(`value 0 for -${mode} option should be >= 1`);
  if (units.length === 0) return call.has('r') ? [] : [[]];
  return Array.from({ length: Math.ceil(units.length / size) }, (_, i) =>
    units.slice(i * size, (i + 1) * size).flat(),
  );
}

/** `-P` is accepted, but the commands run one after another. */
export const xargs: Tool = defineTool(
  {
    short: '+n:L:I:i::d:a:P:r0t',
    long: 'max-args=n max-lines=L replace=i delimiter=d arg-file=a max-procs=P no-run-if-empty=r null=0 verbose=t',
    notSimulated: 'eElopsx',
    gnuOnly: 'Ld',
  },
  (call) => {
    const command = call.operands.length === 0 ? ['echo'] : call.operands;
    // `-n1` after `-I` changes nothing, whereas any other count cancels the replacement.
    const mode = call.lastOf(call.value('n') === '1' && call.has('I', 'i') ? 'LIi' : 'nLIi');
    const placeholder = mode === 'I' || mode === 'i' ? call.value(mode) || '{}' : undefined;
    for (const batch of batchesOf(call, mode)) {
      const fill = (word: string) => {
        const pieces = word.split(placeholder as string);
        checkLength(pieces.length * (batch[0]?.length ?? 0));
        return pieces.join(batch[0]);
      };
      const argv = placeholder === undefined ? [...command, ...batch] : command.map(fill);
      if (call.has('t')) call.context.err(`${argv.join(' ')}\n`);
      const code = call.run(argv, { stdin: '' });
      if (code === 255) throw new ToolError(`${argv[0]}: exited with status 255; aborting`, 124);
      if (code === 126 || code === 127) return code;
      if (code !== 0) call.exitCode = 123;
    }
    return call.exitCode;
  },
);
