/** WebKitGTK, which has Safari's engines, driven over WebDriver. It cannot do without a screen, so it gets one that nobody sees. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { DrivenBrowser } from './driven-browser.ts';
import { freePort } from './free-port.ts';
import { findProgram } from './programs.ts';
import { inputOver } from './webdriver-input.ts';

const HELP = `No WebKit here: WebKitWebDriver and Xvfb must be on the PATH. This helps:
  apt-get install webkit2gtk-driver xvfb   (Debian)`;
const START_IN_MS = 60_000;

export function findWebKit(): { readonly driver: string; readonly screen: string } {
  const [driver, screen] = [findProgram(['WebKitWebDriver']), findProgram(['Xvfb'])];
  if (driver === undefined || screen === undefined) throw new Error(HELP);
  return { driver, screen };
}

export async function openWebKit(): Promise<DrivenBrowser> {
  const programs = findWebKit();
  const home = mkdtempSync(join(tmpdir(), 'webkit-'));
  const screen = spawn(
    programs.screen,
    ['-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', '1440x900x24'],
    {
      stdio: ['ignore', 'pipe', 'ignore'],
    },
  );
  const started: ChildProcess[] = [screen];
  const close = async (): Promise<void> => {
    await Promise.all(started.map(stop));
    rmSync(home, { recursive: true, force: true, maxRetries: 5 });
  };
  try {
    // It says which display it took.
    const [display] = (await once(screen.stdout, 'data', { signal: AbortSignal.timeout(START_IN_MS) })) as [
      Buffer,
    ];
    const port = await freePort();
    const env = { ...process.env, HOME: home, DISPLAY: `:${display.toString().trim()}`, GDK_BACKEND: 'x11' };
    const driver = spawn(programs.driver, [`--port=${port}`], { stdio: 'ignore', env });
    started.push(driver);
    const root = `http://127.0.0.1:${port}`;
    await listening(driver, root);
    const { sessionId } = (await call('POST', `${root}/session`, { capabilities: {} })) as {
      sessionId: string;
    };
    const session = `${root}/session/${sessionId}`;
    await call('POST', `${session}/window/rect`, { x: 0, y: 0, width: 1440, height: 900 });
    return {
      open: async (url) => {
        await call('POST', `${session}/url`, { url });
      },
      run: (script) => call('POST', `${session}/execute/sync`, { script, args: [] }),
      ...inputOver((actions) => call('POST', `${session}/actions`, { actions })),
      screenshot: async () => Buffer.from(String(await call('GET', `${session}/screenshot`)), 'base64'),
      close: async () => {
        // A browser that has crashed has no session left to end.
        await call('DELETE', session).catch(() => undefined);
        await close();
      },
    };
  } catch (error) {
    await close();
    throw error;
  }
}

async function stop(program: ChildProcess): Promise<void> {
  if (program.exitCode === null && program.signalCode === null && program.kill()) await once(program, 'exit');
}

async function listening(driver: ChildProcess, root: string): Promise<void> {
  const untilMs = Date.now() + START_IN_MS;
  while (driver.exitCode === null && Date.now() < untilMs) {
    // oxlint-disable-next-line no-await-in-loop -- that is what waiting is
    if (await sleep(200).then(() => call('GET', `${root}/status`).catch(() => null))) return;
  }
  throw new Error('WebKitWebDriver did not start.');
}

async function call(method: string, address: string, words?: object): Promise<unknown> {
  const answer = await fetch(address, { method, ...(words && { body: JSON.stringify(words) }) });
  const { value } = (await answer.json()) as { readonly value: unknown };
  if (!answer.ok) throw new Error(`WebKit: ${JSON.stringify(value)}`);
  return value;
}
