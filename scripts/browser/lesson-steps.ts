/** Plays a running lesson step by step, as a clicker does. */
import type { Page } from '@playwright/test';
import type { Lesson, LessonStep } from '../../src/lessons/format/lesson.ts';
import { motionProblems } from './motion-problems.ts';
import { subjectProblems } from './subject-problems.ts';

const STEP_TIMEOUT_IN_MS = 120_000;
/** A view may still be loading or laying itself out. */
const VIEW_ATTEMPTS = 12;
const ATTEMPT_INTERVAL_IN_MS = 250;

function waitForStep(page: Page, { text }: LessonStep): Promise<unknown> {
  return page.waitForFunction(
    (wanted) => {
      const { playing, searching } = window.__orrery.state;
      return (
        !playing && !searching && document.querySelector('[data-step]')?.getAttribute('data-step') === wanted
      );
    },
    text,
    { timeout: STEP_TIMEOUT_IN_MS, polling: 50 },
  );
}

async function goOn(page: Page, from: LessonStep): Promise<void> {
  // In Present the key first reveals an answer, so the playhead is asked directly.
  const isPresenting = await page.evaluate(() => {
    const { state, playhead } = window.__orrery;
    if (state.presenting !== null) playhead.step(1, 'storyStep');
    return state.presenting !== null;
  });
  if (isPresenting) return;
  await page.keyboard.press('PageDown');
  // At a task, the first press only asks for confirmation.
  if (from.kind === 'try') await page.keyboard.press('PageDown');
}

async function settledSubjectProblems(page: Page): Promise<readonly string[]> {
  await page.waitForFunction(
    () => document.querySelector('[class*="_loading_"], [data-xray] [aria-busy="true"]') === null,
  );
  let problems = await subjectProblems(page);
  for (let attempt = 1; attempt < VIEW_ATTEMPTS && problems.length > 0; attempt += 1) {
    await page.waitForTimeout(ATTEMPT_INTERVAL_IN_MS);
    problems = await subjectProblems(page);
  }
  return problems;
}

/** Starts at the lesson's first step. `visit` gets each step with what the page fails to show or to move. */
export async function playLessonSteps(
  page: Page,
  { steps }: Lesson,
  visit: (step: LessonStep, problems: readonly string[]) => Promise<void> | void,
): Promise<void> {
  await page.evaluate(() => {
    window.__orrery.playhead.pause();
    window.__orrery.playhead.setSpeed(100);
  });
  for (const [i, step] of steps.entries()) {
    const before = steps[i - 1];
    if (before !== undefined) await goOn(page, before);
    await waitForStep(page, step).catch((cause: unknown) => {
      throw new Error(`The lesson did not reach the step "${step.text}".`, { cause });
    });
    const missing = await settledSubjectProblems(page);
    await visit(step, [...missing, ...(await motionProblems(page))]);
  }
}
