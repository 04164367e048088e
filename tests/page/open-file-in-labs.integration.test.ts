/** Open file, below the list of labs. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { releasedData, releasedPath } from '../integration/releases/released-data.ts';
import { openPage } from './driver/test-browser.ts';

const { assignments, progressFile } = releasedData('4c68ec8f2', 'labs') as {
  readonly assignments: readonly [{ readonly file: string; readonly handIn: { readonly file: string } }];
  readonly progressFile: string;
};
const sample = (name: string) => readFileSync(releasedPath('4c68ec8f2', name), 'utf8');

test.each([
  ['assignment.json', assignments[0].file, /Your name/],
  ['hand-in.json', assignments[0].handIn.file, /李四/],
  ['own-image.lab', sample('own-image.lab'), /Build and load/],
  ['my-deployment.lesson', sample('my-deployment.lesson'), /Step 1 of/],
  ['progress.json', progressFile, /Imported the results of 1 lab/],
  ['other.json', '{"a": 1}', /not the right kind of progress file/],
])('Open file shows what is in %s', async (name, text, shown) => {
  const page = await openPage('/?mode=labs');
  await page.locator('footer input[type="file"]').setInputFiles(new File([text], name));
  await expect(page.locator('body')).toContainText(shown);
});
