/** Drives Labs mode in a browser, for tests, screenshots and benchmarks. */
import type { Page } from '@playwright/test';
import type { Lab } from '../../src/labs/format/lab.ts';
import type { labsStore } from '../../src/ui/labs/state/store.ts';
import type { LabRun } from '../../src/ui/labs/state/run.ts';

declare global {
  interface Window {
    __orreryLabs?: typeof labsStore;
  }
}

/** Resolves when the terminal or the starter code is ready and the live checks have their first results. */
export async function waitForLab(page: Page): Promise<void> {
  await page
    .locator(
      '[data-lab-workspace][aria-busy="false"] :is(.xterm-helper-textarea, .cm-content[data-language="javascript"])',
    )
    .waitFor({ state: 'attached', timeout: 120_000 });
  await page.waitForFunction(() => document.querySelector('[data-check][data-state="checking"]') === null);
}

export async function openLab(page: Page, id: string, query = '&seed=1'): Promise<void> {
  await page.goto(`/?lab=${id}${query}`);
  await waitForLab(page);
}

/** Opens a run that has not been started, the way a reload does. */
export async function openRun(page: Page, run: LabRun): Promise<void> {
  await page.goto('/?mode=labs');
  await page.evaluate((given) => {
    const tasks = given.labs.map(() => ({ attempt: { actions: [], endUs: 0 } }));
    const saved = { key: 'test', run: given, tasks, current: 0, deadlineInMs: null, savedAtInMs: 0 };
    localStorage.setItem('kube-orrery.lab-run.test', JSON.stringify(saved));
  }, run);
  await page.goto('/?mode=labs&run=test');
  await waitForLab(page);
}

export function currentLab(page: Page): Promise<Lab> {
  return page.evaluate(() => {
    const state = window.__orreryLabs?.getState();
    const lab = state?.tasks[state.current]?.lab;
    if (lab === undefined) throw new Error('No lab is open.');
    return lab;
  });
}

/** Runs a line in the lab's terminal, and lets simulated time pass. */
export function runInLab(page: Page, line: string, waitInUs = 10_000_000): Promise<void> {
  return page.evaluate(
    async ([text, durationInUs]) => {
      const session = window.__orreryLabs?.getState().session;
      if (session === null || session === undefined) throw new Error('No lab is open.');
      await session.kubectl(text);
      while (session.playhead.isActing) await new Promise(requestAnimationFrame);
      const untilUs = Math.floor(session.playhead.us) + durationInUs;
      await session.waitForFrontier(untilUs);
      session.playhead.seek(untilUs);
    },
    [line, waitInUs] as const,
  );
}

/** Runs the commands of the reference solution. */
export async function solveLab(page: Page): Promise<void> {
  for (const { clue, solutions } of (await currentLab(page)).problems) {
    if (clue !== null) await runInLab(page, clue.line);
    for (const step of solutions[0] ?? []) if (step.kind === 'run') await runInLab(page, step.line.trim());
  }
}
