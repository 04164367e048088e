/** Which Markdown files the manual publishes, and where. The tables of docs/README.md are its navigation. */
import { relativeLinksIn, resolveLink } from '../../generate/docs-markdown.ts';
import { type Locale, TEXTS } from './texts.ts';

/** The repository's Markdown, by path from its root. */
export type Documents = ReadonlyMap<string, string>;

export interface Page {
  readonly file: string;
  /** Below the manual's folder, without an extension. */
  readonly path: string;
  readonly locale: Locale;
  readonly description: string;
}

export interface SidebarGroup {
  readonly text?: string;
  readonly collapsed?: boolean;
  readonly items: readonly { readonly text: string; readonly link: string }[];
}

export interface Contents {
  readonly pages: ReadonlyMap<string, Page>;
  /** By the start of the pages' paths. */
  readonly sidebars: Readonly<Record<string, readonly SidebarGroup[]>>;
}

interface Section {
  readonly heading: string;
  readonly rows: readonly { readonly title: string; readonly file: string; readonly description: string }[];
}

const INDEXES: Readonly<Record<Locale, string>> = { en: 'docs/README.md', 'zh-CN': 'docs/README.zh-CN.md' };
const ROW = /^\| \[(.+?)\]\((.+?)\) \| (.+) \|$/gm;
export const SOURCE_NOTES = 'source/';

const localeOf = (file: string): Locale => (file.endsWith('.zh-CN.md') ? 'zh-CN' : 'en');

export const translationOf = (file: string): string =>
  localeOf(file) === 'en' ? file.replace(/\.md$/, '.zh-CN.md') : file.replace('.zh-CN.md', '.md');

function pathOf(file: string): string {
  if (localeOf(file) === 'zh-CN') return `zh-CN/${pathOf(translationOf(file))}`;
  const name = file.replace(/\.md$/, '');
  if (name.startsWith('docs/')) return name.slice('docs/'.length).replace(/README$/, 'index');
  if (name.includes('/')) return SOURCE_NOTES + name.replace(/\/README$/, '');
  return name === 'README' ? 'overview' : name.toLowerCase();
}

const plainText = (markdown: string): string =>
  markdown
    .replaceAll(/\[(.*?)\]\(.*?\)/gs, '$1')
    .replaceAll(/[`*]/g, '')
    .replaceAll(/\s+/g, ' ');

export const titleOf = (markdown: string): string => plainText(/^# (.*)/m.exec(markdown)?.[1] ?? '');

/** The link to the translation, which the site has in its header. */
export const LANGUAGE_LINE = /^\[?English\b.* · \[?简体中文.*\n/m;

function firstSentenceOf(markdown: string): string {
  const paragraphs = markdown.replace(LANGUAGE_LINE, '').split(/\n{2,}/);
  const text = plainText(paragraphs.find((one) => !/^(?:[#|-]|```)/.test(one)) ?? titleOf(markdown));
  return /^.*?(?:\.(?= |$)|。)/.exec(text)?.[0] ?? text;
}

function sectionsOf(index: string, documents: Documents): readonly Section[] {
  const [, ...sections] = (documents.get(index) ?? '').split(/^## /m);
  return sections.map((section) => ({
    heading: section.slice(0, section.indexOf('\n')),
    rows: [...section.matchAll(ROW)].map(([, title = '', target = '', description = '']) => ({
      title: plainText(title),
      file: resolveLink(index, target).path,
      description: plainText(description),
    })),
  }));
}

const sidebarOf = (sections: readonly Section[]): readonly SidebarGroup[] =>
  sections.map(({ heading, rows }, i) => ({
    text: heading,
    collapsed: i > 0,
    items: rows.map(({ title, file }) => ({ text: title, link: `/${pathOf(file)}` })),
  }));

/** Throws if a page under docs/ is not in the index of its language. */
export function contentsOf(documents: Documents): Contents {
  const sections = {
    en: sectionsOf(INDEXES.en, documents),
    'zh-CN': sectionsOf(INDEXES['zh-CN'], documents),
  };
  const pages = new Map<string, Page>();
  const markdownOf = (file: string): string => documents.get(file) ?? '';
  const add = (file: string, description = firstSentenceOf(markdownOf(file))) =>
    pages.set(file, { file, path: pathOf(file), locale: localeOf(file), description });

  for (const locale of ['en', 'zh-CN'] as const) {
    add(INDEXES[locale]);
    for (const { file, description } of sections[locale].flatMap(({ rows }) => rows))
      if (localeOf(file) === locale && documents.has(file)) add(file, description);
  }
  const unlisted = [...documents.keys()].filter((file) => file.startsWith('docs/') && !pages.has(file));
  if (unlisted.length > 0)
    throw new Error(unlisted.map((file) => `Add ${file} to ${INDEXES[localeOf(file)]}.`).join('\n'));

  // Only the READMEs that the manual itself links to. Their own links would lead to all of the others.
  const linked = [...pages.keys()].flatMap((file) =>
    relativeLinksIn(markdownOf(file)).map((target) => resolveLink(file, target).path),
  );
  const notes = [...new Set(linked)].filter((file) => documents.has(file) && !pages.has(file)).toSorted();
  for (const file of notes) add(file);

  const noteLinks = notes.map((file) => ({
    text: file.replace(/\/README\.md$/, '').replaceAll('/', '/<wbr>'),
    link: `/${pathOf(file)}`,
  }));
  return {
    pages,
    sidebars: {
      '/': sidebarOf(sections.en),
      '/zh-CN/': sidebarOf(sections['zh-CN']),
      [`/${SOURCE_NOTES}`]: [
        { items: [{ text: TEXTS.en.allPages, link: '/' }] },
        { text: TEXTS.en.sourceNotes, items: noteLinks },
      ],
    },
  };
}
