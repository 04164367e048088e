/** A student's work survives interruptions, also on a tablet, which sends no `blur` for a tap and no `beforeunload`. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { splitLabFile } from '../../src/labs/format/lab-file.ts';
import type { LabRun } from '../../src/ui/labs/state/run.ts';
import { Gate } from './driver/gate.ts';
import { TestBrowser } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { editorText } from './support/editor.ts';
import { labsOf, openRun, rewindLab, runInLab, waitForLab } from './support/labs.ts';
import { terminalOf, typeLine } from './support/terminal.ts';

const LIMIT_IN_SECONDS = 600;
const ANSWER = '# from-the-editor';
const { source } = splitLabFile(
  'typed.lab',
  [
    'kind: build\nchecks:\n  typed: { expect: { run: "grep -rs from-the-editor /root" } }\nsolutions: [ls]',
    '--- en\n# Write a file\n## task\nWrite it.\n## check.typed\nTyped\n',
  ].join('\n'),
);
const EXAM: LabRun = {
  title: 'Quiz',
  mode: 'exam',
  limitInSeconds: LIMIT_IN_SECONDS,
  labs: [1, 2].map((seed) => ({ id: source.id, seed, source })),
};

const button = (page: TestPage, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const editorOf = (page: TestPage) => page.locator('[role="tabpanel"]:not(:has(.xterm)) .cm-content');
const passDeadline = (page: TestPage) => page.profile.clock.jump(LIMIT_IN_SECONDS * 1_000);
const commandsOf = (page: TestPage) =>
  labsOf(page).tasks[0]?.attempt.actions.flatMap(({ action }) =>
    action.kind === 'kubectl' ? action.line : [],
  );

async function typeInEditor(page: TestPage): Promise<void> {
  await page.getByRole('tab', { name: 'Editor' }).click();
  await editorOf(page).focus();
  await page.keyboard.type(ANSWER);
}

/** Safari leaves the focus where it is when a button is tapped. */
async function tap(page: TestPage, role: 'button' | 'radio', name: string | RegExp): Promise<void> {
  const element = await page.getByRole(role, { name, exact: true }).element();
  await page.input(() => element.click());
}

function hide(page: TestPage): Promise<void> {
  const { document, Event } = page.window;
  Object.defineProperties(document, { hidden: { value: true }, visibilityState: { value: 'hidden' } });
  return page.input(() => document.dispatchEvent(new Event('visibilitychange', { bubbles: true })));
}

/** The browser discards the hidden tab without another event, and loads it again when the student returns. */
async function discard(page: TestPage, meanwhile?: () => void): Promise<void> {
  await hide(page);
  const address = page.url();
  page.window.dispatchEvent = () => true;
  await page.close();
  meanwhile?.();
  await page.goto(address);
}

test('text in the Editor is graded after a tap on another task', async () => {
  const page = await openRun(new TestBrowser(), EXAM);
  await typeInEditor(page);
  await tap(page, 'button', /^Task 2:/);
  await expect(button(page, /^Task 2:/)).toHaveAttribute('aria-current', 'step');
  passDeadline(page);
  await expect(page.getByText('100 of 200 points')).toBeVisible();
});

test('text in the Editor is graded if time runs out while the tab is discarded', async () => {
  const page = await openRun(new TestBrowser(), EXAM);
  await typeInEditor(page);
  await discard(page, () => passDeadline(page));
  await expect(page.getByText('100 of 200 points')).toBeVisible();
});

test('text in the Editor is graded if time runs out after Back', async () => {
  const page = await openRun(new TestBrowser(), EXAM);
  await button(page, 'Leave lab').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Leave lab' }).click();
  await button(page, 'Continue').click();
  await waitForLab(page);
  await typeInEditor(page);
  await page.travel(-1);
  await expect(page.getByText('In progress: Quiz')).toBeVisible();
  passDeadline(page);
  await page.travel(1);
  await expect(page.getByText('100 of 200 points')).toBeVisible();
});

