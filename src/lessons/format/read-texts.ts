import { normalizeLines } from '../../base/encoding/user-text.ts';
import type { FileProblem } from '../../base/schema/file-problem.ts';
import type { LessonTexts, StepCaption } from './lesson.ts';

export interface ReadTexts {
  readonly texts: LessonTexts;
  /** Line of each text id, for whoever complains about one. */
  readonly lines: ReadonlyMap<string, number>;
}

/**
 * A lesson's texts in one language: `# title` and the shelf's words below it, then `## text-id` with one paragraph that says what happens and
 * perhaps one that says why.
 */
export function readTexts(file: string, markdown: string, problems: FileProblem[]): ReadTexts {
  const said: Record<string, StepCaption> = {};
  const lines = new Map<string, number>();
  const sections = sectionsOf(markdown);
  const [head] = sections;
  const complain = (line: number, text: string) => problems.push({ file, line, text });
  if (head?.level !== 1) complain(1, 'a text file begins with "# " and the title');
  for (const { level, name, line, paragraphs } of sections.slice(head?.level === 1 ? 1 : 0)) {
    for (const text of faultsOf({ level, name, paragraphs }, lines)) complain(line, text);
    lines.set(name, line);
    said[name] = { what: paragraphs[0] ?? '', why: paragraphs.slice(1).join(' ') };
  }
  if (head !== undefined && head.paragraphs.length !== 1)
    complain(head.line, 'below the title stand a few words for the shelf, as one paragraph');
  return { texts: { title: head?.name ?? '', line: head?.paragraphs[0] ?? '', said }, lines };
}

/** What is wrong with the section of a text, a sentence each. */
function faultsOf(
  { level, name, paragraphs }: Omit<Section, 'line'>,
  known: ReadonlyMap<string, number>,
): readonly string[] {
  const faults: string[] = [];
  if (level !== 2) faults.push(`there is one title only; write "## ${name}" for a text`);
  if (known.has(name)) faults.push(`there are two texts "${name}"`);
  if (paragraphs.length === 0 || paragraphs.length > 2)
    faults.push(`"${name}" has ${paragraphs.length} paragraphs; write what happens, a blank line, and why`);
  return faults;
}

interface Section {
  readonly level: number;
  readonly name: string;
  readonly line: number;
  readonly paragraphs: string[];
}

function sectionsOf(markdown: string): readonly Section[] {
  const sections: Section[] = [];
  let open = false;
  normalizeLines(markdown)
    .split('\n')
    .forEach((text, i) => {
      const heading = /^(#+) \s*(.*)$/.exec(text);
      const { name = '', paragraphs } = sections.at(-1) ?? {};
      const join = isNotesId(name) ? joinNotesLines : joinWrappedLines;
      if (heading !== null) {
        sections.push({
          level: heading[1]?.length ?? 0,
          name: heading[2]?.trimEnd() ?? '',
          line: i + 1,
          paragraphs: [],
        });
        open = false;
      } else if (text.trim() === '') open = false;
      else if (paragraphs !== undefined) {
        if (open) paragraphs.push(join(paragraphs.pop() ?? '', text.trim()));
        else paragraphs.push(text.trim());
        open = true;
      }
    });
  return sections;
}

export const isNotesId = (id: string): boolean => id.endsWith('.notes');

/** As in Markdown, a backslash at the end of a line keeps the line break. */
const joinNotesLines = (before: string, after: string): string =>
  before.endsWith('\\') ? `${before.slice(0, -1)}\n${after}` : joinWrappedLines(before, after);

/** Chinese has no blanks between words, so none where a line was broken. */
export function joinWrappedLines(before: string, after: string): string {
  const isChinese = /[\p{Script=Han}，。：；！？、”]$/u.test(before) && /^[\p{Script=Han}“]/u.test(after);
  return `${before}${isChinese ? '' : ' '}${after}`;
}
