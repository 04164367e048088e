/** Finds the links of a built site that lead nowhere, and whatever its pages would load from another host. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { isLink, noticesFor } from '../../../src/app/places/address.ts';
import { parseStepReference } from '../../../src/app/share/step-reference.ts';
import { htmlFilesIn } from './sitemap.ts';

/** Stands for any host. A link that leaves this folder would break under a sub-path. */
const SITE = 'https://site.invalid/any/folder/';
const TAG = /<([a-z][\w-]*)((?:\s+[^\s=>]+(?:="[^"]*")?)*)\s*\/?>/gi;
/** The relations of a `link` that a browser does not fetch. */
const NOT_LOADED = /^(?:canonical|alternate|license)$/;

interface Reference {
  readonly target: string;
  /** The browser fetches it without a click. */
  readonly isLoaded: boolean;
}

interface ParsedFile {
  readonly ids: ReadonlySet<string>;
  readonly references: readonly Reference[];
}

export interface BuiltSite {
  readonly dist: string;
  readonly siteUrl: string | undefined;
  /** By lesson ID. */
  readonly stepCounts: ReadonlyMap<string, number>;
}

const unescaped = (text: string): string =>
  text
    .replaceAll('&quot;', '"')
    .replaceAll(/&#(?:39|x27);/g, "'")
    .replaceAll('&amp;', '&');

function parse(html: string): ParsedFile {
  const markup = html.replaceAll(/<!--.*?-->/gs, '').replaceAll(/(<script\b[^>]*>).*?<\/script>/gs, '$1');
  const ids = new Set<string>();
  const references: Reference[] = [];
  for (const [, tag, text = ''] of markup.matchAll(TAG)) {
    const pairs = [...text.matchAll(/([^\s=]+)="([^"]*)"/g)].map(([, name, value = '']) => [
      name,
      unescaped(value),
    ]);
    const {
      id,
      href,
      src,
      rel = '',
      property,
      content,
    } = Object.fromEntries(pairs) as Partial<Record<string, string>>;
    if (id !== undefined) ids.add(id);
    if (href !== undefined) references.push({ target: href, isLoaded: tag !== 'a' && !NOT_LOADED.test(rel) });
    if (src !== undefined) references.push({ target: src, isLoaded: true });
    if (property === 'og:image' && content) references.push({ target: content, isLoaded: false });
  }
  for (const [css] of markup.matchAll(/<style\b.*?<\/style>/gs))
    for (const [, target = ''] of css.matchAll(/url\(["']?([^"')#]+)/g))
      references.push({ target, isLoaded: true });
  return { ids, references };
}

/** Links that carry a moment, a run or a lesson file are not opened. */
function appProblemOf({ search, hash }: URL, { stepCounts }: BuiltSite): string | undefined {
  if (noticesFor(search).length > 0) return 'the app has no such place';
  if (!isLink({ search, hash }) || /^#(?:v\d+\.|lesson=|$)/.test(hash)) return undefined;
  const { lesson = '', step = 0 } = parseStepReference(decodeURIComponent(hash.slice(1))) ?? {};
  return step >= 1 && step <= (stepCounts.get(lesson) ?? 0) ? undefined : 'the app has no such lesson step';
}

export function linkProblemsIn(site: BuiltSite): readonly string[] {
  const { dist, siteUrl } = site;
  const pages = new Map(
    htmlFilesIn(dist).map((file) => [file, parse(readFileSync(join(dist, file), 'utf8'))]),
  );

  function problemOf(from: string, { target, isLoaded }: Reference): string | undefined {
    const own =
      siteUrl !== undefined && target.startsWith(siteUrl) ? SITE + target.slice(siteUrl.length) : target;
    if (!URL.canParse(own, SITE)) return 'it is no address';
    const url = new URL(own, SITE + from);
    if (url.origin !== new URL(SITE).origin)
      return isLoaded && url.protocol !== 'data:' ? 'it is loaded from another host' : undefined;
    if (!url.href.startsWith(SITE)) return 'it leaves the site under a sub-path';
    const file = decodeURIComponent(url.pathname.slice(new URL(SITE).pathname.length)).replace(
      /(?<=^|\/)$/,
      'index.html',
    );
    if (!existsSync(join(dist, file)) || !statSync(join(dist, file)).isFile()) return 'there is no such file';
    if (file === 'index.html') return appProblemOf(url, site);
    const id = decodeURIComponent(url.hash.slice(1));
    return id === '' || (pages.get(file)?.ids.has(id) ?? true) ? undefined : 'there is no such anchor';
  }

  return [...pages].flatMap(([file, { references }]) => [
    ...new Set(
      references.flatMap((reference) => {
        const problem = problemOf(file, reference);
        return problem === undefined ? [] : `${file}: ${reference.target}: ${problem}`;
      }),
    ),
  ]);
}