test('text in the Editor is graded if time runs out in the Playground', async () => {
  const page = await openRun(new TestBrowser(), EXAM);
  await typeInEditor(page);
  await tap(page, 'radio', 'Playground');
  await page.eventually(() => page.url()).toContain('mode=playground');
  passDeadline(page);
  await page.travel(-1);
  await expect(page.getByText('100 of 200 points')).toBeVisible();
});

test('a discarded tab keeps the last keys in vi while the disk is slow', async () => {
  const page = await openRun(new TestBrowser(), EXAM);
  const text = page.getByRole('textbox', { name: 'Editor: ~/notes' });
  await typeLine(page, 'vi notes');
  await expect(text).toBeFocused();
  const { prototype } = page.window['IDBObjectStore'] as typeof IDBObjectStore;
  const neverAnswered = () => new Promise(() => undefined) as never;
  const get = vi.spyOn(prototype, 'get').mockImplementation(neverAnswered);
  onTestFinished(() => get.mockRestore());
  await page.keyboard.type('ievery key');
  await discard(page, () => get.mockRestore());
  await page.eventually(() => editorText(text)).toBe('every key');
});

test('a discarded tab keeps queued and half-typed commands, and runs them only on Enter', async () => {
  const page = await openRun(new TestBrowser(), EXAM);
  for (const line of ['sleep 600', 'echo queued', 'cat <<EOF', 'first']) await typeLine(page, line);
  await page.keyboard.type('seco');
  await discard(page);
  await waitForLab(page);
  await expect(terminalOf(page)).toContainText(/echo queued.*cat <<EOF.*first.*seco/s);
  expect(commandsOf(page)).toEqual(['sleep 600']);
  await page.keyboard.type('nd\nEOF\n');
  await page.getByRole('tabpanel').getByRole('button', { name: 'Skip ahead' }).click();
  await page
    .eventually(() => commandsOf(page))
    .toEqual(['sleep 600', 'echo queued', 'cat <<EOF\nfirst\nsecond\nEOF']);
  await page.reload();
  await waitForLab(page);
  await typeLine(page, 'echo last');
  await page.eventually(() => commandsOf(page)?.slice(3)).toEqual(['echo last']);
});

/** Reloads on a busy machine, which reads the drafts long after the cluster is up. */
async function reloadSlowly(page: TestPage, meanwhile?: () => Promise<void>): Promise<void> {
  const { prototype } = page.window['IDBObjectStore'] as typeof IDBObjectStore;
  const { getAll } = prototype;
  const late = new Gate();
  late.hold();
  const spy = vi.spyOn(prototype, 'getAll').mockImplementation(function read(this: IDBObjectStore, range) {
    const request = getAll.call(this, range);
    if (!String((range as IDBKeyRange | undefined)?.lower).startsWith('draft.')) return request;
    return new Promise((resolve) => late.pass(() => resolve(request.result))) as never;
  });
  onTestFinished(() => spy.mockRestore());
  await page.reload();
  await waitForLab(page);
  await page.wait(4_000);
  await meanwhile?.();
  late.release();
  await page.wait(100);
}

test('a slow reload brings back queued commands', async () => {
  const page = await openRun(new TestBrowser(), EXAM);
  for (const line of ['sleep 600', 'echo queued']) await typeLine(page, line);
  await reloadSlowly(page);
  await expect(terminalOf(page)).toContainText('echo queued');
  expect(commandsOf(page)).toEqual(['sleep 600']);
});

test('queued commands that return while the student types are under Up', async () => {
  const page = await openRun(new TestBrowser(), EXAM);
  for (const line of ['sleep 600', 'echo queued']) await typeLine(page, line);
  await reloadSlowly(page, async () => {
    await page.locator('.xterm-helper-textarea').focus();
    await page.keyboard.type('echo new');
  });
  await expect(terminalOf(page)).toContainText('echo new');
  await expect(terminalOf(page)).not.toContainText('echo queued');
  await page.keyboard.press('ArrowUp');
  await expect(terminalOf(page)).toContainText('echo queued');
});

