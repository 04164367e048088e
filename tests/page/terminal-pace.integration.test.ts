import { expect, test } from 'vitest';
import { openPaused } from './support/paused.ts';
import { terminalOf, typeLine } from './support/terminal.ts';

test('a paused command is skipped, the queued one follows, and the first is replayed', async () => {
  const page = await openPaused();
  const terminal = terminalOf(page);
  page.session.playhead.setSpeed(0.001);
  await typeLine(page, 'create configmap a');
  await typeLine(page, 'get configmap a -o name');
  await expect(terminal).toContainText('Slow motion: ');
  page.session.playhead.pause();
  await expect(terminal).toContainText('Paused. The command continues when time does.');
  await expect(terminal).toContainText('queued: get configmap a -o name');

  const skip = page.locator('[data-session]').getByRole('button', { name: 'Skip ahead' });
  await skip.click();
  await expect(terminal).toContainText('configmap/a created');
  await expect(terminal).toContainText('$ kubectl get configmap a -o name');
  await skip.click();
  await expect(page.locator('[data-session="t1"]')).toHaveAttribute('data-running', 'false');

  await page.keyboard.press('Tab');
  await expect(page.getByRole('button', { name: 'Replay: kubectl create configmap a' })).toBeFocused();
  await page.keyboard.press('Enter');
  const command = page.locator('[data-replayed-command]');
  await expect(command).toContainText('kubectl create configmap a');
  await expect(page.getByRole('region', { name: 'Replay', exact: true })).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(command).toHaveCount(0);
  await expect(terminal).toContainText('$ kubectl get configmap a -o name');
});

test('Up and Down keep the line that is being typed', async () => {
  const page = await openPaused();
  await typeLine(page, 'echo one');
  await page.keyboard.type('echo half');
  for (const key of ['ArrowDown', 'ArrowUp', 'ArrowDown']) await page.keyboard.press(key);
  await expect(terminalOf(page)).toContainText('$ echo half');
});

test('a reload asks about queued commands while the terminal is folded', async () => {
  const page = await openPaused();
  const warnsOfReload = () =>
    !page.window.dispatchEvent(new page.window.Event('beforeunload', { cancelable: true }));
  await typeLine(page, 'sleep 600');
  expect(warnsOfReload()).toBe(false);
  await typeLine(page, 'echo one');
  await page.getByRole('button', { name: 'Fold' }).click();
  expect(warnsOfReload()).toBe(true);
});

test('the folded terminal says how to end the command that others wait for', async () => {
  const page = await openPaused();
  await typeLine(page, 'sleep 600');
  await typeLine(page, 'echo one');
  await page.getByRole('button', { name: 'Fold' }).click();
  const line = page.getByRole('region', { name: 'Command line' });
  await expect(line).toContainText('queued: echo one');
  await expect(line).toContainText('Press Ctrl+C');
});
