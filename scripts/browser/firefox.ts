/**
 * A Firefox without a window and without a network, driven over Marionette, its own remote control: Playwright has only a Firefox that it builds itself.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { DrivenBrowser } from './driven-browser.ts';
import { findProgram } from './programs.ts';
import { inputOver } from './webdriver-input.ts';

const NAMES = ['firefox-esr', 'firefox'];
const HELP = `No Firefox here. One of these helps:
  apt-get install firefox-esr              (Debian)
  FIREFOX_PATH=/path/to/firefox            (one you have)`;
const START_IN_MS = 120_000;

const SETTINGS: Readonly<Record<string, boolean | number>> = {
  // Any free port.
  'marionette.port': 0,
  'app.normandy.enabled': false,
  'datareporting.policy.dataSubmissionEnabled': false,
  'toolkit.telemetry.enabled': false,
};

export function findFirefox(): string {
  const found = findProgram(NAMES, process.env['FIREFOX_PATH']);
  if (found === undefined) throw new Error(HELP);
  return found;
}

export async function openFirefox(): Promise<DrivenBrowser> {
  const program = findFirefox();
  const profile = mkdtempSync(join(tmpdir(), 'firefox-'));
  const lines = Object.entries(SETTINGS).map(([name, value]) => `user_pref("${name}", ${value});\n`);
  writeFileSync(join(profile, 'user.js'), lines.join(''));
  const browser = spawn(
    program,
    ['--headless', '--offline', '--marionette', '--no-remote', '--profile', profile, 'about:blank'],
    {
      stdio: 'ignore',
      env: { ...process.env, HOME: profile, MOZ_HEADLESS_WIDTH: '1440', MOZ_HEADLESS_HEIGHT: '900' },
    },
  );
  const close = async (): Promise<void> => {
    if (browser.exitCode === null && browser.kill()) await once(browser, 'exit');
    rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  };
  try {
    const wire = connect(await portOf(browser, join(profile, 'MarionetteActivePort')), '127.0.0.1');
    const call = caller(wire);
    await call('WebDriver:NewSession', { capabilities: { alwaysMatch: { pageLoadStrategy: 'none' } } });
    return {
      open: async (url) => {
        await call('WebDriver:Navigate', { url });
      },
      run: (script) => call('WebDriver:ExecuteScript', { script, args: [] }),
      ...inputOver((actions) => call('WebDriver:PerformActions', { actions })),
      screenshot: async () =>
        Buffer.from(String(await call('WebDriver:TakeScreenshot', { full: false })), 'base64'),
      close: async () => {
        wire.destroy();
        await close();
      },
    };
  } catch (error) {
    await close();
    throw error;
  }
}

/** Firefox writes down which port it took. */
async function portOf(browser: ChildProcess, file: string): Promise<number> {
  const untilMs = Date.now() + START_IN_MS;
  while (browser.exitCode === null && Date.now() < untilMs) {
    const port = existsSync(file) ? Number(readFileSync(file, 'utf8')) : 0;
    if (port > 0) return port;
    // oxlint-disable-next-line no-await-in-loop -- that is what waiting is
    await sleep(200);
  }
  throw new Error('Firefox did not start.');
}

type Call = (command: string, words: object) => Promise<unknown>;
type Answer = readonly [kind: 1, id: number, error: { readonly message: string } | null, result: unknown];

/** Marionette's messages are JSON with their length in bytes before them: `23:[0,1,"…",{…}]`. */
function caller(wire: Socket): Call {
  const waiting = new Map<number, (answer: Answer) => void>();
  let heard: Buffer = Buffer.alloc(0);
  let lastId = 0;
  wire.on('data', (more: Buffer) => {
    heard = Buffer.concat([heard, more]);
    for (let start = heard.indexOf(':') + 1; start > 0; start = heard.indexOf(':') + 1) {
      const end = start + Number(heard.subarray(0, start - 1).toString());
      if (heard.length < end) return;
      const message = JSON.parse(heard.subarray(start, end).toString()) as Answer | object;
      heard = heard.subarray(end);
      // Its first words are a greeting.
      if (Array.isArray(message)) waiting.get(message[1] as number)?.(message as unknown as Answer);
    }
  });
  return (command, words) =>
    new Promise((done, failed) => {
      lastId += 1;
      const id = lastId;
      waiting.set(id, ([, , error, result]) => {
        waiting.delete(id);
        if (error !== null) failed(new Error(`Firefox: ${error.message}`));
        else done((result as { readonly value?: unknown } | null)?.value);
      });
      const text = JSON.stringify([0, id, command, words]);
      wire.write(`${Buffer.byteLength(text)}:${text}`);
    });
}
