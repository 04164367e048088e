import { expect, type Locator, type Page } from '@playwright/test';
import { pasteInto } from '../../scripts/browser/paste.ts';
import { omitsKubectl } from '../../src/kube/cli/shell-commands.ts';
import { actionCount, engineIdle } from './time.ts';

/** What the first terminal session shows, as a screen reader finds it. */
export function terminalOf(page: Page): Locator {
  return page.locator('[data-session="t1"] .xterm-accessibility-tree');
}

/** Virtual time within which a command of a journey has surely ended. */
const PATIENCE_IN_US = 600_000_000;

/** Enters a line in the terminal. It is pasted, because drawing a frame for each key takes seconds without a GPU. */
export async function typeLine(page: Page, line: string): Promise<void> {
  const tab = page.getByRole('tab', { name: 'Terminal', exact: true });
  if ((await tab.getAttribute('aria-selected')) !== 'true') await tab.click();
  await page.getByRole('textbox', { name: 'Type a kubectl command.' }).evaluate(pasteInto, line);
  await page.keyboard.press('Enter');
}

/** Types a line, has the engine compute until the command has ended, and pauses there; answers what it printed. */
export async function runInTerminal(page: Page, line: string): Promise<string> {
  const before = await actionCount(page);
  await typeLine(page, line);
  // The same line may have been typed before: what came of this one is here when an answer that was asked for later is.
  await expect.poll(() => actionCount(page), { intervals: [50] }).toBeGreaterThan(before);
  await engineIdle(page);
  const asked = omitsKubectl(line) ? `kubectl ${line}` : line;
  return page.evaluate(
    async ({ words, patienceInUs }) => {
      const session = window.__orrery;
      /** What the terminal says from this line on; nothing as long as the engine has not taken it. */
      const told = () => {
        const lines = session.trace.logsOf('t1', session.trace.frontierUs);
        const asking = lines.findLastIndex(({ stream, text }) => stream === 'prompt' && text === words);
        return asking === -1 ? [] : lines.slice(asking);
      };
      while (told().length === 0)
        await new Promise((goOn) => {
          setTimeout(goOn, 20);
        });
      session.playhead.pause();
      const beganUs = told()[0]?.atUs ?? 0;
      const ending = () => told().findIndex(({ stream }) => stream === 'exit');
      while (ending() === -1) {
        const { frontierUs } = session.trace;
        if (frontierUs > beganUs + patienceInUs) throw new Error(`${words} does not end`);
        await session.waitForFrontier(frontierUs + 5_000_000);
      }
      const printed = told().slice(1, ending());
      session.playhead.seek(told()[ending()]?.atUs ?? 0);
      return printed.map(({ text }) => text).join('\n');
    },
    { words: asked, patienceInUs: PATIENCE_IN_US },
  );
}

/** The folded terminal. */
export const promptOf = (page: Page): Locator => page.getByRole('region', { name: 'Command line' });

export async function typeInPrompt(page: Page, line: string): Promise<void> {
  await promptOf(page).getByRole('textbox').fill(line);
  await page.keyboard.press('Enter');
}
