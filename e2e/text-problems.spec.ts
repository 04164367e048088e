import { expect, test } from '@playwright/test';
import { textProblems } from '../scripts/browser/text-problems.ts';

const NARROW = 'width: 60px; white-space: nowrap';
const AT_TOP = 'position: absolute; top: 0; left: 0';

test('the check behind `npm run screens` finds clipped and overlapping text, and nothing else', async ({
  page,
}) => {
  await page.setContent(`
    <div style="${AT_TOP}">first label</div>
    <div style="${AT_TOP}">second label</div>
    <div role="tooltip" style="${AT_TOP}">a tooltip covers the page</div>
    <div style="margin-top: 50px; ${NARROW}; overflow: hidden; text-overflow: ellipsis">ContainerCreating</div>
    <div style="height: 1.2em; width: 60px; overflow: hidden">two lines in room for one</div>
    <div style="${NARROW}; overflow: auto">this can be scrolled to</div>
    <div style="position: fixed; right: -30px">off the window</div>
    <p>A line with <b>bold</b> words</p>`);
  expect(await textProblems(page)).toEqual([
    'overlapping: "first label" () and "second label" ()',
    'clipped: "ContainerCreating" ()',
    'clipped: "two lines in room for one" ()',
    'clipped: "off the window" ()',
  ]);
});
