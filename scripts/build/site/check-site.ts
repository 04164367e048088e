/** `npm run site:check` checks a whole built site. */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { chromium } from '@playwright/test';
import { exitWithUsage, parseCommandLine } from '../../../src/host/node/command-line.ts';
import { BROWSER_FLAGS, findBrowser } from '../../browser/browser.ts';
import { workerCount } from '../../check/worker-count.ts';
import { lessonFolders, readLessonFolder } from '../lesson-files.ts';
import { DIST_FLAG, siteUrlFor } from './command.ts';
import { linkProblemsIn } from './link-problems.ts';
import { pageProblemsOf, serveUnderSubPath } from './page-problems.ts';
import { htmlFilesIn } from './sitemap.ts';

const COMMAND = {
  name: 'npm run site:check --',
  operands: '[path]...',
  description:
    'Check every link of the built site. Then open its pages in a browser, or those whose paths start with an operand, and run axe.',
  flags: [DIST_FLAG, { name: 'links-only', description: 'Open no browser.' }],
} as const;

/** Each page is opened in one of these, in turn. */
const LOOKS = [
  { colorScheme: 'light', width: 1366 },
  { colorScheme: 'dark', width: 360 },
  { colorScheme: 'dark', width: 1366 },
  { colorScheme: 'light', width: 360 },
] as const;

const { values, positionals } = parseCommandLine(COMMAND);
const [dist, siteUrl] = [resolve(values.dist), siteUrlFor(COMMAND)];
if (!existsSync(join(dist, 'lessons')))
  exitWithUsage(COMMAND, `There is no site in ${dist}. Run "npm run build".`);
const files = htmlFilesIn(dist);
const unknown = positionals.find((path) => !files.some((file) => file.startsWith(path)));
if (unknown !== undefined) exitWithUsage(COMMAND, `No page's path starts with "${unknown}".`);

function report(problem: string): void {
  console.log(problem);
  process.exitCode = 1;
}

async function checkInBrowser(pages: readonly string[]): Promise<void> {
  const server = await serveUnderSubPath(dist);
  const browser = await chromium.launch({ executablePath: findBrowser(), args: BROWSER_FLAGS });
  const waiting = [...pages.entries()];
  const work = async () => {
    const page = await (await browser.newContext({ serviceWorkers: 'block' })).newPage();
    page.on('request', (request) => {
      if (request.url().startsWith('http') && !request.url().startsWith(server.url))
        report(`${page.url()}: it requests ${request.url()}`);
    });
    page.on(
      'response',
      (response) => response.status() >= 400 && report(`${page.url()}: ${response.url()} is missing`),
    );
    for (let next = waiting.shift(); next; next = waiting.shift()) {
      const [i, file] = next;
      const { colorScheme, width } = LOOKS[i % LOOKS.length] ?? LOOKS[0];
      await page.emulateMedia({ colorScheme });
      await page.setViewportSize({ width, height: 768 });
      await page.goto(server.url + file);
      for (const problem of await pageProblemsOf(page))
        report(`${file}, ${colorScheme}, ${width} px: ${problem}`);
    }
  };
  await Promise.all(Array.from({ length: workerCount() }, work)).finally(() =>
    Promise.all([browser.close(), server.close()]),
  );
  console.log(`Opened ${pages.length} pages.`);
}

const lessons = lessonFolders().map((folder) => readLessonFolder(folder).lesson);
const stepCounts = new Map(lessons.map(({ id, steps }) => [id, steps.length]));
for (const problem of linkProblemsIn({ dist, siteUrl, stepCounts })) report(problem);
console.log(`Checked the links of ${files.length} pages.`);

const isChosen = (file: string) =>
  positionals.length === 0 || positionals.some((path) => file.startsWith(path));
// The app has end-to-end tests of its own.
if (!values['links-only'])
  await checkInBrowser(files.filter((file) => file !== 'index.html' && isChosen(file)));
