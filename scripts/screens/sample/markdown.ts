/** Finds the shell commands, manifests and paths in a course's Markdown. */

export type Item =
  | { readonly kind: 'command'; readonly text: string }
  /** `name` comes from a comment in its first line. */
  | { readonly kind: 'manifest'; readonly text: string; readonly name: string | undefined }
  /** The prose names it, as in "go to `app/start`". */
  | { readonly kind: 'path'; readonly text: string };

/** Any other line of a code block is output, or a program that the terminal does not have. */
const COMMAND =
  /^(?:(?:kubectl|kk?|helm) +[a-z-]|(?:cd|mkdir|openssl|for) |(?:cat|echo) .*(?:<<|>)|(?:export )?[A-Z_]+=)/;
const QUOTED = /'[^']*'|"(?:\\[^]|[^"\\])*"/g;
const HEREDOC = /<<-? *['"]?(\w+)/;
const FENCE = /^([ \t]*)```+(\w*)[^`\n]*\n([^]*?)^[ \t]*```/gm;
const PLACEHOLDER = /<[^<>\s][^<>\n]*>|\.\.\.|…|`|xxx|\bname-of-|\b[A-Z](?:\.[A-Z]){3}\b/i;
/** JSON, JSONPath and values may contain these, but only in quotes or after `=`. */
const BARE_PLACEHOLDER = /[\s/](?:\{[\w-]+\}|\[)|\p{Script=Han}|\s[A-Z]{3,}(?:[-_][A-Z]+)*(?=\s|$)/u;

const withoutComment = (line: string): string =>
  line.replaceAll(/('[^']*'|"[^"]*")|\s#.*/g, (_, quoted?: string) => quoted ?? '').trimEnd();

function isUnfinished(text: string): boolean {
  const [, delimiter] = HEREDOC.exec(text) ?? [];
  if (delimiter !== undefined) return !text.endsWith(`\n${delimiter}`);
  const bare = text.replaceAll(QUOTED, '_');
  return (
    /['"]|[\\|]$|&&$/.test(bare) ||
    bare.split('(').length > bare.split(')').length ||
    (bare.startsWith('for ') && !/\bdone\b/.test(bare))
  );
}

function joined(text: string, line: string): string {
  if (/[\\|&]$/.test(text) && !HEREDOC.test(text))
    return `${text.replace(/\s*\\$/, '')} ${withoutComment(line).trim()}`;
  return `${text}\n${line.trimEnd()}`;
}

const command = (text: string): Item => ({
  kind: 'command',
  text: text.replaceAll(/(?<=^|[|&;(] *)kk? +/g, 'kubectl '),
});

function commandsIn(block: string): readonly Item[] {
  const items: Item[] = [];
  let [text, indent] = ['', 0];
  for (const line of block.split('\n')) {
    const typed = line.replace(/^\s*(?:\$ +)?/, '');
    if (text !== '') text = joined(text, line.slice(Math.min(indent, line.search(/\S|$/))));
    else if (COMMAND.test(typed)) [text, indent] = [withoutComment(typed), line.search(/\S/)];
    if (text === '' || isUnfinished(text)) continue;
    items.push(command(text));
    text = '';
  }
  return items;
}

function blockItems(block: string, language: string, indent: number): readonly Item[] {
  const text = block
    .split('\n')
    .map((line) => line.slice(Math.min(indent, line.search(/\S|$/))))
    .join('\n');
  if (!/^ya?ml$/.test(language)) return commandsIn(block);
  const isWhole = /^\s*apiVersion:/m.test(text) && /^\s*kind:/m.test(text);
  return isWhole ? [{ kind: 'manifest', text, name: /^\s*# *(\S+\.ya?ml)/.exec(text)?.[1] }] : [];
}

/** Prose also mentions commands without their operands, as in "use `kubectl create secret`". */
function isWholeCommand(span: string): boolean {
  const [program, ...operands] = span.split(/\s+/).filter((word) => !word.startsWith('-'));
  const needed = operands[0] === 'get' || / -[fk] \S/.test(span) ? 2 : 3;
  return (program === 'kubectl' || program === 'helm') && operands.length >= needed && !isUnfinished(span);
}

const proseItems = (prose: string): readonly Item[] =>
  [...prose.matchAll(/`([^`\n]+)`/g)].flatMap(([, span = '']): readonly Item[] => {
    if (isWholeCommand(span)) return [command(withoutComment(span))];
    return /^[\w.~-]+(?:\/[\w.-]*)+$/.test(span) ? [{ kind: 'path', text: span }] : [];
  });

/** In the order of the document. */
export function itemsOf(markdown: string): readonly Item[] {
  const text = markdown.replaceAll('\r', '').replaceAll(/<!--[^]*?-->/g, '');
  const items: Item[] = [];
  let from = 0;
  for (const { 0: whole, 1: indent = '', 2: language = '', 3: block = '', index } of text.matchAll(FENCE)) {
    items.push(...proseItems(text.slice(from, index)), ...blockItems(block, language, indent.length));
    from = index + whole.length;
  }
  return [...items, ...proseItems(text.slice(from))];
}

export const variablesSetBy = (text: string): readonly string[] =>
  [...text.matchAll(/(?<=^|^export )\w+(?==)|(?<=^for )\w+/g)].map(([name]) => name);

/** The reader is meant to fill something in. A variable that nothing has set counts too. */
export function hasPlaceholder(text: string, variables: ReadonlySet<string>): boolean {
  const known = new Set(['HOME', 'PWD', ...variables, ...variablesSetBy(text)]);
  const used = [...text.replaceAll(/'[^']*'/g, '').matchAll(/\$\{?([A-Z_]+)/g)];
  const [firstLine = ''] = text.replaceAll(QUOTED, '_').replace(HEREDOC, '').split('\n');
  return (
    PLACEHOLDER.test(text) ||
    (!text.startsWith('for ') && BARE_PLACEHOLDER.test(firstLine.replace(/ -- .*/, ''))) ||
    used.some(([, name = '']) => !known.has(name))
  );
}
