/** Finds the marked shell blocks of a Markdown document, and replaces the figures below them. */
import { InputError } from './failure.ts';

const START = '<!-- kube-orrery figure -->';
const END = '<!-- end figure -->';

export interface MarkedBlock {
  /** Of its opening fence, counted from 1. */
  readonly line: number;
  readonly language: string;
  /** What follows the word `orrery`. */
  readonly options: string;
  readonly code: readonly string[];
  /** The lines of its figure without the blank ones, if it has one. */
  readonly figure: readonly string[] | undefined;
  /** What keeps a new line in the block's quotes and list items. */
  readonly prefix: string;
  /** The index of its closing fence's line, and that of its figure's last line or else the same. */
  readonly span: readonly [closing: number, last: number];
}

export interface Warning {
  readonly line: number;
  readonly message: string;
  /** The block was surely meant to have a figure, so `--check` fails. */
  readonly isMissedBlock: boolean;
}

export interface Markup {
  readonly blocks: readonly MarkedBlock[];
  readonly warnings: readonly Warning[];
}

/** A mistake in the document's structure. */
export class DocumentError extends InputError {
  readonly line: number;

  constructor(index: number, message: string) {
    super(message);
    this.line = index + 1;
  }
}

/** A block quote, or the indentation of a list item. */
type Container = '>' | number;

