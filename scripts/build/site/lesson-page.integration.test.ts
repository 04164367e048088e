import { JSDOM } from 'jsdom';
import { createElement as h } from 'react';
import { beforeAll, describe, expect, test } from 'vitest';
import { readLessonFile } from '../../../src/lessons/format/lesson-file.ts';
import type { Locale } from '../../../src/ui/kit/i18n.ts';
import { expectedAnswers, LESSONS } from '../lesson-files.ts';
import { lessonPath } from './addresses.ts';
import { catalog, type Entry } from './content/catalog.ts';
import { playLesson } from './content/play-lesson.ts';
import { withSiteTags } from './markup/app-page.tsx';
import { LessonPage } from './markup/lesson-page.tsx';
import { htmlOf } from './write-page.tsx';

const SITE_URL = 'https://example.org/orrery/';
const MARKUP = '<img src=x onerror=alert(1)>';

/** It has the views, evidence and offers that no built-in lesson uses. */
const ODD_LESSON = `minutes: 2
goal:
  - { object: pods/default/web, has: { status.phase: Running } }
steps:
  - question: intro
    view: architecture
    layer: control
  - predict: phase
    choose: [Pending, Running]
    answer: { field: status.phase, of: pods/default/web, at: running }
  - break: offer
    offer:
      - { text: create, kubectl: "run web --image=nginx:1.27; echo '${MARKUP}'" }
      - { text: stop, stop: kube-scheduler/cp-1 }
  - say: running
    until: { object: pods/default/web, has: { status.phase: Running } }
    view: objects
    subjects: [pods/default/web]
  - say: evidence
    show:
      - { table: "pods/default/*", mark: [Running] }
      - { graph: pods/default/web, mark: [spec.terminationGracePeriodSeconds] }
  - check: who
    click: part
    answer: { sender: { message: POST, about: "*/pods/web/binding" } }
  - end: summary
--- en
# Title ${MARKUP}

Subtitle "${MARKUP}"

## intro
What about \`${MARKUP}\` and </style>${MARKUP}?
${['phase', 'phase.after', 'offer', 'create', 'stop', 'running', 'evidence', 'who', 'who.after', 'summary'].map((id) => `\n## ${id}\nText of ${id}.\n`).join('')}`;

async function pagesOf(entry: Entry): Promise<Readonly<Record<Locale, Document>>> {
  const { steps } = await playLesson(entry.lesson as NonNullable<Entry['lesson']>);
  const address = { path: lessonPath(entry.id), siteUrl: SITE_URL };
  const pageIn = (locale: Locale) =>
    new JSDOM(htmlOf(h(LessonPage, { entry, steps: steps[locale] }), address, locale)).window.document;
  return { en: pageIn('en'), 'zh-CN': pageIn('zh-CN') };
}

const textsIn = (page: Document, selector: string): readonly string[] =>
  [...page.querySelectorAll(selector)].map(({ textContent }) => textContent);

const attributeIn = (page: Document, selector: string, name = 'href') =>
  page.querySelector(selector)?.getAttribute(name);

