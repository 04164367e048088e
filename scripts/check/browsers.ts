/** `npm run browsers`: plays the main job in several browsers at once, against the served build. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseCommandLine } from '../../src/host/node/command-line.ts';
import { ALL_BROWSERS, type BrowserKind, browsersNamed } from '../browser/browser-kinds.ts';
import { FIRST_POD, type JobStep, MAIN_JOB, TEACHERS_JOB } from '../browser/main-job.ts';
import { PageUser } from '../browser/page-user.ts';
import { buildIfStale, serve } from '../cli/serve.ts';

const SCREENSHOTS = join(import.meta.dirname, '../../test-results/browsers');

const { values } = parseCommandLine({
  name: 'npm run browsers --',
  description: 'Play the main job in real browsers. Each step leaves a screenshot in test-results/browsers.',
  flags: [
    { name: 'in', value: 'LIST', default: ALL_BROWSERS, description: 'The browsers, separated by commas.' },
    { name: 'url', value: 'URL', description: 'A copy that is already served, instead of this build.' },
    { name: 'all', description: 'Also present a demo and export pictures.' },
    { name: 'first-pod', description: 'Play only the first Pod.' },
  ],
} as const);

/** Returns whether every step worked. */
async function play(
  { title, launch }: BrowserKind,
  steps: readonly JobStep[],
  address: string,
): Promise<boolean> {
  const browser = await launch();
  const user = new PageUser(browser);
  try {
    for (const [index, { name, run }] of steps.entries()) {
      const startedAtMs = Date.now();
      const problem = await run(user, address).then(() => '', String);
      const seconds = ((Date.now() - startedAtMs) / 1000).toFixed(1);
      console.log(`${problem === '' ? '✓' : '✗'} ${title}: ${name} (${seconds} s) ${problem}`.trim());
      writeFileSync(join(SCREENSHOTS, `${title}-${index + 1}.png`), await browser.screenshot());
      if (problem !== '') return false;
    }
    return true;
  } finally {
    await browser.close();
  }
}

const kinds = browsersNamed(values.in);
const job = values['first-pod'] ? [FIRST_POD] : [...MAIN_JOB, ...(values.all ? TEACHERS_JOB : [])];
if (values.url === undefined) buildIfStale();
const { server, url } = values.url === undefined ? await serve(0) : { server: undefined, url: values.url };
mkdirSync(SCREENSHOTS, { recursive: true });
const results = await Promise.allSettled(kinds.map((kind) => play(kind, job, url)));
for (const result of results) if (result.status === 'rejected') console.error(result.reason);
server?.close();
process.exitCode = results.every((result) => result.status === 'fulfilled' && result.value) ? 0 : 1;
