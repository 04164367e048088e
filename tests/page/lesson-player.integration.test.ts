import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { LESSONS } from '../../scripts/build/lesson-files.ts';
import { findOverlay } from '../../src/ui/session/canvas.ts';
import { openPage, PLAYGROUND } from './driver/test-browser.ts';
import { builtInLesson, openLessonFromPalette, runningLesson, stepLessonTo } from './support/lessons.ts';
import { choose, expectPlace } from './support/places.ts';
import { terminalOf, typeLine } from './support/terminal.ts';
import { runAndAdvance } from './support/time.ts';

const WITHOUT_MOTION = { media: ['prefers-reduced-motion: reduce'] };

test('a lesson is found by its question, answered on the map, left and resumed, also after a reload', async () => {
  const page = await openPage('/?mode=playground');
  const caption = page.getByRole('region', { name: 'What happens and why' });
  await page.getByRole('radio', { name: 'Learn' }).click();
  await page.getByRole('searchbox').fill('What happens after I press Enter on kubectl run?');
  await page.getByRole('button', { name: /^Your first Pod: from kubectl run to Running/ }).click();
  await expect(caption).toContainText('What does the cluster do when you run this command?');
  page.session.playhead.setSpeed(100);
  const answers = page.getByRole('group', { name: /^Which component will start the container/ });
  await expect(answers.getByRole('button', { name: 'etcd' })).toBeVisible();
  await answers.getByRole('button', { name: 'kube-scheduler' }).click();
  const feedback = page.getByRole('group', { name: 'What happened' });
  await expect(feedback).toContainText(/only chooses a node\. The kubelet on node-\d started it\./);
  await expect(caption).toContainText('web is Running.');

  await page.getByRole('button', { name: 'Exit lesson' }).click();
  await expectPlace(page, 'learn');
  await choose(page, 'Playground');
  await expectPlace(page, 'playground');
  await expect(runningLesson(page)).toHaveCount(0);
  await page.finish(page.session.kubectl('kubectl delete pod web'));
  await page.getByRole('button', { name: 'Back to the lesson' }).click();
  await expect(feedback).toBeVisible();

  await page.reload();
  await feedback.getByRole('button', { name: /^Test it: / }).click();
  const detour = page.getByRole('group', { name: 'A short detour' });
  await expect(detour).toBeVisible();
  await expect(caption).toHaveAttribute('data-caption', /^lesson\./);
  await detour.getByRole('button', { name: 'Back to the lesson' }).click();
  await feedback.getByRole('button', { name: 'Continue' }).click();
  await page.getByRole('button', { name: 'Run “ngnix”' }).click();
  page.session.playhead.setSpeed(100);
  await expect(caption).toContainText('bad-image cannot start');
});

test('an answer counts in the lesson’s result without a click on Continue', async () => {
  const page = await openPage(PLAYGROUND);
  await openLessonFromPalette(page, builtInLesson('first-pod'));
  page.session.playhead.setSpeed(100);
  const answers = page.getByRole('group', { name: /^Which component will start the container/ });
  await answers.getByRole('button', { name: 'etcd' }).click();
  await expect(page.getByRole('group', { name: 'What happened' })).toBeVisible();
  await page.getByRole('button', { name: 'Exit lesson' }).click();
  await page.getByRole('searchbox').fill('What happens after I press Enter on kubectl run?');
  await page.getByRole('button', { name: /^Details: Your first Pod: from kubectl run/ }).click();
  await expect(page.getByText('You answered 0 of 1 correctly.')).toBeVisible();
});

test('a read-only command leaves a task open with its hints, and the right command solves it', async () => {
  const page = await openPage(PLAYGROUND, WITHOUT_MOTION);
  await openLessonFromPalette(page, builtInLesson('let-in-not-drawn-in'));
  await stepLessonTo(page, 'mark-it');
  await page.getByRole('button', { name: 'Hint 1 of 3' }).click();
  await page.getByRole('button', { name: 'Open the terminal' }).click();
  await typeLine(page, 'get nodes -o name');
  await expect(terminalOf(page)).toContainText('node/node-3');
  await expect(page.getByRole('button', { name: 'Hint 2 of 3' })).toBeVisible();
  await expect(runningLesson(page)).toHaveAttribute('data-step', 'mark-it');

  await typeLine(page, 'label nodes node-3 gpu=yes');
  await expect(terminalOf(page)).toContainText('node/node-3 labeled');
  await expect(page.getByText('Solved with one command.')).toBeVisible();
  await expect(terminalOf(page)).not.toContainText('^C');
});

