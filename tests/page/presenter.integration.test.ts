/** Present, and the playlists that it plays. */
import { expect, test } from 'vitest';
import { openPartOf } from '../../src/ui/session/canvas.ts';
import { setInside } from '../../src/ui/session/change-canvas.ts';
import { lessonOf } from '../../src/ui/session/place.ts';
import { openPage, TestBrowser } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { leaveChapter } from './support/controls.ts';
import { runningLesson } from './support/lessons.ts';
import { expectPlace } from './support/places.ts';
import { promptOf, runInTerminal, terminalOf, typeInPrompt } from './support/terminal.ts';

const PROJECTOR = { width: 1280, height: 720 };
const PLAYLIST = `playlist: 1
title: Week 1
items:
  - { slide: Hello <i>class</i>, minutes: 1, notes: Take a vote. }
  - { lesson: first-pod, from: who-chose-the-node, to: who-chose-the-node, minutes: 4 }
  - { component: etcd-1, view: stores, minutes: 2 }
`;

const button = (page: TestPage, name: string | RegExp) => page.getByRole('button', { name });
const field = (page: TestPage, name: string) => page.getByRole('textbox', { name, exact: true }).first();

async function openPlaylist(): Promise<TestPage> {
  const page = await openPage('/?playlist=architecture', PROJECTOR);
  await expect(field(page, 'Playlist title')).toHaveValue(/90 minutes/);
  const file = new File([PLAYLIST], 'week.playlist.yaml');
  await page.getByRole('dialog').locator('input[type="file"]').setInputFiles(file);
  await expect(field(page, 'Playlist title')).toHaveValue('Week 1');
  return page;
}

test('the clicker only closes the QR code, and T returns from a chapter to the open terminal', async () => {
  const page = await openPage('/?mode=playground', PROJECTOR);
  await button(page, /^Present/).click();
  await expect(button(page, 'Tools')).toBeVisible();
  await page.keyboard.press('q');
  await page.eventually(() => page.session.state.overlay).toBe('code');
  await page.keyboard.press('PageDown');
  expect(page.session.state).toMatchObject({ overlay: null, replay: null, skipped: null });

  await button(page, 'Terminal').click();
  await runInTerminal(page, 'kubectl create configmap a');
  await page.keyboard.press('PageDown');
  const replay = page.getByRole('region', { name: 'Replay', exact: true });
  await expect(replay).toBeVisible();
  // A browser takes the focus from the terminal when the chapter hides it.
  await page.locator('#map').focus();
  await page.keyboard.press('t');
  await expect(replay).toHaveCount(0);
});

test('the clicker’s B shows the black screen while the empty prompt has the focus', async () => {
  const page = await openPage('/?mode=playground', PROJECTOR);
  await button(page, /^Present/).click();
  const field = page.locator('[data-prompt] input');
  await field.focus();
  await page.keyboard.press('PageDown');
  await page.keyboard.press('b');
  expect(page.session.state.overlay).toBe('black');
  await page.keyboard.press('b');
  await field.focus();
  await page.keyboard.type('kub');
  await expect(field).toHaveValue('kub');
});

