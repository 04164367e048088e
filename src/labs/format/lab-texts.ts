import type { FileProblem } from '../../base/schema/file-problem.ts';
import type { LabText, Localized } from './lab.ts';
import { type Markdown, plainText, readMarkdown } from './read-markdown.ts';
import type { Files } from './named-files.ts';

export const TEXT_FILES: Localized<string> = { en: 'en.md', 'zh-CN': 'zh-CN.md' };

/** A lab's texts in both languages. One language is enough: it then serves for the other too. */
export class LabTexts {
  private readonly texts: Localized<Markdown>;
  private readonly problems: FileProblem[];
  private readonly known = new Set<string>();

  constructor(files: Files, problems: FileProblem[]) {
    const [first, second] = Object.values(TEXT_FILES).flatMap((name) =>
      files[name] === undefined ? [] : [readMarkdown(name, files[name], problems)],
    );
    const en = first ?? readMarkdown(TEXT_FILES.en, '', problems);
    this.texts = { en, 'zh-CN': second ?? en };
    this.problems = problems;
  }

  each<T>(read: (markdown: Markdown) => T): Localized<T> {
    return { en: read(this.texts.en), 'zh-CN': read(this.texts['zh-CN']) };
  }

  /** The first of these sections that exists, or an empty text. */
  optional(...ids: readonly string[]): LabText {
    for (const id of ids) this.known.add(id);
    return this.each(({ sections }) => ids.flatMap((id) => sections.get(id) ?? [])[0]?.blocks ?? []);
  }

  required(id: string): LabText {
    for (const { file, sections } of new Set(Object.values(this.texts)))
      if (!sections.get(id)?.blocks.length)
        this.problems.push({
          file,
          line: sections.get(id)?.line ?? 1,
          text: `"## ${id}" is missing or empty`,
        });
    return this.optional(id);
  }

  /** Call this last. It reports the sections that nothing asked for, such as misspelled ones. */
  reportUnused(): void {
    for (const { file, sections } of new Set(Object.values(this.texts)))
      for (const [id, { line }] of sections)
        if (!this.known.has(id)) this.problems.push({ file, line, text: `nothing uses the section "${id}"` });
  }
}

export const asLine = (text: LabText): Localized<string> => ({
  en: plainText(text.en),
  'zh-CN': plainText(text['zh-CN']),
});