test('a dial reruns the model, and leaves the lesson’s run and the clicker’s keys alone', async () => {
  // This lesson has been merged, and its address leads to the end of the one that replaces it.
  const page = await openPage('/#four-are-no-safer@8', { ...WITHOUT_MOTION, width: 1280, height: 720 });
  const dial = page.getByRole('region', { name: 'Experiment' });
  const slider = dial.getByRole('slider', { name: 'etcd members' });
  const main = page.getByRole('main');
  await expect(main).toContainText(/2 of 4 running.*Writes stop/);
  const parts = () => page.session.state.roster.map(({ id }) => id);
  const before = parts();
  const position = Number(await slider.inputValue());

  await slider.fill(String(position - 1));
  await expect(main).toContainText('1 of 3 running');
  await slider.fill(String(position + 1));
  await expect(main).toContainText(/3 of 5 running.*Writes continue/);
  expect(parts()).toEqual(before);

  await slider.press('PageUp');
  await expect(dial).toHaveCount(0);
  await page.keyboard.press('PageDown');
  await expect(slider).toHaveAttribute('aria-valuetext', '5');
});

test('a dropped lesson starts, follows the theme, and continues after a reload', async () => {
  const read = (name: string) => readFileSync(join(LESSONS, 'first-pod', name), 'utf8');
  const text = `${read('lesson.yaml')}\n--- en\n${read('en.md').replace(/^# .*/, '# Mine & <i>yours</i>')}`;
  const page = await openPage();
  await page.drop(new File([text], 'mine.lesson'));
  await expect(page.getByRole('banner')).toContainText('Mine & <i>yours</i>');
  for (const theme of ['light', 'dark'] as const) {
    await page.input(() => page.session.set({ theme }));
    expect(page.root.dataset['theme']).toBe(theme);
  }
  await page.finish(page.session.saveNow());
  await page.reload();
  await expect(page.getByRole('banner')).toContainText('Mine & <i>yours</i>');
});

test('a lesson with a misspelt option plays, and its warning leads to the editor', async () => {
  const read = (name: string) => readFileSync(join(LESSONS, 'rolling-update', name), 'utf8');
  const plan = read('lesson.yaml').replace('hide:limits', 'hide:limit');
  const line = plan.split('\n').findIndex((text) => text.includes('hide:limit')) + 1;
  const page = await openPage(PLAYGROUND, WITHOUT_MOTION);
  await page.drop(new File([`${plan}\n--- en\n${read('en.md')}`], 'mine.lesson'));
  await expect(page.getByText(/^Step 1 of/)).toBeVisible();
  await page.getByRole('button', { name: 'Show warnings' }).click();
  await expect(page.getByRole('dialog', { name: 'Lesson warnings' })).toContainText(
    `mine.lesson:${line} “hide:limit” is not an option of this form. Did you mean “hide:limits”?`,
  );

  await page.getByRole('button', { name: 'Fix in the editor' }).click();
  const editor = page.getByRole('dialog', { name: 'Make a lesson' });
  await expect(editor).toContainText('The lesson plays, but has 1 warning.');
  await editor.getByRole('button', { name: 'Remove hide:limit' }).click();
  await expect(editor).toContainText('The lesson is complete.');
  await editor.getByRole('combobox', { name: 'Form', exact: true }).first().selectOption('owners');
  expect(findOverlay(page.session.state.canvas, 'form')?.direction.form?.name).toBe('owners');
});

test('the step number on screen opens that step', async () => {
  const page = await openPage('/#how-the-scheduler-chooses:5');
  await expect(page.getByText(/^Step 5 of/)).toBeVisible();
});

test("Make a lesson waits for the user's cluster, when a lesson's cluster was the last one open", async () => {
  const page = await openPage('/?mode=playground');
  await runAndAdvance(page, 'kubectl run mine --image=nginx:1.27', 5_000_000);
  await openLessonFromPalette(page, builtInLesson('api-server-dies'));
  await page.getByRole('button', { name: 'Exit lesson' }).click();
  page.profile.engineGate.hold();
  await page.getByRole('button', { name: 'Make a lesson' }).click();
  await expect(page.getByRole('dialog', { name: 'Make a lesson' })).toContainText('Loading');
  page.profile.engineGate.release();
  await page.getByRole('button', { name: 'Create from this session' }).click();
  await expect(page.getByRole('dialog', { name: 'Make a lesson' })).toContainText('kubectl run mine');
});

test.each(['Next', 'Continue'])(
  '%s closes a verdict without skipping the question below it',
  async (name) => {
    const page = await openPage('/#readiness-takes-a-pod-out:2', WITHOUT_MOTION);
    await page.getByRole('button', { name: '2', exact: true }).click();
    await stepLessonTo(page, 'how-often-restarted');
    await expect(page.getByRole('group', { name: 'What happened' })).toContainText('Two Pods get requests');
    const { cuts } = page.session.trace;
    await page.getByRole('button', { name, exact: true }).click();
    await expect(page.getByRole('button', { name: 'Never' })).toBeVisible();
    await page.getByRole('button', { name: 'Never' }).click();
    await expect(page.getByRole('group', { name: 'What happened' })).toContainText('Correct');
    await expect(runningLesson(page)).toHaveAttribute('data-step', 'how-often-restarted');
    expect(page.session.trace.cuts, 'the next step’s command has not run').toBe(cuts);
  },
);