test('a teacher runs a command, replays it, and acts on a Pod and a node without leaving Present', async () => {
  const page = await openPage('/?mode=playground', { width: 1366, height: 768 });
  await button(page, /^Present/).click();
  await typeInPrompt(page, 'kubectl run web --image=nginx:1.27');

  const replay = page.getByRole('region', { name: 'Replay', exact: true });
  await expect(replay.getByRole('button', { name: 'Live', exact: true })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(replay).toHaveCount(0);
  await expect(button(page, 'Tools')).toBeVisible();
  await page.keyboard.press('r');
  await leaveChapter(page);
  await page
    .eventually(() => page.session.state)
    .toMatchObject({ replay: null, isLive: true, playing: true });

  await button(page, /^Pod web, Running/).click();
  await button(page, 'Delete this Pod').click();
  await leaveChapter(page);
  await expect(promptOf(page)).toContainText('deleted');
  await button(page, /^node-1, /).click();
  await expect(button(page, 'Power off')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(button(page, 'Power off')).toBeHidden();
  await expect(button(page, 'Tools')).toBeVisible();
});

test('Tools leads to the map, the Playground and Share without leaving Present', async () => {
  const page = await openPage('/?mode=playground', PROJECTOR);
  const chooseTool = async (name: string) => {
    await button(page, 'Tools').click();
    await page.getByRole('toolbar', { name: 'Tools' }).getByRole('button', { name }).click();
  };
  await button(page, /^Present/).click();
  await typeInPrompt(page, 'kubectl create configmap mine');
  await expect(promptOf(page)).toContainText('configmap/mine created');
  await chooseTool('Architecture');
  await expect(page.getByRole('application', { name: 'Cluster architecture' })).toBeVisible();
  await chooseTool('Playground');
  await expectPlace(page, 'playground');
  await expect(promptOf(page)).toContainText('configmap/mine created');
  await chooseTool('Share this moment');
  await expect(field(page, 'Link to this moment')).toHaveValue(/#v1\./);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  expect(page.session.state.presenting).not.toBeNull();
});

test('a run without a QR code or a short code is offered as a link', async () => {
  const page = await openPage('/?mode=playground', PROJECTOR);
  await runInTerminal(
    page,
    'kubectl create configmap colours --from-literal=sky=blue --from-literal=grass=green',
  );
  await button(page, /^Present/).click();
  await button(page, 'Tools').click();
  await button(page, 'Show QR code').click();
  await expect(page.getByRole('dialog')).toContainText('too long for a short code. Send the link instead.');
  await button(page, 'Get the link').click();
  await expect(field(page, 'Link to this moment')).toHaveValue(/#v1\./);
});

test('a teacher tries something in the middle of a lesson, and returns to the same step', async () => {
  const page = await openPage('/#how-the-scheduler-chooses@5', PROJECTOR);
  const place = () => {
    const { branch, branches, playheadUs, playing, canvas, subjects } = page.session.state;
    const { journal } = branches.find(({ id }) => id === branch) ?? {};
    return { lesson: lessonOf(page.session.state), branch, journal, playheadUs, playing, canvas, subjects };
  };
  await page.keyboard.press('p');
  await expect(page.getByText(/^Step 5 of/)).toBeVisible();
  await page.wait(400);
  const before = place();

  await typeInPrompt(page, 'cordon node-2');
  await expect(promptOf(page)).toContainText('node/node-2 cordoned');
  await page.finish(page.session.act({ kind: 'add-machine', machine: 'node-4' }));
  await expect(promptOf(page)).toContainText('# Add node-4');
  await promptOf(page).getByRole('button', { name: 'Terminal' }).click();
  await expect(terminalOf(page)).toContainText('# Add node-4');
  await button(page, 'Fold').click();
  await button(page, 'Back to the lesson').click();
  await page.eventually(place).toEqual(before);

  await button(page, 'What if…?').click();
  await page.eventually(place).toMatchObject({ lesson: null, playing: false, canvas: { kind: 'cluster' } });
  await expectPlace(page, 'what-if');
  await page.input(() => page.session.switchBranch(before.branch));
  await page.eventually(place).toEqual(before);
});

test('after a change in the lesson’s own cluster, a notice leads back to the unchanged step', async () => {
  const page = await openPage('/#rolling-update:4', PROJECTOR);
  const notice = page.getByText(/may no longer match/);
  await page.keyboard.press('p');
  await promptOf(page).getByRole('button', { name: 'Terminal' }).click();
  await runInTerminal(page, 'kubectl get pods');
  await runInTerminal(page, 'kubectl delete deployment typo');
  await expect(notice).toHaveCount(0);
  await runInTerminal(page, 'kubectl delete deployment shop');
  await page.keyboard.press('PageDown');
  await expect(page.getByText(/^Step 5 of/)).toBeVisible();
  await expect(notice).toBeVisible();

  await button(page, 'Restart at step 4').click();
  await expect(page.getByText(/^Step 4 of/)).toBeVisible();
  await expect(notice).toHaveCount(0);
  await promptOf(page).getByRole('button', { name: 'Terminal' }).click();
  expect(await runInTerminal(page, 'kubectl get deployments')).toContain('shop');
});

test('a fault that the lesson does not inject raises the notice too', async () => {
  const page = await openPage('/#it-comes-back:9', PROJECTOR);
  const notice = page.getByText(/may no longer match/);
  await page.keyboard.press('p');
  await expect(page.getByText(/^Step 9 of/)).toBeVisible();
  expect(page.session.trace.faultHistory.flatMap(({ faults }) => faults)).not.toEqual([]);
  await expect(notice).toHaveCount(0);
  await page.input(() =>
    page.session.act({ kind: 'fault', fault: { kind: 'power-off', machine: 'node-1' } }),
  );
  await expect(button(page, 'Restart at step 9')).toBeVisible();
});

test('the clicker’s black key works in the open terminal, unless a line is being typed', async () => {
  const page = await openPage('/#it-comes-back:3', PROJECTOR);
  await page.keyboard.press('p');
  await expect(page.getByText(/^Step 3 of/)).toBeVisible();
  await promptOf(page).getByRole('button', { name: 'Terminal' }).click();
  await page.locator('[data-session="t1"]').getByRole('textbox').focus();
  await page.keyboard.press('PageDown');
  await page.keyboard.press('.');
  expect(page.session.state.overlay).toBe('black');
  await page.keyboard.press('.');

  await page.locator('[data-session="t1"]').getByRole('textbox').focus();
  await page.keyboard.paste('ls ');
  await page.keyboard.press('PageDown');
  await page.keyboard.press('.');
  expect(page.session.state.overlay).toBeNull();
});

/** Presses F5, and returns whether the browser would reload the page. */
function reloads(page: TestPage): boolean {
  return page.window.document.body.dispatchEvent(
    new page.window.KeyboardEvent('keydown', { key: 'F5', bubbles: true, cancelable: true }),
  );
}

test('the clicker’s start key does not reload the page in Present', async () => {
  const page = await openPage('/#it-comes-back:3', PROJECTOR);
  expect(reloads(page)).toBe(true);
  await page.keyboard.press('p');
  await expect(button(page, 'Tools')).toBeVisible();
  expect(reloads(page)).toBe(false);
});

test('the clicker’s start key returns to Present after Esc, until the user clicks', async () => {
  const page = await openPage('/#it-comes-back:3', PROJECTOR);
  await page.keyboard.press('p');
  await expect(button(page, 'Tools')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(button(page, 'Tools')).toHaveCount(0);
  await page.keyboard.press('PageDown');
  await page.input(() => expect(reloads(page)).toBe(false));
  await expect(button(page, 'Tools')).toBeVisible();

  await page.keyboard.press('Escape');
  await button(page, /^Next/).click();
  expect(reloads(page)).toBe(true);
});

test('the short code names the step on screen after a command in the lesson', async () => {
  const page = await openPage('/#node-unplugged:4', PROJECTOR);
  await page.keyboard.press('p');
  await promptOf(page).getByRole('button', { name: 'Terminal' }).click();
  await runInTerminal(page, 'kubectl get nodes');
  await expect(page.getByText(/^Step 4 of/)).toBeVisible();
  await button(page, 'Tools').click();
  await button(page, 'Share this moment').click();
  await expect(page.getByText(/^node-unplugged:/)).toHaveText('node-unplugged:4');
  await expect(page.getByText(/^Opens this cluster/)).toContainText(/ at \d+\.\d{3} s,/);
});

test('the Playground leads back to the lesson without leaving Present', async () => {
  const page = await openPage('/#it-comes-back:3', PROJECTOR);
  await page.keyboard.press('p');
  await button(page, 'Tools').click();
  await button(page, 'Playground').click();
  await expectPlace(page, 'playground');
  await promptOf(page).getByRole('button', { name: 'Back to the lesson' }).click();
  await expect(page.getByText(/^Step 3 of/)).toBeVisible();
  expect(page.session.state.presenting).not.toBeNull();
});

test('R replays the latest action of a lesson up to the current step, and returns to that step', async () => {
  const page = await openPage('/#it-comes-back@6', PROJECTOR);
  const { session } = page;
  const replay = page.getByRole('region', { name: 'Replay', exact: true });
  const place = () => {
    const { branch, playheadUs, playing, canvas, subjects } = session.state;
    return { branch, playheadUs, playing, canvas, subjects };
  };
  await page.keyboard.press('p');
  await expect(page.getByText(/^Step 5 of/)).toBeVisible();
  // After going back, the playhead is no longer at now.
  await page.keyboard.press('PageUp');
  await expect(runningLesson(page)).toHaveAttribute('data-step', 'compared');
  await page.input(() => setInside(session, { part: 'etcd-1' }));
  await page.wait(400);
  const before = place();

  await page.keyboard.press('r');
  await expect(replay.getByRole('button', { name: 'Exit replay' })).toBeVisible();
  await page.eventually(() => session.state.playing).toBe(true);
  expect(openPartOf(session.state)).toBeNull();
  expect(session.state).toMatchObject({
    replay: { prompt: { text: expect.stringContaining('delete pod') } },
  });
  const steps = session.storySteps.slice(0, -1);
  expect(steps.filter(({ atUs }) => atUs > before.playheadUs)).toEqual([]);
  await page.keyboard.press('r');
  await page.eventually(place).toEqual(before);

  await page.keyboard.press('r');
  await page.eventually(() => session.state.playing).toBe(true);
  for (let i = 0; i < 2 * steps.length && session.state.replay !== null; i += 1)
    await page.keyboard.press('PageDown');
  await page.eventually(place).toEqual(before);

  // Going back past its start also returns.
  await page.keyboard.press('r');
  await page.eventually(() => session.state.playing).toBe(true);
  await page.input(() => session.playhead.home());
  await expect(replay).toHaveCount(0);
  await page.eventually(place).toEqual(before);
});

test('the clicker runs through a playlist and reveals an answer, and a reload keeps the place', async () => {
  const page = await openPlaylist();
  await page.getByRole('dialog').getByRole('button', { name: 'Present', exact: true }).click();
  await expect(page.getByRole('heading', { name: 'Hello <i>class</i>', level: 1 })).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(runningLesson(page)).toHaveAttribute('data-step', 'who-chose-the-node');
  await expectPlace(page, 'lesson');
  await page.keyboard.press('PageDown');
  await expect(page.locator('[data-lesson-card]')).toContainText('Answer:');
  await expect(button(page, 'End lecture')).toHaveCount(0);
  await page.keyboard.press('PageDown');
  const insideEtcd = { canvas: { kind: 'inside', part: 'etcd-1', view: 'stores' } };
  await page.eventually(() => page.session.state).toMatchObject(insideEtcd);

  await page.finish(page.session.saveNow());
  await page.reload();
  await expect(page.getByRole('timer')).toContainText(/Item 3 of 3 · \d+ of 7 min/);
  await page.eventually(() => page.session.state).toMatchObject(insideEtcd);
  expect(page.root.dataset['text']).toBe('large');

  await expect(button(page, /^Next/)).toHaveCount(0);
  await button(page, 'End lecture').click();
  await expect(page.getByRole('timer')).toHaveCount(0);
  expect(page.session.state.presenting).toBeNull();
});

test('a playlist that ends with a question offers Next until the answer is shown', async () => {
  const page = await openPlaylist();
  await button(page, /Inside etcd-1/).click();
  await button(page, 'Remove item').click();
  await button(page, 'Present from here').click();
  await expect(runningLesson(page)).toHaveAttribute('data-step', 'who-chose-the-node');
  await button(page, /^Next/).click();
  await expect(page.locator('[data-lesson-card]')).toContainText('Answer:');
  await expect(button(page, 'End lecture')).toBeVisible();
});

test('deletions can be undone after other deletions, edits of another playlist and Escape', async () => {
  const page = await openPlaylist();
  await button(page, 'Remove item').click();
  await button(page, 'Delete playlist').click();
  await field(page, 'Playlist title').fill('Another');
  await page.keyboard.press('Escape');
  await page.input(() => page.session.set({ overlay: 'playlists' }));
  await button(page, 'Undo delete').click();
  await button(page, 'Undo delete').click();
  await expect(field(page, 'Speaker notes')).toHaveValue('Take a vote.');
  await expect(button(page, 'Undo delete')).toHaveCount(0);
});

test('an edited playlist opens from its link after it was deleted', async () => {
  const page = await openPlaylist();
  await field(page, 'Speaker notes').fill('Ask who runs a cluster.');
  await button(page, 'Get link').click();
  await expect(field(page, 'Link to this playlist')).toHaveValue(/#playlist=/);
  const link = await field(page, 'Link to this playlist').inputValue();
  await button(page, 'Delete playlist').click();
  await page.goto(link);
  await expect(field(page, 'Speaker notes')).toHaveValue('Ask who runs a cluster.');
  // A reload must not import the link again over the edited copy.
  expect(page.window.location.hash).not.toContain('playlist=');
});

test('the playlist editor and the lesson editor follow a second tab', async () => {
  const browser = new TestBrowser();
  const first = await browser.open('/?playlist=architecture');
  await field(first, 'Playlist title').fill('Mine');
  const second = await browser.open('/?mode=playground');
  second.session.set({ overlay: 'playlists' });
  await field(second, 'Playlist title').fill('From the second');
  await expect(field(first, 'Playlist title')).toHaveValue('From the second');

  await second.input(() => second.session.set({ overlay: null }));
  await runInTerminal(second, 'kubectl run web --image=nginx:1.27');
  for (const tab of [first, second]) tab.session.set({ overlay: 'lesson-maker' });
  await button(second, 'Create from this session').click();
  await field(first, 'Title').fill('From the first');
  await expect(field(second, 'Title')).toHaveValue('From the first');
});

test('at the end of a lesson, the next lesson takes the place of Next', async () => {
  const page = await openPage('/#rolling-update:12', PROJECTOR);
  await expect(button(page, 'Next lesson')).toBeVisible();
  await page.keyboard.press('p');
  await expect(button(page, 'Tools')).toBeVisible();
  await button(page, 'Next lesson').click();
  await page.eventually(() => lessonOf(page.session.state)).not.toBe('rolling-update');
  await expect(button(page, 'Tools')).toBeVisible();
  await expect(button(page, 'Next lesson')).toHaveCount(0);
});

test.each(['button', 'key'])('the Present %s says why it leaves lesson 1, and leads back', async (way) => {
  const page = await openPage('/#intro', PROJECTOR);
  await expect(button(page, 'Run your first Pod')).toBeVisible();
  await (way === 'key' ? page.keyboard.press('p') : button(page, /^Present/).click());
  await expect(button(page, 'Tools')).toBeVisible();
  await button(page, 'Back to lesson 1').click();
  await expect(button(page, 'Run your first Pod')).toBeVisible();
  expect(page.session.state).toMatchObject({ presenting: null, banners: [] });
});

test('the clicker dismisses the notice about lesson 1, which covers the scene', async () => {
  const page = await openPage('/#intro', PROJECTOR);
  await button(page, /^Present/).click();
  await expect(button(page, 'Tools')).toBeVisible();
  await expect(button(page, 'Back to lesson 1')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(button(page, 'Back to lesson 1')).toHaveCount(0);
});
