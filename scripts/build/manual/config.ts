/** VitePress's configuration. It has none of VitePress's types, because the generator is installed only when needed. */
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { anchorOf } from '../../generate/docs-markdown.ts';
import { contentSecurityPolicy } from '../content-security-policy.ts';
import { LicenseNotices } from '../license-notices.ts';
import type { Contents } from './contents.ts';
import { accessibleSearch, searchTerms, weightOf } from './search.ts';
import { type Locale, TEXTS } from './texts.ts';

export interface ManualSettings {
  readonly sidebars: Contents['sidebars'];
  readonly hasLessonPages: boolean;
}

interface MarkdownIt {
  readonly renderer: {
    render: (tokens: unknown, options: unknown, env: { relativePath?: string }) => string;
  };
}

interface RenderedPage {
  readonly page: string;
  readonly siteConfig: { readonly outDir: string };
}

const LOGO = `<svg width="24" height="24" viewBox="0 0 24 24" fill="none" aria-hidden="true">
<ellipse cx="12" cy="12" rx="10.5" ry="4.6" transform="rotate(-24 12 12)" stroke="var(--t2)" stroke-width="1.5"/>
<circle cx="12" cy="12" r="4" fill="var(--t1)"/><circle cx="20.6" cy="7" r="2" fill="var(--w-http)" stroke="var(--s1)"/></svg>`;

/** The theme that the reader chose in the app (src/app/preferences.ts), or else the system's. */
const THEME_SCRIPT = `{
  let theme;
  try { theme = JSON.parse(localStorage.getItem('kube-orrery.preferences')).theme; } catch {}
  const isDark = theme ? theme === 'dark' : !matchMedia('(prefers-color-scheme: light)').matches;
  document.documentElement.classList.toggle('dark', isDark);
}`;

function localeConfig(locale: Locale, { sidebars, hasLessonPages }: ManualSettings) {
  const t = TEXTS[locale];
  const home = locale === 'en' ? '/' : `/${locale}/`;
  const appAt = (mode: string): string => `/../?mode=${mode}&lang=${locale}`;
  // With a target, the manual's router leaves a link to the browser.
  const outside = (text: string, link: string) => ({ text, link, target: '_self' });
  const otherLanguage = `<span class="vpi-languages"></span><span lang="${locale === 'en' ? 'zh-CN' : 'en'}">${t.otherLanguage}</span>`;
  return {
    lang: locale,
    title: t.title,
    themeConfig: {
      siteTitle: `${LOGO}Kube Orrery`,
      nav: [
        outside(t.lessons, hasLessonPages ? `/..${home}lessons/` : appAt('learn')),
        { text: t.manual, link: home, activeMatch: '.' },
        outside(t.playground, appAt('playground')),
        {
          text: otherLanguage,
          link: (page: { frontmatter: { otherLanguage?: string } }) => page.frontmatter.otherLanguage ?? '/',
        },
      ],
      sidebar: sidebars,
      outline: { level: [2, 3], label: t.outline },
      docFooter: { prev: t.previous, next: t.next },
      sidebarMenuLabel: t.contents,
      returnToTopLabel: t.top,
      skipToContentLabel: t.skip,
      navMenuLabel: t.navigation,
      mobileMenuLabel: t.menu,
      extraMenuLabel: t.more,
      search: {
        provider: 'local',
        options: {
          detailedView: true,
          miniSearch: {
            options: { tokenize: searchTerms },
            searchOptions: { boostDocument: weightOf },
          },
          translations: {
            button: { buttonText: t.search, buttonAriaLabel: t.search },
            modal: {
              displayDetails: t['search.details'],
              resetButtonTitle: t['search.reset'],
              backButtonTitle: t['search.close'],
              noResultsText: t['search.nothing'],
              footer: {
                selectText: t['search.select'],
                navigateText: t['search.navigate'],
                closeText: t['search.leave'],
              },
            },
          },
        },
      },
    },
  };
}

/** Keeps Vue from evaluating `{{ }}`, and translates the labels that VitePress adds to a page's text. */
function finishHtml({ renderer }: MarkdownIt): void {
  const render = renderer.render.bind(renderer);
  renderer.render = (tokens, options, env) => {
    const t = TEXTS[env.relativePath?.startsWith('zh-CN/') === true ? 'zh-CN' : 'en'];
    return (['copy', 'copied', 'permalink'] as const).reduce(
      (html, key) => html.replaceAll(`="${TEXTS.en[key]}`, `="${t[key]}`),
      render(tokens, options, env).replaceAll('{{', '&#123;&#123;'),
    );
  };
}

/** Gives a page the app's Content Security Policy. That forbids inline scripts, so they move to one file. */
function applyPolicy(html: string, _file: string, { page, siteConfig }: RenderedPage): string {
  const inline = /<script(?: id="[^"]*")?>([^]*?)<\/script>/g;
  const code = Array.from(html.matchAll(inline), ([, script]) => script).join(';\n');
  const file = `assets/start.${createHash('sha256').update(code).digest('hex').slice(0, 8)}.js`;
  writeFileSync(join(siteConfig.outDir, file), code);
  const root = '../'.repeat(page.split('/').length - 1);
  const tags = `<meta http-equiv="Content-Security-Policy" content="${contentSecurityPolicy}"><script src="${root}${file}"></script>`;
  return html.replaceAll(inline, '').replace('<meta charset="utf-8">', `$&${tags}`);
}

export function manualConfig(settings: ManualSettings) {
  return {
    ...localeConfig('en', settings),
    // Unlike `locales`, this keeps one search index for both languages.
    additionalConfig: { '/zh-CN/': localeConfig('zh-CN', settings) },
    base: './',
    appearance: false,
    head: [['script', { id: 'theme' }, THEME_SCRIPT]],
    router: { prefetchLinks: false },
    markdown: {
      // Only what GitHub reads as Markdown. `<name>`, `{a: b}` and `:x:` stay text.
      html: false,
      attrs: false,
      emoji: false,
      container: false,
      snippet: false,
      include: false,
      linkify: false,
      anchor: { slugify: anchorOf },
      theme: { light: 'github-light-high-contrast', dark: 'github-dark-high-contrast' },
      config: finishHtml,
    },
    transformHtml: applyPolicy,
    // The search index is one large chunk, which loads when the search opens.
    vite: {
      logLevel: 'warn',
      build: { chunkSizeWarningLimit: 1_000 },
      plugins: [accessibleSearch, new LicenseNotices().emit()],
    },
  };
}