test('a slow reload brings back the text in vi', async () => {
  const page = await openRun(new TestBrowser(), EXAM);
  const text = page.getByRole('textbox', { name: 'Editor: ~/notes' });
  await typeLine(page, 'vi notes');
  await expect(text).toBeFocused();
  await page.keyboard.type('imine');
  await reloadSlowly(page, () => expect(text).toBeVisible());
  await page.eventually(() => editorText(text)).toBe('mine');
});

test('a reload brings back a command that waited for the cluster to load', async () => {
  const page = await openRun(new TestBrowser(), EXAM);
  page.profile.engineGate.hold();
  await page.reload();
  await typeLine(page, 'echo early');
  await page.close();
  page.profile.engineGate.release();
  await page.reload();
  await waitForLab(page);
  await expect(terminalOf(page)).toContainText('echo early');
  expect(commandsOf(page)).toEqual([]);
});

test('queued commands are still there after a visit to the Playground', async () => {
  const page = await openRun(new TestBrowser(), EXAM);
  for (const line of ['sleep 600', 'echo queued']) await typeLine(page, line);
  await page.getByRole('radio', { name: 'Playground' }).click();
  await page.eventually(() => page.url()).toContain('mode=playground');
  await page.travel(-1);
  await waitForLab(page);
  await expect(terminalOf(page)).toContainText('echo queued');
});

test('Restart task drops the queued commands', async () => {
  const page = await openRun(new TestBrowser(), EXAM);
  for (const line of ['sleep 600', 'echo queued']) await typeLine(page, line);
  await button(page, 'More actions').click();
  await page.getByRole('menuitem', { name: /^Restart/ }).click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Restart/ })
    .click();
  await waitForLab(page);
  await typeLine(page, 'echo again');
  await page.eventually(() => commandsOf(page)).toEqual(['echo again']);
});

test('Restart asks before it discards an attempt that has ended', async () => {
  const run: LabRun = { title: '', mode: 'practice', limitInSeconds: null, labs: EXAM.labs.slice(0, 1) };
  const page = await openRun(new TestBrowser(), run);
  const line = 'echo from-the-editor > answer';
  await runInLab(page, line);
  await button(page, 'Submit task').click();
  await button(page, 'Restart').click();
  await button(page, 'Cancel').click();
  expect(commandsOf(page)).toEqual([line]);
  await button(page, 'Restart').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Restart' }).click();
  await page.eventually(() => commandsOf(page)).toEqual([]);
});

test('kubectl edit keeps its text through a change of language and theme, and a discarded tab', async () => {
  const page = await openRun(new TestBrowser(), EXAM);
  const text = page.locator('[data-file-editor] .cm-content');
  await typeLine(page, 'kubectl edit namespace default');
  await expect(text).toBeFocused();
  await page.keyboard.type('imine');
  await page.input(() => page.session.set({ locale: 'zh-CN', theme: 'light' }));
  await page.eventually(() => editorText(text)).toMatch(/^mine/);
  await discard(page);
  await page.eventually(() => editorText(text)).toMatch(/^mine/);
});

test('a mock exam whose time ran out is listed beside later work', async () => {
  const browser = new TestBrowser();
  const lab = {
    title: '',
    mode: 'practice',
    limitInSeconds: null,
    labs: [{ id: 'service-unreachable', seed: 1 }],
  };
  const runs = [{ ...EXAM, mockExam: { exam: 'cka', seed: 1 } }, lab];
  for (const [i, run] of runs.entries()) {
    const actions = [{ atUs: 0, action: { kind: 'kubectl', line: 'kubectl get pods' } }];
    const tasks = run.labs.map(() => ({ attempt: { actions, endUs: 0 } }));
    const saved = {
      key: `run-${i}`,
      run,
      tasks,
      current: 0,
      deadlineInMs: i === 0 ? 1 : null,
      savedAtInMs: i,
    };
    browser.localStorage.setItem(`kube-orrery.lab-run.${saved.key}`, JSON.stringify(saved));
  }
  const page = await browser.open('/?mode=labs');
  await expect(page.getByText('In progress: CKA mock exam')).toBeVisible();
});

