import { expect, test } from 'vitest';
import { openPage, TestBrowser } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { editorText } from './support/editor.ts';
import { runInTerminal, terminalOf, typeLine } from './support/terminal.ts';

const editorOf = (page: TestPage, file: string) => page.getByRole('textbox', { name: `Editor: ~/${file}` });

test('a generated manifest is edited in vi across a reload, and applied', async () => {
  const page = await openPage('/?mode=playground');
  const editor = editorOf(page, 'pod.yaml');
  await runInTerminal(page, 'k run web --image=nginx:1.27 --dry-run=client -o yaml > pod.yaml');
  await typeLine(page, 'vi pod.yaml');
  await expect(editor).toBeFocused();
  await page.keyboard.type(':%s/name: web/name: edited/\n:q\n');
  await expect(page.getByText('The file has unsaved changes.')).toBeVisible();

  await page.finish(page.session.saveNow());
  await page.reload();
  await page.eventually(() => editorText(editor)).toContain('name: edited');
  await editor.focus();
  await page.keyboard.type(':wq\n');

  await expect(page.getByRole('textbox', { name: 'Type a kubectl command.' })).toBeFocused();
  await page.keyboard.type('k apply -f po');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(terminalOf(page)).toContainText('pod/edited created');
});

test('kubectl edit reopens a refused file without a draft, and keys after :wq reach the shell', async () => {
  const page = await openPage('/?mode=playground');
  const editor = page.getByRole('textbox', { name: /^Editor: .*kubectl-edit/ });
  await runInTerminal(page, 'k create configmap notes --from-literal=a=b');
  await typeLine(page, 'KUBE_EDITOR=vi kubectl edit configmap notes');
  await expect(editor).toBeFocused();
  await page.keyboard.type(':%s/^data:/dta:/\n:w\n');
  await expect(page.locator('[data-file-editor]')).toContainText(
    /Not applied yet.*when you close the editor/s,
  );
  await page.keyboard.type(':q\n');
  await page.eventually(() => editorText(editor)).toContain('was not valid');
  await expect(page.getByText('You have unsaved text for this file')).toBeHidden();
  await page.keyboard.type(':%s/^dta:/data:/\n:%s/a: b/a: c/\n:wq\necho typed-$((1+1))\n');
  await expect(terminalOf(page)).toContainText(/notes edited.*typed-2/s);
});

test('the command line of vi edits as Vim does, and names what it does not support', async () => {
  const page = await openPage('/?mode=playground');
  await typeLine(page, String.raw`printf 'a: pki/old\nb: pki/keep\nc: 1\n' > g; vi g`);
  const editor = editorOf(page, 'g');
  await expect(editor).toBeFocused();
  page.session.playhead.pause();
  const expectLines = async (keys: string, ...lines: string[]) => {
    await page.keyboard.type(keys);
    expect((await editorText(editor)).split('\n'), keys).toEqual(lines);
  };
  await expectLines(':%s#pki/old#pki/new#\n', 'a: pki/new', 'b: pki/keep', 'c: 1');
  await expectLines(':1d|%!sort\n', 'a: pki/new', 'b: pki/keep', 'c: 1');
  await expect(page.getByText('Not supported in this editor: :!sort')).toBeVisible();
  // Marks follow their lines, and `u` undoes one command line.
  await expectLines("ggV2G:m$\n:set ts=8 sw=4\n:'<,'>>\n", 'c: 1', '    a: pki/new', '    b: pki/keep');
  await expectLines('gv<', 'c: 1', 'a: pki/new', 'b: pki/keep');
  await expectLines('uuu', 'a: pki/new', 'b: pki/keep', 'c: 1');
  await expectLines(':$m0\n:%s/: /=/c\nyny', 'c=1', 'a: pki/new', 'b=pki/keep');
  await expectLines('u', 'c: 1', 'a: pki/new', 'b: pki/keep');
  // The keys and the commands share registers and the last pattern.
  await expectLines(':1d\nGp>>', 'a: pki/new', 'b: pki/keep', '    c: 1');
  await expectLines('gg0fp*:%s//tls/\n', 'a: tls/new', 'b: tls/keep', '    c: 1');
  await expectLines(':1s#/.#/N#\nnnx', 'a: tls/New', 'b: tlskeep', '    c: 1');
  await expectLines(':3s/1/2/\n@:', 'a: tls/New', 'b: tlskeep', '    c: 2');
  await expect(page.getByText('E486: Pattern not found: 1')).toBeVisible();
  await page.keyboard.type(':wq copy\n');
  await expect(page.getByText('The file has unsaved changes.')).toBeVisible();
  await expectLines(':e!\n', 'a: pki/old', 'b: pki/keep', 'c: 1');
  await expectLines('ggqqxq:2,3normal @q\n', ': pki/old', ': pki/keep', ': 1');
  await expectLines('ggx:g/keep/normal .\n', ' pki/old', ' pki/keep', ': 1');
  await expectLines(':e!\n', 'a: pki/old', 'b: pki/keep', 'c: 1');
  await page.keyboard.type('ZZ');
  await expect(editor).toBeHidden();
  await typeLine(page, 'cat copy');
  await expect(terminalOf(page)).toContainText('a: tls/New');
});

test('unsaved text in vi and in the manifest editor is restored in a new tab', async () => {
  const browser = new TestBrowser();
  const page = await browser.open('/?mode=playground');
  await page.getByRole('tab', { name: 'Editor' }).click();
  await page.locator('.cm-content').fill('# my manifest');
  await typeLine(page, 'vi notes.txt');
  await expect(editorOf(page, 'notes.txt')).toBeFocused();
  await page.keyboard.type('imy notes');
  await page.finish(page.session.saveNow());
  await page.close();

  const next = await browser.open('/?mode=playground');
  await expect(editorOf(next, 'notes.txt')).toHaveText('my notes');
  await next.getByRole('tab', { name: 'Editor' }).click();
  await expect(next.getByRole('textbox', { name: /^Manifest YAML/ })).toHaveText('# my manifest');
});

test('a dropped file is saved in the home directory, and nano edits and downloads it', async () => {
  const page = await openPage('/?mode=playground');
  await page.drop(new File(['x'.repeat(2 ** 20 + 1)], 'huge.yaml'));
  await expect(page.getByText('over the limit of 1 MiB is saved by name only: huge.yaml')).toBeVisible();
  await page.drop(new File(['first\n'], 'notes.txt'));
  await expect(page.getByText("Saved 1 file in the terminal's home directory: notes.txt")).toBeVisible();
  await expect(page.getByText('Nothing was saved')).toBeHidden();

  await typeLine(page, 'nano notes.txt; cat notes.txt');
  await expect(editorOf(page, 'notes.txt')).toBeFocused();
  await page.getByRole('button', { name: 'Download' }).press('Enter');
  expect(page.downloads.map(({ name }) => name)).toEqual(['notes.txt']);
  await editorOf(page, 'notes.txt').focus();
  await page.keyboard.type('the ');
  await page.keyboard.press('Control+x');
  await page.keyboard.press('y');
  await expect(terminalOf(page)).toContainText('the first');
});
