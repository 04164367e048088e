/** What every page has: its head, the site's navigation and the footer. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Languages } from 'lucide-react';
import { type ReactNode, useContext } from 'react';
import colours from '../../../../src/ui/figure/style.json' with { type: 'json' };
import { translatorFor, useText } from '../../../../src/ui/kit/i18n.ts';
import { Logo } from '../../../../src/ui/panels/top-bar/logo.tsx';
import { FILES_PATH, INDEX_PATH, LOCALES, localPath, MAP_PATH, manualPath } from '../addresses.ts';
import { PageContext, useLinks } from './links.ts';
import { PreviewTags, PRODUCT } from './preview-tags.tsx';

/** A page loads nothing but its fonts, its icon and the script of the Copy buttons. */
const POLICY = "default-src 'self'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'";
/** The figures use these names too. */
const FONTS = [
  ['Orrery Sans', 'sans.woff2'],
  ['Orrery Mono', 'mono.woff2'],
] as const;

const variablesOf = (tokens: Readonly<Record<string, string>>): string =>
  `:root{${Object.entries(tokens)
    .map(([name, value]) => `--${name}:${value}`)
    .join(';')}}`;

const STYLE =
  `${variablesOf(colours.light)}@media screen and (prefers-color-scheme:dark){${variablesOf(colours.dark)}}` +
  readFileSync(join(import.meta.dirname, 'site.css'), 'utf8')
    .replaceAll(/\/\*.*?\*\//gs, '')
    .replaceAll(/\s*\n\s*/g, ' ');

interface DocumentProps {
  readonly title: string;
  readonly description: string;
  /** The page whose picture its preview shows, if it has none of its own. */
  readonly pictureOf?: string;
  readonly className?: string;
  readonly children: ReactNode;
}

function Head({ title, description, pictureOf }: Omit<DocumentProps, 'children'>) {
  const { locale } = useText();
  const { path, siteUrl } = useContext(PageContext);
  const { root } = useLinks();
  const files = root + FILES_PATH;
  const faces = FONTS.map(
    ([name, file]) =>
      `@font-face{font-family:"${name}";font-weight:400 700;font-display:swap;src:url(${files}${file})}`,
  );
  return (
    <head>
      <meta charSet="utf-8" />
      <meta httpEquiv="Content-Security-Policy" content={POLICY} />
      <meta name="viewport" content="width=device-width, initial-scale=1" />
      <title>{`${title} · ${PRODUCT}`}</title>
      <meta name="description" content={description} />
      <PreviewTags
        path={localPath(path, locale)}
        pictureOf={pictureOf ?? path}
        {...{ title, description, locale, siteUrl }}
      />
      {siteUrl !== undefined &&
        LOCALES.map((one) => (
          <link key={one} rel="alternate" hrefLang={one} href={siteUrl + localPath(path, one)} />
        ))}
      <link rel="icon" href={`${root}icon.svg`} type="image/svg+xml" />
      {FONTS.map(([, file]) => (
        <link key={file} rel="preload" as="font" type="font/woff2" href={files + file} crossOrigin="" />
      ))}
      <style>{faces.join('') + STYLE}</style>
      <script defer src={`${files}copy.js`} />
    </head>
  );
}

function SiteHeader() {
  const t = useText();
  const { path } = useContext(PageContext);
  const { root, page, app } = useLinks();
  const other = t.locale === 'en' ? 'zh-CN' : 'en';
  const currentIn = (section: string) => (path === section ? 'page' : path.startsWith(section) || undefined);
  return (
    <header className="site">
      <nav aria-label={t('site.nav')}>
        <a className="home" href={app('')} aria-label={PRODUCT}>
          <Logo />
          <span>{PRODUCT}</span>
        </a>
        <a href={page(INDEX_PATH)} aria-current={currentIn(INDEX_PATH)}>
          {t('site.lessons')}
        </a>
        <a className="optional" href={page(MAP_PATH)} aria-current={currentIn(MAP_PATH)}>
          {t('site.architecture')}
        </a>
        <a href={root + manualPath(t.locale)}>{t('site.manual')}</a>
        <a href={app('?mode=playground')}>{t('shell.mode.playground')}</a>
        <a className="language" href={root + localPath(path, other)} lang={other} hrefLang={other}>
          <Languages aria-hidden />
          {translatorFor(other)('site.language')}
        </a>
      </nav>
    </header>
  );
}

export function Document({ children, className, ...head }: DocumentProps) {
  const t = useText();
  return (
    <html lang={t.locale}>
      <Head {...head} />
      <body className={className}>
        <SiteHeader />
        <main>{children}</main>
        <footer>{t('site.footer')}</footer>
      </body>
    </html>
  );
}