test('the page asks before it closes while a run cannot be saved', async () => {
  const browser = new TestBrowser();
  const page = await openRun(browser, EXAM);
  const { prototype } = page.window['IDBObjectStore'] as typeof IDBObjectStore;
  const put = vi.spyOn(prototype, 'put').mockImplementation(() => {
    throw new page.window.DOMException('full', 'QuotaExceededError');
  });
  onTestFinished(() => put.mockRestore());
  const asksBeforeLeaving = () =>
    !page.window.dispatchEvent(new page.window.Event('beforeunload', { cancelable: true }));
  browser.isLocalStorageFull = true;
  await typeLine(page, 'echo unsaved');
  await expect(page.getByText(/^Your work is not being saved/)).toBeVisible();
  await page.eventually(asksBeforeLeaving).toBe(true);
  put.mockRestore();
  await page.eventually(asksBeforeLeaving).toBe(false);
});

test('commands that were rewound and typed over stay in the branch menu after a reload', async () => {
  const page = await openRun(new TestBrowser(), { ...EXAM, mode: 'practice', limitInSeconds: null });
  const reloadAndSwitchTo = async (branch: RegExp) => {
    await page.reload();
    await waitForLab(page);
    await button(page, /^Branch: /).click();
    await page.getByRole('menu').getByText(branch).click();
  };
  await page.wait(2_000);
  await runInLab(page, 'echo from-the-editor > answer');
  await page.input(() => {
    labsOf(page).session?.playhead.pause();
    rewindLab(page);
  });
  await typeLine(page, 'echo look');
  await page.eventually(() => commandsOf(page)).toEqual(['echo look']);
  await reloadAndSwitchTo(/^main$/);
  await page.eventually(() => commandsOf(page)).toEqual(['echo from-the-editor > answer']);
  await expect(terminalOf(page)).toContainText('> answer');
  await reloadAndSwitchTo(/^branch.2$/i);
  await page.eventually(() => commandsOf(page)).toEqual(['echo look']);
  await reloadAndSwitchTo(/^main$/);
  await button(page, 'Submit task').click();
  await expect(page.locator('[data-verdict]')).toContainText('Passed');
});

test('after a reload, a branch resumes at the time that it had reached', async () => {
  const page = await openRun(new TestBrowser(), { ...EXAM, mode: 'practice', limitInSeconds: null });
  const playedToUs = () => Math.floor(labsOf(page).session?.playhead.playedToUs ?? 0);
  await page.wait(2_000);
  await runInLab(page, 'echo from-the-editor > answer');
  await page.input(() => labsOf(page).session?.playhead.pause());
  const reachedUs = playedToUs();
  await page.input(() => rewindLab(page));
  await typeLine(page, 'echo look');
  await page.eventually(() => commandsOf(page)).toEqual(['echo look']);
  await page.reload();
  await waitForLab(page);
  await button(page, /^Branch: /).click();
  await expect(page.getByRole('menu').getByRole('separator')).toHaveCount(1);
  await page
    .getByRole('menu')
    .getByText(/^main$/)
    .click();
  await page.eventually(() => commandsOf(page)).toEqual(['echo from-the-editor > answer']);
  expect(playedToUs()).toBeGreaterThanOrEqual(reachedUs);
});

test('the debrief closes the Evidence panel, and does not list a save in the Editor as a command', async () => {
  const page = await openRun(new TestBrowser(), { ...EXAM, mode: 'practice', limitInSeconds: null });
  await typeInEditor(page);
  await page.input(() => labsOf(page).session?.select({ kind: 'part', id: 'etcd-1' }));
  await expect(page.locator('[data-evidence-panel]')).toHaveCount(1);
  await button(page, 'Submit task').click();
  const debrief = page.getByRole('region', { name: 'Debrief' });
  await expect(debrief).toContainText('Save files');
  await expect(debrief).not.toContainText('upload');
  await expect(page.locator('[data-evidence-panel]')).toHaveCount(0);
});
