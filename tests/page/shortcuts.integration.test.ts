import { expect, test } from 'vitest';
import { openWithFirstPod, selectPost } from './support/first-pod.ts';
import { buttonOf, insideViewOf, nextOf } from './support/regions.ts';
import { openPaused, reloadPaused } from './support/paused.ts';
import { runInTerminal } from './support/terminal.ts';
import { goToEvent, nowUs } from './support/time.ts';

test('Space plays, even right after a click on another button', async () => {
  const page = await openWithFirstPod();
  await nextOf(page).click();
  await expect(nextOf(page)).toContainText('Step 2');
  await page.keyboard.press('Space');
  await expect(buttonOf(page, 'Pause')).toBeVisible();
});

test('a clicker’s key blanks the page, and the next key only brings it back', async () => {
  const page = await openWithFirstPod();
  const beforeUs = nowUs(page);
  const blank = page.getByRole('button', { name: 'Back to the page' });
  await page.keyboard.press('.');
  await expect(blank).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(blank).toBeHidden();
  expect(nowUs(page)).toBe(beforeUs);
  await page.keyboard.press('p');
  await expect(page.getByRole('button', { name: 'Tools' })).toBeVisible();
  await page.keyboard.press('b');
  await expect(blank).toBeVisible();
});

test('F toggles following the selected message, and Escape ends it', async () => {
  const page = await openWithFirstPod();
  await selectPost(page);
  const follow = page.getByRole('button', { name: 'Follow the selected message' });
  await page.locator('#map').focus();
  for (const isPressed of ['true', 'false', 'true']) {
    await page.keyboard.press('f');
    await expect(follow).toHaveAttribute('aria-pressed', isPressed);
  }
  await page.keyboard.press('Escape');
  await expect(follow).toHaveCount(0);
});

test('the command palette opens inside views, and Escape closes them', async () => {
  const page = await openWithFirstPod();
  await goToEvent(page, { kind: 'phase', chart: 'binding-cycle' }, 0);
  const inside = insideViewOf(page);
  for (const [name, text] of [
    ['kube-scheduler', 'TaintToleration'],
    ['etcd-1', 'etcd-3'],
  ] as const) {
    await page.keyboard.press('Control+k');
    await expect(page.getByRole('dialog')).toBeVisible();
    await page.keyboard.paste(name);
    await page.keyboard.press('Enter');
    await inside.getByRole('radio', { name: 'Details' }).click();
    await expect(inside).toContainText(text);
    await expect(page.getByRole('region', { name: 'Time' })).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(inside).toHaveCount(0);
  }
});

test('a reassigned key is saved and shown, and is ignored while composing or with shortcuts off', async () => {
  const page = await openPaused();
  await page.keyboard.press('?');
  const dialog = page.getByRole('dialog', { name: 'Keyboard shortcuts' });
  await dialog.getByRole('button', { name: /^Open Trace ?: 3/ }).click();
  await page.keyboard.press('x');
  await expect(dialog.getByRole('status')).toContainText('X is already used for “Break the selected item”');
  await page.keyboard.press('u');
  await expect(dialog.getByRole('status')).toHaveText('“Open Trace” is now U.');

  await reloadPaused(page);
  const { session, window } = page;
  await page.keyboard.press('3');
  const composed = new window.KeyboardEvent('keydown', { key: 'u', isComposing: true, bubbles: true });
  await page.input(() => window.document.body.dispatchEvent(composed));
  await page.input(() => session.set({ shortcutsOn: false }));
  await page.keyboard.press('u');
  expect(session.state.bottomTab).toBe('terminal');
  await page.input(() => session.set({ shortcutsOn: true }));
  await page.keyboard.press('u');
  expect(session.state.bottomTab).toBe('trace');
  await page.keyboard.press('Control+k');
  await expect(page.getByRole('option', { name: 'Open Trace U' })).toHaveCount(1);
});

test.each([
  ['a sheet', '?', '[role="dialog"]'],
  ['the Editor', 'y', '.cm-content'],
])('in %s, Page Up does not start a replay', async (_, key, selector) => {
  const page = await openPaused();
  await runInTerminal(page, 'kubectl run web --image=nginx');
  await page.locator('#map').press(key);
  await page.locator(selector).press('PageUp');
  await page.wait(1000);
  expect(page.session.state.replay).toBeNull();
});

test('a letter that is typed while a dialog is still opening is no shortcut', async () => {
  const page = await openWithFirstPod();
  await page.input(() => {
    for (const key of 'gx') page.window.dispatchEvent(new page.window.KeyboardEvent('keydown', { key }));
  });
  expect(page.session.state).toMatchObject({ overlay: 'go-to', faultMenu: null });
});

test('Tab reaches the zoom buttons of the toolbar from left to right', async () => {
  const page = await openWithFirstPod();
  await buttonOf(page, 'Zoom out').focus();
  await page.keyboard.press('Tab');
  await expect(buttonOf(page, 'Zoom in')).toBeFocused();
});
