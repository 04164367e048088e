/**
 * Counts acts that are lost when the page is reloaded or its browser is killed, while every core is busy with something else: it acts, reloads or
 * kills, and looks whether everything that was ever done is there, once. Run: `npx tsx scripts/check/reloads.ts --times 50`.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Browser, chromium, type Page } from '@playwright/test';
import { BROWSER_FLAGS, findBrowser } from '../browser/browser.ts';
import { skipFirstPage } from '../browser/skip-first-page.ts';

import { waitForWorld } from '../browser/moments.ts';
import { buildIfStale, serve } from '../cli/serve.ts';

/** So long may a session take to come back before it counts as lost. */
const BACK_MAX_IN_MS = 120_000;

interface Running {
  readonly page: Page;
  /** Ends the browser as a power cut would, its helpers included. */
  readonly kill: () => Promise<void>;
}

/** A browser with the profile of the one before; Playwright itself has no way to kill one. */
async function openBrowser(profile: string, url: string): Promise<Running> {
  const words = ['--headless=new', '--remote-debugging-port=0', `--user-data-dir=${profile}`, 'about:blank'];
  const child = spawn(findBrowser(), [...BROWSER_FLAGS, ...words], {
    detached: true,
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const browser = await chromium.connectOverCDP(await addressOf(child), { timeout: BACK_MAX_IN_MS });
  const context = browser.contexts()[0] ?? (await browser.newContext());
  await context.addInitScript(skipFirstPage);
  const page = context.pages()[0] ?? (await context.newPage());
  page.setDefaultTimeout(BACK_MAX_IN_MS);
  await page.goto(url);
  return { page, kill: () => killed(child, browser) };
}

function addressOf(child: ChildProcess): Promise<string> {
  return new Promise((found, failed) => {
    let said = '';
    child.once('exit', () => failed(new Error(`The browser ended by itself:\n${said}`)));
    child.stderr?.on('data', (text: Buffer) => {
      said += text.toString();
      const address = /DevTools listening on (ws:\S+)/.exec(said)?.[1];
      if (address !== undefined) found(address);
    });
  });
}

async function killed(child: ChildProcess, browser: Browser): Promise<void> {
  const ended = new Promise((gone) => child.once('exit', gone));
  if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL');
  await ended;
  await browser.close().catch(() => undefined);
}

/** Does something and waits only until it is carried out, as a person sees it. */
async function act(page: Page, line: string): Promise<void> {
  await waitForWorld(page);
  await page.evaluate((words) => window.__orrery.kubectl(words), line);
}

/** Everything that was done, on all branches. Waits until it is as much as `count`. */
async function linesBack(page: Page, count: number): Promise<readonly string[]> {
  await page
    .waitForFunction(
      (wanted) => {
        const branches = window.__orrery?.state.branches ?? [];
        return (
          new Set(branches.flatMap(({ journal }) => journal.map(({ action }) => JSON.stringify(action))))
            .size >= wanted
        );
      },
      count,
      { timeout: BACK_MAX_IN_MS },
    )
    .catch(() => undefined);
  return page.evaluate(() =>
    (window.__orrery?.state.branches ?? []).flatMap(({ journal }) =>
      journal.map(({ action }) => (action.kind === 'kubectl' ? action.line : action.kind)),
    ),
  );
}

async function main(): Promise<void> {
  const flag = process.argv.indexOf('--times');
  const times = flag === -1 ? 50 : Number(process.argv[flag + 1]);
  if (!Number.isInteger(times) || times < 1) throw new Error('--times takes a number from 1 on.');
  buildIfStale();
  const { server, url } = await serve(0);
  const profile = mkdtempSync(join(tmpdir(), 'orrery-reloads-'));
  const burners = Array.from({ length: availableParallelism() }, () =>
    spawn(process.execPath, ['-e', 'for (;;);'], { stdio: 'ignore' }),
  );
  const done: string[] = [];
  const lost = new Set<string>();
  const doubled = new Set<string>();
  let running = await openBrowser(profile, url);
  try {
    for (let i = 1; i <= times; i += 1) {
      const line = `kubectl get pods -l round=${i}`;
      await act(running.page, line);
      done.push(line);
      const isKilled = i % 2 === 0;
      if (isKilled) {
        await running.kill();
        running = await openBrowser(profile, url);
      } else await running.page.reload();
      const startedAtMs = performance.now();
      const back = await linesBack(running.page, done.length - lost.size);
      for (const wanted of done) {
        const found = back.filter((other) => other === wanted).length;
        if (found === 0) lost.add(wanted);
        if (found > 1) doubled.add(wanted);
      }
      const seconds = ((performance.now() - startedAtMs) / 1000).toFixed(1);
      console.log(
        `${i} ${isKilled ? 'killed' : 'reloaded'}: ${new Set(back).size} of ${done.length} acts back after ${seconds} s`,
      );
    }
  } finally {
    await running.kill();
    for (const burner of burners) burner.kill('SIGKILL');
    server.close();
    rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  }
  console.log(`${times} times: ${lost.size} acts lost, ${doubled.size} doubled`);
  process.exitCode = lost.size + doubled.size === 0 ? 0 : 1;
}

await main();
