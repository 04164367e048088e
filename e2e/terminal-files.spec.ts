import { expect, test } from './support/test-fixture.ts';
import { terminalOf, typeLine } from './support/terminal.ts';

test.beforeEach(({ stage: page }) => page.getByRole('button', { name: 'Skip to the Playground' }).click());

test('a generated manifest is edited in vi and applied', async ({ stage: page }) => {
  await typeLine(page, 'k run web --image=nginx:1.27 --dry-run=client -o yaml > pod.yaml');
  await typeLine(page, 'vi pod.yaml');
  const editor = page.getByRole('textbox', { name: 'Editor: ~/pod.yaml' });
  await expect(editor).toBeFocused();
  await page.keyboard.type(':%s/name: web/name: edited/\n:q\n');
  await expect(page.getByText('The file has unsaved changes.')).toBeVisible();

  await page.evaluate(() => window.__orrery.saveNow());
  page.on('dialog', (dialog) => void dialog.accept());
  await page.reload();
  await expect(editor).toContainText('name: edited');
  await editor.focus();
  await page.keyboard.type(':wq\n');

  await expect(page.getByRole('textbox', { name: 'Type a kubectl command.' })).toBeFocused();
  await page.keyboard.type('k apply -f po');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(terminalOf(page)).toContainText('pod/edited created');
});

test('the command line of vi edits as Vim does, and names what it cannot do', async ({ stage: page }) => {
  await typeLine(page, String.raw`printf 'a: pki/old\nb: pki/keep\nc: 1\n' > g; vi g`);
  const editor = page.getByRole('textbox', { name: 'Editor: ~/g' });
  await expect(editor).toBeFocused();
  const expectLines = async (keys: string, ...lines: string[]) => {
    await page.keyboard.type(keys);
    await expect.poll(() => editor.locator('.cm-line').allTextContents(), keys).toEqual(lines);
  };
  await expectLines(':%s#pki/old#pki/new#\n', 'a: pki/new', 'b: pki/keep', 'c: 1');
  await expectLines(':1d|%!sort\n', 'a: pki/new', 'b: pki/keep', 'c: 1');
  await expect(page.getByText('Not supported in this editor: :!sort')).toBeVisible();
  // Marks follow their lines, and `u` undoes one command line.
  await expectLines("ggVj:m$\n:set ts=8 sw=4\n:'<,'>>\n", 'c: 1', '    a: pki/new', '    b: pki/keep');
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

test('unsaved text in vi and in the manifest editor comes back in a new tab', async ({
  stage: page,
  context,
}) => {
  await page.getByRole('tab', { name: 'Editor' }).click();
  await page.locator('.cm-content').fill('# my manifest');
  await typeLine(page, 'vi notes.txt');
  await expect(page.getByRole('textbox', { name: 'Editor: ~/notes.txt' })).toBeFocused();
  await page.keyboard.type('imy notes');
  await page.evaluate(() => window.__orrery.saveNow());
  await page.close();

  const next = await context.newPage();
  await next.goto('/?mode=playground');
  await expect(next.getByRole('textbox', { name: 'Editor: ~/notes.txt' })).toHaveText('my notes');
  await next.getByRole('tab', { name: 'Editor' }).click();
  await expect(next.locator('.cm-content')).toHaveText('# my manifest');
});

test('a dropped file lands in the home directory, and nano downloads it', { tag: '@full' }, async ({
  stage: page,
}) => {
  const drop = (name: string, text: string, times = 1) =>
    page.evaluate(
      (file) => {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([file.text.repeat(file.times)], file.name));
        document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
      },
      { name, text, times },
    );
  await drop('huge.yaml', 'x', 2 ** 20 + 1);
  await expect(page.getByText('huge.yaml is larger than the limit of 1 MiB')).toBeVisible();
  await drop('notes.txt', 'first\n');
  await expect(page.getByText('Nothing was saved')).toBeHidden();
  await expect(page.getByText('Saved 1 file')).toBeVisible();

  await typeLine(page, 'nano notes.txt; cat notes.txt');
  await expect(page.getByRole('textbox', { name: 'Editor: ~/notes.txt' })).toBeFocused();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download' }).press('Enter');
  expect((await download).suggestedFilename()).toBe('notes.txt');
  await page.getByRole('textbox', { name: 'Editor: ~/notes.txt' }).focus();
  await page.keyboard.type('the ');
  await page.keyboard.press('Control+x');
  await page.keyboard.press('y');
  await expect(terminalOf(page)).toContainText('the first');
});

test('keys typed before the editor has loaded go to the editor', async ({ stage: page }) => {
  await typeLine(page, 'echo old > a');
  let release = (): void => undefined;
  const typed = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(/vim-editor/, (route) => typed.then(() => route.continue()));
  await typeLine(page, 'vi a');
  await page.keyboard.type('A 1\n2');
  await page.keyboard.press('Escape');
  await page.keyboard.type(':1s/o/b/\n:wq\nnano a\n0');
  await page.keyboard.press('Control+x');
  await page.keyboard.type('yxargs<a\n');
  await expect(terminalOf(page)).toContainText('A 1^M2^[');
  release();
  await expect(terminalOf(page)).toContainText('0bld 1 2');
});

test('text without key events is typed once, and Ctrl+R finds it', async ({ stage: page }) => {
  await typeLine(page, 'true');
  await page.keyboard.insertText('echo ü');
  await page.keyboard.type('A b');
  const client = await page.context().newCDPSession(page);
  await client.send('Input.imeSetComposition', { text: 'e', selectionStart: 1, selectionEnd: 1 });
  await page.keyboard.insertText('é');
  await expect(terminalOf(page)).toContainText('é');
  await page.keyboard.type('.\n');
  await expect(terminalOf(page)).toContainText(/bé\..*bé\./);
  await page.keyboard.press('Control+r');
  await page.keyboard.type('ec');
  await expect(terminalOf(page)).toContainText("(reverse-i-search)`ec': echo üA bé.");
});
