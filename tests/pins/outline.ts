/** Prints each outline of a story as its changes from the one before. */

export interface Line {
  /** Identifies the line from one step to the next. Empty if nothing does. */
  readonly name: string;
  readonly content: string;
  readonly style: string;
  readonly target: string;
  readonly children: readonly Line[];
}

const ownText = ({ name, content, style, target }: Line): string =>
  [name, content, style, target].filter(Boolean).join(' ');

const wholeText = (line: Line): string => `${ownText(line)}[${line.children.map(wholeText).join()}]`;

const firstWords = ({ content, children }: Line): string | undefined =>
  content.startsWith('"') ? content : children.map(firstWords).find(Boolean);

function titleOf(line: Line): string {
  const words = line.children.map(firstWords).find(Boolean);
  return line.name || (words === undefined ? line.content : `${line.content}[${words}]`);
}

/** For each key, the index of its partner in a longest common subsequence, or -1. */
function partnersOf(keys: readonly string[], oldKeys: readonly string[]): readonly number[] {
  const width = oldKeys.length + 1;
  const lengths = new Uint16Array((keys.length + 1) * width);
  const lengthFrom = (i: number, j: number) => lengths[i * width + j] ?? 0;
  for (let i = keys.length - 1; i >= 0; i -= 1)
    for (let j = oldKeys.length - 1; j >= 0; j -= 1)
      lengths[i * width + j] =
        keys[i] === oldKeys[j]
          ? lengthFrom(i + 1, j + 1) + 1
          : Math.max(lengthFrom(i + 1, j), lengthFrom(i, j + 1));
  let next = 0;
  return keys.map((key, i) => {
    while (
      next < oldKeys.length &&
      key !== oldKeys[next] &&
      lengthFrom(i, next + 1) > lengthFrom(i + 1, next)
    )
      next += 1;
    if (key !== oldKeys[next]) return -1;
    next += 1;
    return next - 1;
  });
}

const keyOf = (line: Line): string => line.name || wholeText(line);

/** The step in which a named line first had each of its versions, by its whole text. */
type History = ReadonlyMap<string, number>;

function printChanged(
  line: Line,
  old: Line | undefined,
  history: History,
  indent: string,
): readonly string[] {
  const step = history.get(wholeText(line));
  if (step !== undefined) return [`${indent}${line.name} as in ${step}`];
  const target = line.target !== '' && line.target === old?.target ? '<…>' : line.target;
  return [
    indent + (old && ownText(old) === ownText(line) ? `${line.name} …` : ownText({ ...line, target })),
    ...printLines(line.children, old?.children ?? [], history, `${indent}  `),
  ];
}

function printLines(
  lines: readonly Line[],
  before: readonly Line[],
  history: History,
  indent: string,
): string[] {
  const partners = partnersOf(lines.map(keyOf), before.map(keyOf));
  const olds = partners.map((j) => before[j]);
  const isSame = lines.map((line, i) => olds[i] !== undefined && wholeText(olds[i]) === wholeText(line));
  const printed: string[] = [];
  let [sameCount, next] = [0, 0];
  // Where every line is printed, it goes without saying that the others are gone.
  const skipTo = (index: number) => {
    if (index > next && isSame.includes(true)) {
      printed.push(`${indent}gone: ${before.slice(next, index).map(titleOf).join(' ')}`);
      sameCount = 0;
    }
    next = Math.max(next, index + 1);
  };
  for (const [i, line] of lines.entries()) {
    skipTo(partners[i] ?? -1);
    sameCount = isSame[i] ? sameCount + 1 : 0;
    if (sameCount > 1) printed.pop();
    if (sameCount > 0) printed.push(`${indent}… ${sameCount}`);
    else printed.push(...printChanged(line, olds[i], history, indent));
  }
  skipTo(before.length);
  return printed;
}

export function printOutlines(outlines: readonly (readonly Line[])[]): readonly (readonly string[])[] {
  const history = new Map<string, number>();
  const remember = (line: Line, step: number): void => {
    const text = wholeText(line);
    if (line.name !== '' && !history.has(text)) history.set(text, step);
    for (const child of line.children) remember(child, step);
  };
  return outlines.map((outline, i) => {
    const printed = printLines(outline, outlines[i - 1] ?? [], history, '');
    for (const line of outline) remember(line, i + 1);
    return printed;
  });
}
