import { performAndAdvance, waitForWorld } from '../scripts/browser/moments.ts';
import type { JournalEntry } from '../src/protocol/action.ts';
import { hashesInNode } from './support/node.ts';
import { terminalOf } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';
import { hashesAt, nowUs } from './support/time.ts';

test.use({ timezoneId: 'Asia/Shanghai' });

const FILES = {
  'clock.js': 'throw `${new Date()} ${Math.random()} ${Math.sin(1e9)}`',
  'json.js': 'JSON.parse("[".repeat(1e5))',
  'parser.js': 'eval("(".repeat(1e5))',
  'pattern.js': 'new RegExp("(".repeat(1e5))',
  'proxy.js': 'let p = {}; for (let i = 0; i < 1e4; i++) p = new Proxy(p, {}); p.x',
  'depth.js': 'let n = 0; const f = () => { n++; f() }; try { f() } catch {} throw n',
  'memory.js': 'const all = []; for (;;) all.push(new Uint8Array(1e5))',
  'loop.js': 'for (;;) {}',
};

test('code that exceeds a limit fails in the browser exactly as in Node', async ({ page }) => {
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await page.evaluate(() => window.__orrery.playhead.pause());
  const line = `for file in ${Object.keys(FILES).join(' ')}; do orrery load $file; done`;
  const entry: JournalEntry = {
    atUs: Math.floor(await nowUs(page)),
    action: { kind: 'kubectl', session: 't1', line, files: FILES },
  };
  await performAndAdvance(page, entry.action, 3_000_000);
  await expect(terminalOf(page)).toContainText(/loop\.js.*the call was stopped/);
  const instants = [entry.atUs + 3_000_000];
  expect(await hashesAt(page, instants)).toEqual(hashesInNode([[entry], instants])[0]);
});

test('a plugin is written in a new file, corrected, and found again after a reload', async ({ page }) => {
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  await page.goto('/?mode=playground');
  await waitForWorld(page);
  await press('Write your own scheduler plugin or controller');
  await press('Bin packing');
  await press('bin-packing.js');
  await page.getByRole('menuitem', { name: 'New file…' }).click();
  await expect(page.getByRole('menu')).toBeHidden();
  await expect(page.getByLabel('File name')).toBeFocused();
  await page.keyboard.type('second.js\n');
  const editor = page.getByRole('textbox', { name: 'Source of second.js' });
  await expect(editor).toContainText('export function score');
  await editor.press('ControlOrMeta+a');
  await page.keyboard.insertText('export function filter(pod, node) { return node.');
  await page.keyboard.type('nam');
  await page.getByRole('option', { name: 'name', exact: true }).click();
  await page.keyboard.press('ControlOrMeta+Enter');
  await expect(page.getByRole('alert').filter({ hasText: 'Loading failed' })).toContainText('SyntaxError');
  await page.keyboard.insertText(" === 'node-2' }");
  await press('Load');
  await press('Create 7 Pods');
  await expect(editor).toContainText(/node-1false.*node-3false/);

  await editor.press('ControlOrMeta+End');
  await page.keyboard.insertText(' // not loaded yet');
  await expect(page.getByText('Changed', { exact: true })).toBeVisible();
  await page.reload();
  await waitForWorld(page);
  await page.getByRole('tab', { name: 'Code' }).click();
  await expect(editor).toContainText('// not loaded yet');
});
