/** Turns a Markdown file of the repository into the generator's input: links for the site, and front matter. */
import { isRelative, resolveLink } from '../../generate/docs-markdown.ts';
import { type Contents, LANGUAGE_LINE, type Page, SOURCE_NOTES, titleOf, translationOf } from './contents.ts';
import { TEXTS } from './texts.ts';

export interface Site {
  readonly pages: Contents['pages'];
  /** The public address of the app, with a slash at its end. */
  readonly siteUrl: string | undefined;
  readonly exists: (path: string) => boolean;
}

export interface ConvertedPage {
  readonly markdown: string;
  /** Images, examples and schemas to publish: each one's path in the repository, by its path in the manual. */
  readonly files: ReadonlyMap<string, string>;
}

type HeadTag = readonly [tag: string, attributes: Readonly<Record<string, string>>];

/** Code comes first, so that what looks like a link or a comment in it is left alone. */
const PIECE =
  /^ *(?<fence>`{3,})[^]*?^ *\k<fence>|`[^`\n]+`|(?<comment><!--[^]*?-->)|(?<bang>!?)\[(?<text>(?:`[^`\n]+`|[^[\]`])*)\]\((?<target>[^)\s]+)\)/gm;
const PUBLISHED_FILE = /^(?:docs|public)\/(.+\.\w+)$/;

const addressOf = ({ path }: Page): string => `${path}.html`.replace(/(?<=^|\/)index\.html$/, '');

/** For a link to a source file, which the site does not have. */
function plainPath(text: string, path: string): string {
  const name = path.replace(/\/README\.md$/, '');
  return name.endsWith(text.replaceAll('`', '').replace(/\/$/, '')) ? `\`${name}\`` : `${text} (\`${name}\`)`;
}

/** Throws if a link leads to no file of the repository. */
export function convertPage(page: Page, source: string, site: Site): ConvertedPage {
  const files = new Map<string, string>();
  const convertLink = (isImage: boolean, text: string, target: string): string => {
    const { path, fragment } = resolveLink(page.file, target);
    if (!site.exists(path)) throw new Error(`${page.file} has a dead link: ${target}`);
    const other = site.pages.get(path);
    if (other !== undefined) return `[${text}](/${other.path}.md${fragment && `#${fragment}`})`;
    const published = PUBLISHED_FILE.exec(path)?.[1];
    if (published === undefined) return plainPath(text, path);
    files.set(published, path);
    // The column is narrower than a screenshot, so a click opens it at full size.
    return `[${isImage ? `![${text}](/${published})` : text}](/${published})`;
  };
  const body = source.replace(LANGUAGE_LINE, '').replaceAll(PIECE, (piece: string, ...rest: unknown[]) => {
    const { comment, bang, text = '', target } = rest.at(-1) as Record<string, string | undefined>;
    if (comment !== undefined) return '';
    return target !== undefined && isRelative(target) ? convertLink(bang === '!', text, target) : piece;
  });

  const title = titleOf(source);
  const translation = site.pages.get(translationOf(page.file));
  const picture = [...files.keys()].find((name) => name.endsWith('.png'));
  const otherHome = page.locale === 'en' ? 'zh-CN/' : '';
  const frontMatter = {
    description: page.description,
    ...(title === TEXTS[page.locale].title && { titleTemplate: false }),
    otherLanguage: `/${translation === undefined ? otherHome : addressOf(translation)}`,
    // They are for contributors, and would crowd the guides out of the results.
    search: !page.path.startsWith(SOURCE_NOTES),
    head: [...previewTags(page, title), ...addressTags(page, translation, picture, site.siteUrl)],
  };
  return { markdown: `---\n${JSON.stringify(frontMatter)}\n---\n\n${body}`, files };
}

const property = (name: string, content: string): HeadTag => ['meta', { property: `og:${name}`, content }];

const previewTags = (page: Page, title: string): readonly HeadTag[] => [
  ['link', { rel: 'icon', href: `${'../'.repeat(page.path.split('/').length)}icon.svg` }],
  property('type', 'article'),
  property('site_name', TEXTS[page.locale].title),
  property('title', title),
  property('description', page.description),
];

/** These tags must have absolute addresses. */
function addressTags(
  page: Page,
  translation: Page | undefined,
  picture: string | undefined,
  siteUrl: string | undefined,
): readonly HeadTag[] {
  if (siteUrl === undefined) return [];
  const urlOf = (one: Page): string => `${siteUrl}manual/${addressOf(one)}`;
  return [
    ['link', { rel: 'canonical', href: urlOf(page) }],
    property('url', urlOf(page)),
    property('image', siteUrl + (picture === undefined ? 'icon-512.png' : `manual/${picture}`)),
    ['meta', { name: 'twitter:card', content: picture === undefined ? 'summary' : 'summary_large_image' }],
    ...(translation === undefined ? [] : [page, translation]).map(
      (one): HeadTag => ['link', { rel: 'alternate', hreflang: one.locale, href: urlOf(one) }],
    ),
  ];
}
