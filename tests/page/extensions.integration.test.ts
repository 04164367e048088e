import { expect, test } from 'vitest';
import { testSize } from '../../src/base/testing/test-size.ts';
import { SEEDS_PER_FAULT } from '../../src/protocol/addons/fault-test.ts';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { openTab, shareLink } from './support/controls.ts';
import { editorText } from './support/editor.ts';
import { advanceBy, nowUs } from './support/time.ts';

const SEEDS = testSize('FAULT_TEST_SEEDS', 1, SEEDS_PER_FAULT);

const press = (page: TestPage, name: string) => page.getByRole('button', { name, exact: true }).click();

test('a plugin is written in a new file, corrected, and restored after a reload', async () => {
  const page = await openPage('/?mode=playground');
  page.session.playhead.pause();
  await press(page, 'Write your own scheduler plugin or controller');
  await press(page, 'Bin packing');
  await press(page, 'bin-packing.js');
  await page.getByRole('menuitem', { name: 'New file…' }).click();
  await expect(page.getByRole('menu')).toBeHidden();
  await expect(page.getByLabel('File name')).toBeFocused();
  await page.keyboard.type('second.js\n');
  const editor = page.getByRole('textbox', { name: 'Source of second.js' });
  expect(await editorText(editor)).toContain('export function score');

  await editor.fill('export function filter(pod, node) { return node.');
  await page.keyboard.type('nam');
  await page.getByRole('option', { name: 'name', exact: true }).click();
  await page.keyboard.press('Control+Enter');
  await expect(page.getByRole('alert').filter({ hasText: 'Loading failed' })).toContainText('SyntaxError');
  await page.keyboard.paste(" === 'node-2' }");
  await press(page, 'Load');
  await press(page, 'Create 7 Pods');
  await advanceBy(page, 2_000_000);
  await expect(editor).toContainText(/node-1false.*node-3false/);

  await editor.press('Control+End');
  await page.keyboard.paste(' // not loaded yet');
  await expect(page.getByText('Changed', { exact: true })).toBeVisible();
  await page.reload();
  await page.getByRole('tab', { name: 'Code' }).click();
  await expect(editor).toContainText('// not loaded yet');
});

test('the Website example fails a fault test, and a link reproduces the failure', async () => {
  const page = await openPage('/?mode=playground');
  await openTab(page, 'Code');
  await press(page, 'Website controller');
  await press(page, 'Load');
  await advanceBy(page, 2_000_000);
  await press(page, 'Create a Website');
  await advanceBy(page, 2_000_000);
  page.profile.engineHoldsAt = (command) => command.kind === 'fault-test' && command.seed > SEEDS;
  await press(page, 'Run tests');
  await expect(page.getByText('Seed 1: expected 1 Deployment for fault-test/blog, found 2.')).toBeVisible();
  // This also stops the remaining seeds.
  await press(page, 'Replay failure');
  page.profile.engineGate.release();
  await expect(page.getByRole('group', { name: /^Inside the controller/ })).toContainText('Informer cache');

  const other = await openPage(await shareLink(page));
  await advanceBy(other, 5_000_000);
  expect(other.session.trace.objectsAt(nowUs(other), 'deployments.apps/fault-test/')).toHaveLength(2);
});