const QUOTE = /^ {0,3}> ?/;
const LIST_MARKER = /^ {0,3}(?:[-+*]|\d{1,9}[.)])(?: {1,4}(?! )|\t| )/;
/** MkDocs indents what follows such a line. */
const ADMONITION = /^(?:!!!|\?\?\?\+?|===) +["\w]/;
const FENCE = /^( {0,3})(`{3,}(?=[^`]*$)|~{3,})(.*)$/s;
const MARK = /^\s*(\S+)\s+orrery(?:\s+(.*))?$/s;
/** A word of its own, unlike in `title=orrery.yaml` or `kube-orrery`. */
const MISPLACED_MARK = /(?:^|[\s,:]|[{\s]\.|\{)orrery(?![\w./-])/i;
const TAB_WIDTH = 4;

/** Each line with its ending. */
const linesOf = (text: string): readonly string[] => text.match(/[^\r\n]*(?:\r\n?|\n)|[^\r\n]+/g) ?? [];
const endingOf = (line = ''): string => /[\r\n]*$/.exec(line)?.[0] ?? '';

/** Undefined if the line is not in the container. */
function inside(text: string, container: Container): string | undefined {
  if (container === '>') return QUOTE.test(text) ? text.replace(QUOTE, '') : undefined;
  if (text.trim() === '') return text.slice(container);
  let [at, column] = [0, 0];
  for (; column < container && /[ \t]/.test(text.charAt(at)); at += 1)
    column += text[at] === '\t' ? TAB_WIDTH : 1;
  return column < container ? undefined : text.slice(at);
}

/** How many of the containers a line continues, and what is left of it. */
function enter(line: string, containers: readonly Container[]): readonly [depth: number, text: string] {
  let text = line;
  for (const [depth, container] of containers.entries()) {
    const rest = inside(text, container);
    if (rest === undefined) return [depth, text];
    text = rest;
  }
  return [containers.length, text];
}

/** The containers that a line is in, including those that it opens, and what is left of it. */
function open(line: string, before: readonly Container[]): readonly [readonly Container[], string] {
  const [depth, rest] = enter(line, before);
  let text = rest;
  const containers = before.slice(0, depth);
  for (let match; (match = QUOTE.exec(text) ?? LIST_MARKER.exec(text)); text = text.slice(match[0].length))
    containers.push(match[0].includes('>') ? '>' : match[0].length);
  return [ADMONITION.test(text) ? [...containers, TAB_WIDTH] : containers, text];
}

/** The lines from `from` on, as long as they are in the containers. */
function* contentFrom(
  lines: readonly string[],
  from: number,
  containers: readonly Container[],
): Generator<string> {
  for (let index = from; index < lines.length; index += 1) {
    const [depth, text] = enter(lines[index] ?? '', containers);
    if (depth < containers.length) return;
    yield text;
  }
}

function codeOf(content: Iterable<string>, fence: string): { code: string[]; isClosed: boolean } {
  const code: string[] = [];
  for (const text of content) {
    const [, , closing = '', info = ''] = FENCE.exec(text) ?? [];
    if (closing.startsWith(fence) && info.trim() === '') return { code, isClosed: true };
    code.push(text);
  }
  return { code, isClosed: false };
}

/** Only an image, a link and a diagram can be ours, so a lost end marker never costs the author's own text. */
function figureOf(content: Iterable<string>, closing: number): Pick<MarkedBlock, 'figure' | 'span'> {
  let [index, start, isInDiagram] = [closing, -1, false];
  const figure: string[] = [];
  for (const text of content) {
    const line = text.trim();
    index += 1;
    if (line === '') continue;
    if (start < 0 && line !== START) break;
    if (line === END) return { figure, span: [closing, index] };
    if (start >= 0 && !isInDiagram && !/^(?:!?\[.*\)|```mermaid)$/.test(line)) break;
    if (line.startsWith('```')) isInDiagram = !isInDiagram;
    if (start < 0) start = index;
    else figure.push(line);
  }
  if (start >= 0)
    throw new DocumentError(
      start,
      `Only the figure may stand between ${START} and ${END}, and both are needed.`,
    );
  return { figure: undefined, span: [closing, closing] };
}

const skipped = (index: number, reason: string, isMissedBlock: boolean): Warning => ({
  line: index + 1,
  message: `This block is skipped. ${reason}`,
  isMissedBlock,
});

const hasMark = (fenceLine: string): boolean => MARK.test(FENCE.exec(fenceLine.trim())?.[3] ?? '');

/** For a line outside code blocks, comments and the figures of marked blocks. */
function warningsOfText(text: string, index: number): readonly Warning[] {
  if (hasMark(text))
    return [skipped(index, 'Markdown reads a fence that is indented this far as text.', false)];
  if (text.trimEnd().replace(/^ {0,3}/, '') !== START) return [];
  const message =
    'This figure is not updated, because no marked block is directly above it. Delete it, or move it below its block.';
  return [{ line: index + 1, message, isMissedBlock: false }];
}

/** For a code block that is not marked. */
function warningsOfFence(
  fence: string,
  info: string,
  code: readonly string[],
  index: number,
): readonly Warning[] {
  if (/orrery/i.test(info)) {
    const reason = 'To get a figure, put "orrery" directly after the language, as in ```sh orrery step=2';
    return [skipped(index, reason, MISPLACED_MARK.test(info.replaceAll(/"[^"]*"|'[^']*'/g, '')))];
  }
  // An example would be inside a longer fence.
  const inner = code.findIndex((text) => text.startsWith(fence) && hasMark(text));
  return inner < 0
    ? []
    : [skipped(index + 1 + inner, `The block at line ${index + 1} is still open.`, false)];
}

/** Blocks in an HTML comment, or in the example that a longer fence holds, are not marked. */
export function readMarkup(document: string): Markup {
  const lines = linesOf(document.replace(/^\ufeff/, '')).map((line) => line.replace(/[\r\n]+$/, ''));
  const blocks: MarkedBlock[] = [];
  const warnings: Warning[] = [];
  let [containers, isInComment] = [[] as readonly Container[], false];
  for (let index = 0; index < lines.length; index += 1) {
    const line = lines[index] ?? '';
    const [own, text] = open(line, containers);
    const [, indent = '', fence, info = ''] = (isInComment ? null : FENCE.exec(text)) ?? [];
    if (fence === undefined && !isInComment) warnings.push(...warningsOfText(text, index));
    containers = own;
    isInComment = (isInComment || /^ {0,3}<!--/.test(text)) && !line.includes('-->');
    if (fence === undefined) continue;
    const { code, isClosed } = codeOf(contentFrom(lines, index + 1, own), fence);
    const [opening, mark] = [index, MARK.exec(info)];
    index += code.length + Number(isClosed);
    if (mark === null) {
      warnings.push(...warningsOfFence(fence, info, code, opening));
      continue;
    }
    if (!isClosed) throw new DocumentError(opening, 'The block has no closing fence.');
    const { figure, span } = figureOf(contentFrom(lines, index + 1, own), index);
    blocks.push({
      line: opening + 1,
      language: mark[1] as string,
      options: mark[2] ?? '',
      code: code.map((one) => one.slice(Math.min(indent.length, one.search(/[^ ]|$/)))),
      prefix: line.slice(0, line.length - text.length).replaceAll(/[^>\s]/g, ' ') + indent,
      figure,
      span,
    });
    index = span[1];
  }
  return { blocks, warnings };
}

/** A formatter may have changed its blank lines and its indentation. */
export const hasFigure = ({ figure }: MarkedBlock, markdown: string): boolean =>
  figure?.join('\n') === markdown.split(/\s*\n\s*/).join('\n');

/** Everything else stays as it is. New lines end as the block's own do. */
export function withFigures(
  document: string,
  figures: ReadonlyMap<MarkedBlock, string>,
  encode = (added: string): string => added,
): string {
  const lines = [...linesOf(document)];
  for (const [{ line, prefix, span }, markdown] of [...figures].toSorted(([a], [b]) => b.line - a.line)) {
    const [closing, last] = span;
    const added = ['', START, '', ...markdown.split('\n'), '', END].map((text) =>
      encode(`${prefix}${text}`.trimEnd()),
    );
    const fence = (lines[closing] ?? '').replace(/[\r\n]+$/, '');
    const ending = endingOf(lines[closing]) || endingOf(lines[line - 1]);
    lines.splice(closing, last - closing + 1, [fence, ...added].join(ending) + endingOf(lines[last]));
  }
  return lines.join('');
}