describe('a built-in lesson', () => {
  const entry = catalog().find(({ id }) => id === 'rolling-update') as Entry;
  let pages: Awaited<ReturnType<typeof pagesOf>>;
  beforeAll(async () => {
    pages = await pagesOf(entry);
  });

  test.each(['en', 'zh-CN'] as const)('has all of its texts in %s, and no code or placeholder', (locale) => {
    const page = pages[locale];
    const shown = `${textsIn(page, 'main').join()} ${attributeIn(page, '[name=description]', 'content')}`;
    const missing = Object.entries(entry.lesson?.texts[locale].said ?? {}).flatMap(([id, { what, why }]) =>
      // These label the presenter's progress bar and a button.
      id.endsWith('.name') || id === 'ship-it'
        ? []
        : [what, why].filter(
            (text) => !shown.includes(text.replaceAll('`', '').replace('{image}', 'nginx:1.28')),
          ),
    );
    expect(missing).toEqual([]);
    expect(shown).not.toMatch(/\bsite\.[a-z]|\blesson\.rolling|\{\w+\}/);
  });

  test('marks the answers that the run gives', () =>
    expect(textsIn(pages.en, '.right summary')).toEqual(expectedAnswers(`${LESSONS}/rolling-update`)));

  test('draws each step in two layouts, unless the picture is repeated', () => {
    expect(textsIn(pages.en, '#one-more .wide text')).toContain('maxSurge 1');
    expect(textsIn(pages.en, '#one-more .narrow text')).toContain('maxSurge 1');
    expect(textsIn(pages.en, '#how-many-old .picture')).toEqual([]);
    expect(new Set(textsIn(pages.en, '#back-again .dial .picture .wide')).size).toBe(4);
  });

  test('shows a changed file as a diff, and a solution in a fold', () => {
    expect(textsIn(pages.en, '#one-more :is(del, ins)').map((line) => line.trim())).toEqual([
      'image: nginx:1.27',
      'image: nginx:1.28',
    ]);
    expect(textsIn(pages.en, '#way-out details .command code')).toEqual([
      'kubectl rollout undo deployment/shop',
    ]);
  });

  test('shows a warning at the step by which it was printed, but no mere confirmation', () => {
    expect(textsIn(pages.en, '#rolled-back samp').join()).toMatch(/^Warning: resource deployments\/shop/);
    expect(textsIn(pages.en, '#one-may-go samp, #one-more samp')).toEqual([]);
  });

  test('links to the player, its neighbours and the docs in its own language', () => {
    const page = pages['zh-CN'];
    expect(attributeIn(page, '#one-more .open')).toBe('../../../?lang=zh-CN#rolling-update:3');
    expect(attributeIn(page, '[rel=next]')).toBe('../more-people-more-pods/');
    expect(attributeIn(page, '.language')).toBe('../../../lessons/rolling-update/');
    expect(attributeIn(page, '.summary .related a')).toMatch('https://kubernetes.io/zh-cn/docs/');
    expect(attributeIn(page, '[rel=canonical]')).toBe(`${SITE_URL}zh-CN/lessons/rolling-update/`);
    expect(attributeIn(page, 'link[hreflang=en]')).toBe(`${SITE_URL}lessons/rolling-update/`);
  });
});

describe('a lesson with other views and with markup in its texts', () => {
  let page: Document;
  beforeAll(async () => {
    const { lesson, problems } = readLessonFile('odd', 'odd.lesson', ODD_LESSON);
    expect(problems).toEqual([]);
    const [title, line] = [lesson.texts.en.title, lesson.texts.en.line].map((en) => ({ en, 'zh-CN': en }));
    page = (await pagesOf({ ...catalog()[1], id: 'odd', title, line, lesson } as Entry)).en;
  });

  test('keeps text as text', () => {
    expect(page.querySelectorAll('img')).toHaveLength(0);
    for (const selector of ['title', 'h1', '#intro h2 code', '#offer .command code', '#running samp'])
      expect(textsIn(page, selector).join(), selector).toContain(MARKUP);
  });

  test('has something to see for every view', () => {
    expect(textsIn(page, '#intro .wide text')).toContain('Worker nodes');
    expect(textsIn(page, '#running .wide text').join()).toContain('web');
    expect(textsIn(page, '#evidence mark').join()).toMatch(/^web +1\/1 +Running/);
    expect(textsIn(page, '#evidence .file pre').join()).toContain('spec.terminationGracePeriodSeconds: 30');
  });

  test('lists what can be clicked or chosen in the player', () => {
    expect(textsIn(page, '#who .right summary')).toEqual(['kube-scheduler']);
    expect(textsIn(page, '#who .wrong summary')).toContain('kubelet');
    expect(textsIn(page, '#offer details .action')).toEqual(['Fault: kube-scheduler/cp-1 stopped']);
  });
});

test("the app's page gets its tags once, however often the site is built", () => {
  const html = '<html><head></head><body><noscript></noscript></body></html>';
  const tagged = withSiteTags(html, SITE_URL);
  expect(tagged).toContain(`<meta property="og:image" content="${SITE_URL}site/architecture.png"/>`);
  expect(tagged).toMatch(/<noscript>.*href="zh-CN\/lessons\/".*href="manual\/zh-CN\/".*<\/noscript>/);
  expect(withSiteTags(tagged, undefined)).toBe(withSiteTags(html, undefined));
  expect(withSiteTags(html, undefined)).not.toContain('og:image');
});
