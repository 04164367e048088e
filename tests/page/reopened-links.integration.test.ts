/** "Everyone, click my link again": the teacher's moment is on screen, and the student's work is one click away. */
import { expect, test } from 'vitest';
import { openPage, TestBrowser } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { shareLink } from './support/controls.ts';
import { openPaused } from './support/paused.ts';
import { expectPlace } from './support/places.ts';
import { buttonOf } from './support/regions.ts';
import { advanceBy, goToInstant, hashesAt, nowUs, runAndAdvance } from './support/time.ts';

const TEACHERS = 'kubectl create deployment shop --image=nginx:1.27';
const STUDENTS = 'kubectl scale deploy shop --replicas=5';

/** Its branch has the name that the student's first fork gets. */
async function teachersMoment() {
  const page = await openPaused();
  await page.finish(page.session.reset());
  await runAndAdvance(page, TEACHERS, 5_000_000);
  return { link: await shareLink(page), hashes: await hashesAt(page, nowUs(page)) };
}

function linesOf({ session: { state } }: TestPage) {
  const { journal = [] } = state.branches.find(({ id }) => id === state.branch) ?? {};
  return journal.map(({ action }) => (action.kind === 'kubectl' ? action.line : action.kind));
}

const offerOf = (page: TestPage) => buttonOf(page, 'Go to my changes');

async function expectShown(page: TestPage, lines: readonly string[], atUs: number): Promise<void> {
  await page.eventually(() => [linesOf(page), nowUs(page)]).toEqual([lines, atUs]);
  await expectPlace(page, 'playground');
}

async function paste(page: TestPage, link: string): Promise<void> {
  await page.input(() => page.session.set({ overlay: 'share' }));
  await page.getByRole('textbox', { name: 'Open a link or code' }).fill(link);
  await page.getByRole('button', { name: 'Open', exact: true }).click();
  await expect(page.getByRole('dialog')).toHaveCount(0);
}

const WAYS = {
  'a new page': async (page: TestPage, link: string) => {
    await page.close();
    await page.goto(link);
  },
  'the same page': (page: TestPage, link: string) =>
    page.input(() => (page.window.location.hash = new URL(link).hash)),
  'the dialog': paste,
};

test.each([
  ['a new page', 'a new page', false],
  ['a new page', 'a new page', true],
  ['a new page', 'the same page', false],
  ['a new page', 'the same page', true],
  ['a new page', 'the dialog', false],
  ['a new page', 'the dialog', true],
  ['the dialog', 'the dialog', false],
] as const)(
  'a link from %s, opened again in %s, shows its moment and offers the changes (left in between: %s)',
  async (first, again, leaves) => {
    const { link, hashes } = await teachersMoment();
    const page = await openPaused();
    await WAYS[first](page, link);
    await expectShown(page, [TEACHERS], hashes.atUs);
    await expect(offerOf(page)).toHaveCount(0);
    await runAndAdvance(page, STUDENTS, 4_000_000);
    const changedUs = nowUs(page);
    const branchCount = page.session.state.branches.length;
    if (leaves) await page.finish(page.session.openOwn('standard'));

    for (let i = 0; i < 3; i += 1) {
      await WAYS[again](page, link);
      await expectShown(page, [TEACHERS], hashes.atUs);
      await expect(offerOf(page)).toBeVisible();
      await expect(buttonOf(page, 'Return to that session')).toHaveCount(0);
      expect(page.session.state.branches).toHaveLength(branchCount + 1);
      if (i === 0) await advanceBy(page, 1_000_000);
    }
    expect(await hashesAt(page, hashes.atUs)).toEqual(hashes);

    await offerOf(page).click();
    await expectShown(page, [TEACHERS, STUDENTS], changedUs);
    await expect(offerOf(page)).toHaveCount(0);
    await page.reload();
    await expectShown(page, [TEACHERS, STUDENTS], changedUs);
    await WAYS[again](page, link);
    await expectShown(page, [TEACHERS], hashes.atUs);
    expect(page.session.state.branches).toHaveLength(branchCount + 1);
  },
);

test('a second tab stays on the moment when the tab with the changes closes, and then offers them', async () => {
  const { link, hashes } = await teachersMoment();
  const browser = new TestBrowser();
  const first = await browser.open(link);
  await expectShown(first, [TEACHERS], hashes.atUs);
  await runAndAdvance(first, STUDENTS, 4_000_000);
  const second = await browser.open(link);
  await expectShown(second, [TEACHERS], hashes.atUs);
  await expect(second.getByRole('status').filter({ hasText: 'open in another tab' })).toBeVisible();

  await first.close();
  await expect(offerOf(second)).toBeVisible();
  await expectShown(second, [TEACHERS], hashes.atUs);
  await offerOf(second).click();
  await second.eventually(() => linesOf(second)).toEqual([TEACHERS, STUDENTS]);
});

test('a bookmark is kept when it is the only change', async () => {
  const { link, hashes } = await teachersMoment();
  const page = await openPage(link);
  await expectShown(page, [TEACHERS], hashes.atUs);
  await page.input(() => page.session.mark('look here'));
  await WAYS['a new page'](page, link);
  await expect(buttonOf(page, /^look here, marked at /)).toBeVisible();
  await expect(offerOf(page)).toHaveCount(0);
});

test('the branch menu has no name twice', async () => {
  const { link, hashes } = await teachersMoment();
  const page = await openPage(link);
  await expectShown(page, [TEACHERS], hashes.atUs);
  await goToInstant(page, hashes.atUs - 1_000_000);
  await runAndAdvance(page, STUDENTS, 1_000_000);
  await buttonOf(page, /^Branch: branch-2 \(2\)/).click();
  await expect(page.getByRole('menuitem', { name: /^branch-2 ?original/ })).toBeVisible();
});

test('a link to a moment in a lesson returns to it, and the student’s run stays in the lesson', async () => {
  const teacher = await openPage('/#first-pod:3');
  await expectPlace(teacher, 'lesson');
  const [link, lines, atUs] = [await shareLink(teacher), linesOf(teacher), nowUs(teacher)];
  const page = await openPage(link);
  await expectPlace(page, 'lesson');
  await runAndAdvance(page, 'kubectl create configmap mine', 1_000_000);

  await WAYS['a new page'](page, link);
  await expectPlace(page, 'lesson');
  await page.eventually(() => [linesOf(page), nowUs(page)]).toEqual([lines, atUs]);
  await offerOf(page).click();
  await page.eventually(() => linesOf(page)).toContain('kubectl create configmap mine');
  await expectPlace(page, 'lesson');
});
