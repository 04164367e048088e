/** Practice labs and exams, as a student takes them. */
import { expect, test } from 'vitest';
import { splitLabFile } from '../../src/labs/format/lab-file.ts';
import { OWN_LAB } from '../../src/ui/labs/assignments/testing/samples.ts';
import type { Locator } from './driver/locator.ts';
import { openPage, TestBrowser } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { editorText } from './support/editor.ts';
import { currentLab, labsOf, openRun, rewindLab, solveLab, waitForLab } from './support/labs.ts';
import { runInTerminal, terminalOf, typeLine } from './support/terminal.ts';
import { untranslatedCodes } from './support/untranslated.ts';

const LAB = 'service-unreachable';
const MINUTE_IN_MS = 60_000;

const button = (page: TestPage, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const verdictOf = (page: TestPage) => page.locator('[data-verdict]');

async function followLessonLink(page: TestPage, link: Locator): Promise<void> {
  const title = await link.text();
  const href = await link.getAttribute('href');
  await page.goto(new URL(href ?? '', page.window.location.href).href);
  await expect(page.getByRole('dialog', { name: title.replace('Lesson: ', '') })).toContainText('Start');
}

test('a lab is solved in the terminal and survives a reload', async () => {
  const page = await openPage(`/?lab=${LAB}&seed=1`);
  const check = (id: string) => page.locator(`[data-check="${id}"]`);
  await waitForLab(page);
  await expect(check('request')).toContainText('Not passing yet: curl: (7)');
  await expect(check('survives')).toContainText('Tested on Submit');
  expect(untranslatedCodes(page)).toEqual([]);
  expect(rewindLab(page)).toBe(0);
  await typeLine(page, 'undo');
  await typeLine(page, 'reset');
  await expect(page.getByText('That is not available in a lab.')).toBeVisible();

  await button(page, 'Submit task').click();
  await expect(page.getByText('2 of 5 checks failed on the last Submit.')).toBeVisible();
  await expect(check('request')).toContainText(/Ran kubectl.*Shown when the task ends.*curl: \(7\)/);
  const [solution] = currentLab(page).problems[0]?.solutions[0] ?? [];
  await typeLine(page, solution?.kind === 'run' ? solution.line.trim() : '');
  await expect(page.getByText('1 more check passed')).toBeVisible();
  await page.reload();
  await expect(terminalOf(page)).toContainText('patched');
  await button(page, 'Submit task').click();
  await expect(verdictOf(page)).toHaveText('Passed100 of 100 points');
  await page.eventually(() => rewindLab(page)).toBeLessThan(0);
});

test('a lab is found, solved with a hint, debriefed and recorded', async () => {
  const page = await openPage('/?mode=labs', { width: 1280, height: 720 });
  await page.getByRole('searchbox', { name: 'Search labs' }).fill('refuses connections');
  const row = page.locator(`[data-lab="${LAB}"]`);
  await row.click();
  await button(page, /^Start practice/).click();
  await waitForLab(page);

  await expect(button(page, /What to compare/)).toBeDisabled();
  await button(page, 'Show −5 points: Where to look').press('Enter');
  const hints = page.getByRole('region', { name: 'Hints' });
  await expect(hints).toContainText('Follow the request');
  await expect(hints.locator('li[data-focus-ring]')).toBeFocused();
  await button(page, 'Submit task').click();
  await expect(button(page, 'Expand the hints')).toBeVisible();
  await expect(page.getByText('Follow the request')).toBeHidden();
  await solveLab(page);
  await button(page, /^Replay: /)
    .last()
    .click();
  await button(page, 'Back to the terminal').click();
  await expect(page.getByRole('textbox', { name: 'Type a kubectl command.' })).toBeFocused();
  await button(page, 'Submit task').click();
  const debrief = page.getByRole('region', { name: 'Debrief' });
  await expect(debrief).toContainText(/Showed the cause.*Fixed it/);
  expect(untranslatedCodes(page)).toEqual([]);

  await button(page, 'Replay what happened').click();
  await expect(page.locator('#map').getByText(/kubectl apply -f app\.yaml/)).toBeVisible();
  await expect(page.locator('[data-form="stage"]')).toBeVisible();
  await expect(button(page, 'Replaying…')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(debrief).toContainText('Fixed it');
  await followLessonLink(page, debrief.getByRole('link', { name: /^Lesson: / }));
  await page.goto('/?mode=labs');
  await expect(row.getByRole('img', { name: 'Passed, 95 points' })).toBeVisible();
});

test('the list keeps its filter while a lab is open', async () => {
  const page = await openPage('/?mode=labs', { width: 1280, height: 720 });
  const search = page.getByRole('searchbox', { name: 'Search labs' });
  await search.fill('refuses connections');
  await page.locator(`[data-lab="${LAB}"]`).click();
  await button(page, /^Start practice/).click();
  await waitForLab(page);
  await page.travel(-1);
  await expect(search).toHaveValue('refuses connections');
});

test('a later start hides neither an unfinished attempt nor an assignment', async () => {
  const browser = new TestBrowser();
  const assignment = { title: 'Week 1', handIn: { assignment: 'week-1', student: 'Mia' } };
  for (const seed of [1, 2, 3]) {
    const lab = { title: '', mode: 'practice', limitInSeconds: null, labs: [{ id: LAB, seed }] };
    const run = seed === 1 ? { ...lab, ...assignment } : lab;
    const actions = [{ atUs: 0, action: { kind: 'kubectl', line: 'kubectl get pods' } }];
    const tasks = [{ attempt: { actions, endUs: 0 } }];
    const saved = { key: `run-${seed}`, run, tasks, current: 0, deadlineInMs: null, savedAtInMs: seed };
    browser.localStorage.setItem(`kube-orrery.lab-run.${saved.key}`, JSON.stringify(saved));
  }
  const page = await browser.open('/?mode=labs');
  await expect(page.getByText('In progress: Week 1')).toBeVisible();

  await page.locator(`[data-lab="${LAB}"]`).click();
  const attempts = page.getByRole('group', { name: 'Your unfinished attempts' }).getByRole('button');
  await expect(attempts).toHaveCount(2);
  await attempts.last().click();
  await page.eventually(() => page.url()).toContain('seed=2');
});

test('a lab file opens from a drop, and the Playground keeps its work', async () => {
  const labWith = (field: string) =>
    new File(
      [
        `checks:\n  made: { ${field}: { object: namespaces/demo } }\nsolutions: [kubectl create ns demo]\n`,
        '--- en\n# Add a namespace\n## task\nCreate it.\n## check.made\nIt exists\n',
      ],
      'my.lab',
    );
  const page = await openPage('/?lab=nope');
  await expect(page.getByRole('dialog')).toContainText('There is no lab with the ID nope.');
  await button(page, 'OK').click();
  await page.getByRole('radio', { name: 'Playground' }).click();
  await page.eventually(() => page.session.state.engine).toBe('ready');
  expect(await runInTerminal(page, 'kubectl create namespace mine')).toBe('namespace/mine created');

  await page.drop(labWith('expct'));
  await expect(page.getByRole('dialog')).toContainText('my.lab:2');
  await button(page, 'OK').click();
  await page.drop(labWith('expect'));
  await waitForLab(page);
  await page.reload();
  await expect(page.getByRole('heading', { name: 'Add a namespace' })).toBeVisible();
  await page.getByRole('radio', { name: 'Playground' }).click();
  await expect(terminalOf(page)).toContainText('namespace/mine created');
  expect(page.url()).toMatch(/\/\?mode=playground$/);
});

test('an exam hides the scene, keeps its clock over a reload, and is submitted at zero', async () => {
  const browser = new TestBrowser();
  const labs = [1, 2, 3].map((seed) => ({ id: LAB, seed }));
  const page = await openRun(browser, { title: 'Quiz', mode: 'exam', limitInSeconds: 1_800, labs });
  await expect(page.getByText('Exam mode:')).toBeVisible();
  await expect(page.getByRole('radio', { name: 'Objects' })).toHaveCount(0);
  await solveLab(page);
  await expect(button(page, /^Replay/)).toHaveCount(0);
  expect(rewindLab(page)).toBeGreaterThan(0);
  await button(page, 'Skip').click();
  await waitForLab(page);

  browser.clock.jump(10 * MINUTE_IN_MS);
  await page.reload();
  await expect(page.getByRole('timer')).toHaveText(/^1\d:/);
  await expect(button(page, /^Task 2/)).toHaveAttribute('aria-current', 'step');
  await button(page, 'More actions').click();
  await page.getByRole('menuitem', { name: 'Submit all tasks' }).click();
  await expect(page.getByRole('dialog')).toContainText('You cannot change them afterwards.');
  await page.keyboard.press('Escape');
  browser.clock.jump(20 * MINUTE_IN_MS);
  await expect(page.getByText('100 of 300 points')).toBeVisible();
});

test('a mock exam opens from its link, and its result is saved', async () => {
  const page = await openPage('/?mode=labs&exam=ckad-42');
  await expect(page.getByText('Exam number 42')).toBeVisible();
  await page.getByRole('radio', { name: 'Exam coverage' }).click();
  await button(page, /^Start the exam/).click();
  await waitForLab(page);
  await expect(page.locator('[data-check]')).toHaveCount(0);
  await expect(page.getByRole('heading', { name: 'Hints' })).toHaveCount(0);
  await expect(page.getByText(/kube-proxy do not run as Pods/)).toContainText('no cluster DNS');
  await solveLab(page);
  await button(page, 'Flag').click();
  await button(page, 'Next task').click();
  await expect(button(page, /^Task 2:/)).toHaveAttribute('aria-current', 'step');
  await page.reload();
  await button(page, /^Task 1:.*Flagged/).click();
  await waitForLab(page);

  page.profile.clock.jump(120 * MINUTE_IN_MS);
  await expect(page.getByRole('region', { name: 'Result by domain' })).toContainText('Not passed');
  await expect(page.getByRole('heading', { name: 'Labs to do next' })).toBeVisible();
  await expect(page.getByRole('cell', { name: 'Configuration', exact: true })).toHaveCount(4);
  await followLessonLink(page, page.locator('section:last-child > h3 + ul a').first());
  await page.goto('/?mode=labs');
  await expect(button(page, /^CKAD mock exam/)).toContainText('Your best: 6%');
  await button(page, /^CKAD mock exam/).click();
  await button(page, /^Review$/).click();
  await expect(page.getByRole('region', { name: 'Result by domain' })).toContainText('Not passed');
});

test('typed text is still there after another task, and in vi after a reload', async () => {
  const { source } = splitLabFile('answer.lab', OWN_LAB);
  const labs = [1, 2].map((seed) => ({ id: source.id, seed, source }));
  const page = await openRun(new TestBrowser(), { title: 'Exam', mode: 'exam', limitInSeconds: 600, labs });
  const vi = page.getByRole('textbox', { name: 'Editor: ~/notes' });
  const editor = page.locator('[role="tabpanel"]:not(:has(.xterm)) .cm-content');
  const visitOtherTask = async () => {
    for (const number of [2, 1]) {
      const task = button(page, new RegExp(`^Task ${number}:`));
      await task.click();
      await expect(task).toHaveAttribute('aria-current', 'step');
      await waitForLab(page);
    }
  };
  await typeLine(page, 'vi notes');
  await expect(vi).toBeFocused();
  await page.keyboard.type('ifrom vi');
  await visitOtherTask();
  await page.eventually(() => editorText(vi)).toBe('from vi');
  await page.reload();
  await page.eventually(() => editorText(vi)).toBe('from vi');
  await vi.focus();
  await page.keyboard.type(':q!\necho half-typed');
  await expect(terminalOf(page)).toContainText('echo half-typed');
  await visitOtherTask();
  await expect(terminalOf(page)).toContainText('echo half-typed');

  await page.getByRole('tab', { name: 'Editor' }).click();
  await editor.focus();
  await page.keyboard.type('# from the Editor');
  await visitOtherTask();
  // The grader reads the disk, so a draft is not enough.
  expect(JSON.stringify(labsOf(page).tasks[0]?.attempt.actions)).toContain('# from the Editor');
});

test('queued commands wait while another task is shown, and then run once', async () => {
  const { source } = splitLabFile('answer.lab', OWN_LAB);
  const labs = [1, 2].map((seed) => ({ id: source.id, seed, source }));
  const page = await openRun(new TestBrowser(), { title: 'Exam', mode: 'exam', limitInSeconds: 600, labs });
  const warnsOfReload = () =>
    !page.window.dispatchEvent(new page.window.Event('beforeunload', { cancelable: true }));
  const visitOtherTask = async (whileThere?: () => void) => {
    for (const number of [2, 1]) {
      const task = button(page, new RegExp(`^Task ${number}:`));
      await task.click();
      await expect(task).toHaveAttribute('aria-current', 'step');
      await waitForLab(page);
      whileThere?.();
    }
  };
  const commands = () =>
    labsOf(page).tasks.map(({ attempt }) =>
      attempt.actions.flatMap(({ action }) => (action.kind === 'kubectl' ? [action.line] : [])),
    );
  for (const line of ['sleep 600', 'echo one', 'echo !$ two', 'vi notes']) await typeLine(page, line);
  await page.keyboard.type('iahead');
  await visitOtherTask();
  await visitOtherTask(() => expect(warnsOfReload()).toBe(true));
  await expect(terminalOf(page)).toContainText('queued: echo one');
  await page.getByRole('tabpanel').getByRole('button', { name: 'Skip ahead' }).click();
  await page
    .eventually(() => editorText(page.getByRole('textbox', { name: 'Editor: ~/notes' })))
    .toBe('ahead');
  await visitOtherTask();
  await page.keyboard.type(':q!\necho end\n');
  await page
    .eventually(commands)
    .toEqual([['sleep 600', 'echo one', 'echo one two', 'vi notes', 'echo end'], []]);
  expect(warnsOfReload()).toBe(false);
});

test('a command that the engine has not confirmed yet survives a change of task', async () => {
  const { source } = splitLabFile('answer.lab', OWN_LAB);
  const labs = [1, 2].map((seed) => ({ id: source.id, seed, source }));
  const browser = new TestBrowser();
  const page = await openRun(browser, { title: 'Exam', mode: 'exam', limitInSeconds: 600, labs });
  browser.engineGate.hold();
  await typeLine(page, 'kubectl create configmap last');
  await button(page, /^Task 2:/).click();
  browser.engineGate.release();
  await waitForLab(page);
  await button(page, /^Task 1:/).click();
  await waitForLab(page);
  await expect(terminalOf(page)).toContainText('configmap/last created');
  expect(labsOf(page).tasks.map(({ attempt }) => attempt.actions.length)).toEqual([1, 0]);
});

test('in a lab, which has no palette, Ctrl+K cuts the line', async () => {
  const page = await openPage(`/?lab=${LAB}&seed=1`);
  await waitForLab(page);
  await typeLine(page, 'echo first');
  await page.keyboard.type('wrong');
  await page.keyboard.press('Control+a');
  await page.keyboard.press('Control+k');
  await page.keyboard.type('echo right');
  await expect(terminalOf(page)).toContainText('echo right');
  await expect(terminalOf(page)).not.toContainText('wrong');
});

test('an exam that is submitted in a second tab stays submitted', async () => {
  const browser = new TestBrowser();
  const { source } = splitLabFile('answer.lab', OWN_LAB);
  const labs = [{ id: source.id, seed: 1, source }];
  const first = await openRun(browser, { title: 'Two tabs', mode: 'exam', limitInSeconds: 3_600, labs });
  await typeLine(first, 'kubectl create configmap first');
  await expect(terminalOf(first)).toContainText('configmap/first created');

  const second = await browser.open(first.url());
  await expect(second.getByRole('alert')).toContainText('This lab is open in another tab');
  await button(second, 'Continue in this tab').click();
  await expect(first.getByRole('heading', { name: 'This lab was moved to another tab' })).toBeVisible();
  await waitForLab(second);
  const code = await second.getByText(/^code=\d+$/).text();
  await typeLine(second, `kubectl create configmap answer --from-literal=${code}`);
  await expect(terminalOf(second)).toContainText('configmap/answer created');
  await expect(second.locator('[data-check]')).toHaveCount(0);
  await button(second, 'Submit task').click();
  await button(second, 'Submit now').click();
  await expect(verdictOf(second)).toContainText('Passed');
  await second.close();

  await first.reload();
  await expect(verdictOf(first)).toContainText('Passed');
  await expect(terminalOf(first)).toContainText('configmap/first created');
  await expect(terminalOf(first)).toContainText('configmap/answer created');
});

test('ending an exam grades the text in the Editor, and half of a task is partly done', async () => {
  const file = [
    'kind: build\nchecks:\n  made: { expect: { object: namespaces/demo } }',
    '  typed: { expect: { run: "grep -rs from-the-editor /root" } }\nsolutions: [ls]',
    '--- en\n# Two parts\n## task\nDo both.\n## check.made\nMade\n## check.typed\nTyped\n',
  ];
  const { source } = splitLabFile('parts.lab', file.join('\n'));
  const labs = [{ id: source.id, seed: 1, source }];
  const page = await openRun(new TestBrowser(), { title: 'Exam', mode: 'exam', limitInSeconds: 600, labs });
  await page.getByRole('tab', { name: 'Editor' }).click();
  await page.locator('[role="tabpanel"]:not(:has(.xterm)) .cm-content').focus();
  await page.keyboard.type('# from-the-editor');
  page.profile.clock.jump(10 * MINUTE_IN_MS);
  await expect(verdictOf(page)).toContainText('50 of 100 points');
  await expect(page.getByRole('region', { name: 'Debrief' })).toContainText('Partly done');
});

test('in a lab, ? lists the keys that work there, and those of the terminal', async () => {
  const { source } = splitLabFile('answer.lab', OWN_LAB);
  const labs = [{ id: source.id, seed: 1, source }];
  const page = await openRun(new TestBrowser(), { title: 'Exam', mode: 'exam', limitInSeconds: 600, labs });
  await page.getByRole('tab', { name: 'Terminal' }).press('?');
  const sheet = page.getByRole('dialog', { name: 'Keyboard shortcuts' });
  await expect(sheet).toContainText('Leave the terminal');
  await expect(sheet).not.toContainText(/Search or run|Heal all|Play or pause|While presenting/);
});

test('in the list of labs, ? lists the keys, and those for a cluster do nothing', async () => {
  const page = await openPage('/?mode=labs');
  const row = page.locator(`[data-lab="${LAB}"]`);
  await row.press('t');
  await row.press('?');
  const sheet = page.getByRole('dialog', { name: 'Keyboard shortcuts' });
  await expect(sheet).toContainText('Leave the terminal');
  await expect(sheet).not.toContainText(/Search or run|Heal all|Play or pause|While presenting/);
  expect(page.url()).toContain('mode=labs');
});
