/** A lab as one `.lab` file: the plan, then each other file after a line such as `--- en` or `--- app.yaml`. */
import { normalizeLines } from '../../base/encoding/user-text.ts';
import type { FileProblem } from '../../base/schema/file-problem.ts';
import { TEXT_FILES } from './lab-texts.ts';
import { type LabSource, PLAN_FILE } from './lab.ts';

export const LAB_FILE_LENGTH_MAX = 300_000;

const MARKER = /^---[^\S\n]+([\w][\w./-]*)\s*$/;
const LOCALE_OF = new Map(Object.entries(TEXT_FILES).map(([locale, file]) => [file, locale]));

const fileNamed = (marker: string): string => (LOCALE_OF.has(`${marker}.md`) ? `${marker}.md` : marker);

export function splitLabFile(
  name: string,
  content: string,
): { readonly source: LabSource; readonly problems: readonly FileProblem[] } {
  const id = name.replace(/\.[^.]*$/, '');
  if (content.length > LAB_FILE_LENGTH_MAX) {
    const text = `the file has ${content.length} characters; the limit is ${LAB_FILE_LENGTH_MAX}`;
    return { source: { id, files: {} }, problems: [{ file: name, line: 1, text }] };
  }
  const problems: FileProblem[] = [];
  const lines = normalizeLines(content).split('\n');
  const starts = new Map([[PLAN_FILE, 0]]);
  for (const [i, line] of lines.entries()) {
    const marker = MARKER.exec(line)?.[1];
    if (marker === undefined) continue;
    if (starts.has(fileNamed(marker)))
      problems.push({ file: name, line: i + 1, text: `"--- ${marker}" appears twice` });
    else starts.set(fileNamed(marker), i + 1);
  }
  if (![...LOCALE_OF.keys()].some((file) => starts.has(file)))
    problems.push({
      file: name,
      line: lines.length,
      text: 'the text is missing: add "--- en" or "--- zh-CN"',
    });
  const parts = [...starts];
  const files = parts.map(([file, start], i) => {
    const end = (parts[i + 1]?.[1] ?? lines.length + 1) - 1;
    return [file, `${lines.slice(start, end).join('\n').trimEnd()}\n`] as const;
  });
  const origin = { name, linesBefore: Object.fromEntries(starts) };
  return { source: { id, files: Object.fromEntries(files), origin }, problems };
}

export function joinLabFile({ files }: LabSource): string {
  const { [PLAN_FILE]: plan = '', ...others } = files;
  const parts = Object.entries(others).map(([file, text]) => `--- ${LOCALE_OF.get(file) ?? file}\n${text}`);
  return [plan, ...parts].map((part) => `${part.trimEnd()}\n`).join('');
}
