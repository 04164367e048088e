/** Renders every step of a lesson onto one contact sheet. */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Lesson } from '../../src/lessons/format/lesson.ts';
import type { SessionState } from '../../src/ui/session/state.ts';
import { playLessonSteps } from '../browser/lesson-steps.ts';
import type { PageHarness } from '../browser/page.ts';
import { drawnSubjects } from '../browser/subject-problems.ts';
import { textProblems } from '../browser/text-problems.ts';
import { type Screenshot, saveContactSheet } from './contact-sheet.ts';

const COLUMNS = 3;
/** Cards and the camera move for a moment after a step. */
const SETTLE_IN_MS = 300;

export interface LessonSheetOptions {
  readonly folder: string;
  readonly size: { readonly width: number; readonly height: number };
  readonly look: Pick<SessionState, 'theme' | 'locale'>;
  readonly isPresenting: boolean;
  /** For a lesson that is not built in. */
  readonly file?: string | undefined;
}

/** Writes `ID.png`, and each step's screenshot and available subjects to `ID/`. Returns the problems. */
export async function renderLessonSheet(
  harness: PageHarness,
  lesson: Lesson,
  { folder, size, look, isPresenting, file }: LessonSheetOptions,
): Promise<readonly string[]> {
  const own = join(folder, lesson.id);
  rmSync(own, { recursive: true, force: true });
  const page = await harness.open(
    { reducedMotion: 'reduce', viewport: size },
    async (blank) => {
      await blank.route(
        ({ pathname }) => pathname === '/own.lesson',
        (route) => route.fulfill({ path: file }),
      );
    },
    file ? '/?lesson=own.lesson' : `/#${lesson.id}@1`,
  );
  const shots: Screenshot[] = [];
  const found: string[] = [];
  try {
    await page.locator('[data-step]').waitFor({ state: 'attached', timeout: 180_000 });
    if (isPresenting) await page.keyboard.press('p');
    await page.evaluate((change) => window.__orrery.set(change), look);
    await playLessonSteps(page, lesson, async ({ text }, missing) => {
      // Steps are taken without motion, but reduced motion also draws messages differently.
      await page.evaluate(() => window.__orrery.set({ reducedMotion: false }));
      await page.locator('[data-dial][aria-busy="true"]').waitFor({ state: 'detached', timeout: 180_000 });
      await page.waitForTimeout(SETTLE_IN_MS);
      const caption = `${shots.length + 1}-${text}`;
      const png = await page.screenshot({ path: join(own, `${caption}.png`), animations: 'disabled' });
      writeFileSync(join(own, `${caption}.txt`), `${(await drawnSubjects(page)).join('\n')}\n`);
      const problems = [...missing, ...(await textProblems(page))];
      await page.evaluate(() => window.__orrery.set({ reducedMotion: true }));
      found.push(...problems.map((problem) => `${caption}: ${problem}`));
      shots.push({ caption, png, widthInPx: size.width, hasProblems: problems.length > 0 });
    });
  } catch (error) {
    found.push(error instanceof Error ? error.message : String(error));
  }
  const rows = Array.from({ length: Math.ceil(shots.length / COLUMNS) }, (_, row) =>
    shots.slice(row * COLUMNS, (row + 1) * COLUMNS),
  );
  if (rows.length > 0) await saveContactSheet(page, rows, `${own}.png`);
  await page.context().close();
  return found;
}
