/** Reads a lab's text in one language: `# Title`, a summary, and sections that start with `## ID`. */
import type { FileProblem } from '../../base/schema/file-problem.ts';
import { joinWrappedLines } from '../../lessons/format/read-texts.ts';
import type { TextBlock } from './lab.ts';

export interface Section {
  readonly line: number;
  readonly blocks: readonly TextBlock[];
}

export interface Markdown {
  readonly file: string;
  readonly title: string;
  readonly summary: string;
  readonly sections: ReadonlyMap<string, Section>;
}

type List = Extract<TextBlock, { readonly kind: 'list' }>;

const numberedItems = ({ start, items }: List): readonly string[] =>
  start === undefined ? items : items.map((item, i) => `${start + i}. ${item}`);

/** The text of blocks as one line, for labels and one-sentence texts. */
export const plainText = (blocks: readonly TextBlock[]): string =>
  blocks.flatMap((block) => (block.kind === 'list' ? numberedItems(block) : [block.text])).join(' ');

/** The line as a list of one item. A wrapped line may start with a port, so there the number must be 1 or the next. */
function itemIn(written: string, above: TextBlock | undefined): List | undefined {
  const [, number, text] = /^(?:[-*]|(\d{1,9})\.) +(.*)/.exec(written) ?? [];
  if (text === undefined) return undefined;
  if (number === undefined) return { kind: 'list', items: [text] };
  const start = Number(number);
  const next = above?.kind === 'list' && above.start !== undefined ? above.start + above.items.length : 1;
  const isWrapped = above !== undefined && above.kind !== 'code' && start !== 1 && start !== next;
  return isWrapped ? undefined : { kind: 'list', start, items: [text] };
}

function addItem(blocks: TextBlock[], item: List): void {
  const last = blocks.at(-1);
  if (last?.kind === 'list' && (last.start === undefined) === (item.start === undefined))
    blocks.splice(-1, 1, { ...last, items: [...last.items, ...item.items] });
  else blocks.push(item);
}

/** Adds a line of prose. `continues` is false after a blank line. */
function addLine(blocks: TextBlock[], written: string, continues: boolean): void {
  const line = written.replace(/^\\(?=[#\\-])/, '');
  const last = blocks.at(-1);
  const item = itemIn(written, continues ? last : undefined);
  if (item !== undefined) addItem(blocks, item);
  else if (last?.kind === 'list' && continues)
    blocks.splice(-1, 1, {
      ...last,
      items: last.items.with(-1, joinWrappedLines(last.items.at(-1) ?? '', line)),
    });
  else if (last?.kind === 'paragraph' && continues)
    blocks.splice(-1, 1, { kind: 'paragraph', text: joinWrappedLines(last.text, line) });
  else blocks.push({ kind: 'paragraph', text: line });
}

export function readMarkdown(file: string, markdown: string, problems: FileProblem[]): Markdown {
  const lines = markdown.split('\n');
  const start = Math.max(
    0,
    lines.findIndex((line) => line.trim() !== ''),
  );
  const title = /^#\s+(\S.*)/.exec(lines[start] ?? '')?.[1]?.trim() ?? '';
  if (title === '')
    problems.push({ file, line: start + 1, text: 'the text must start with "# " and a title' });
  const head: TextBlock[] = [];
  const sections = new Map<string, Section>();
  let blocks = head;
  for (let i = start + 1; i < lines.length; i += 1) {
    const line = (lines[i] as string).trim();
    const id = /^##\s+(\S.*)/.exec(line)?.[1];
    if (id !== undefined) {
      if (sections.has(id)) problems.push({ file, line: i + 1, text: `the section "${id}" appears twice` });
      blocks = [];
      sections.set(id, { line: i + 1, blocks });
    } else if (line.startsWith('```')) {
      const length = lines.slice(i + 1).findIndex((other) => other.trim() === '```');
      if (length < 0) problems.push({ file, line: i + 1, text: 'this code block is not closed' });
      const end = length < 0 ? lines.length : i + 1 + length;
      blocks.push({ kind: 'code', text: lines.slice(i + 1, end).join('\n') });
      i = end;
    } else if (line !== '') addLine(blocks, line, lines[i - 1]?.trim() !== '');
  }
  return { file, title, summary: plainText(head), sections };
}
