/** A teacher makes labs, assigns them and grades the hand-ins. */
import { expect, test } from 'vitest';
import { OWN_LAB } from '../../src/ui/labs/assignments/testing/samples.ts';
import { UPLOAD } from '../../src/protocol/terminal.ts';
import { runActionAt } from '../../src/ui/session/run-action-at.ts';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { currentLab, runInLab, waitForLab } from './support/labs.ts';
import { builtInLesson, openLessonFromPalette } from './support/lessons.ts';
import { runInTerminal, terminalOf, typeLine } from './support/terminal.ts';
import { advanceBy } from './support/time.ts';
import { untranslatedCodes } from './support/untranslated.ts';

const button = (page: TestPage, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const field = (page: TestPage, name: string | RegExp) => page.getByRole('textbox', { name });
const filePicker = (page: TestPage) => page.locator('main input[type="file"]');

/** Clicks a button, and returns the text of the file that it saves, with any byte order mark. */
async function download(page: TestPage, name: string): Promise<string> {
  const { length } = page.downloads;
  await button(page, name).click();
  await page.eventually(() => page.downloads).toHaveLength(length + 1);
  return Buffer.from(await new Blob(page.downloads.slice(length)).arrayBuffer()).toString();
}

async function assignmentLink(page: TestPage): Promise<string> {
  await expect(field(page, 'Link to the assignment')).toHaveValue(/#assignment=/);
  return field(page, 'Link to the assignment').inputValue();
}

test('a teacher creates an assignment, a student hands it in, and the teacher grades it', async () => {
  const page = await openPage('/?mode=labs&page=assignments');
  await field(page, 'Title').fill('Week 1');
  await filePicker(page).setInputFiles(new File([OWN_LAB], 'answer.lab'));
  const link = await assignmentLink(page);

  await page.goto(link);
  await field(page, 'Your name').fill('张三');
  await page.reload();
  await expect(field(page, 'Your name')).toHaveValue('张三');
  await button(page, 'Start').click();
  await waitForLab(page);
  const code = await page.getByText(/^code=\d+$/).text();
  await typeLine(page, `kubectl create configmap answer --from-literal=${code}`);
  await expect(terminalOf(page)).toContainText('configmap/answer created');
  await button(page, 'Submit task').click();
  await button(page, 'Show results').click();
  // The hand-in can be reached again without the teacher's link.
  await button(page, 'All labs').click();
  await expect(page.getByText('Finished: Week 1')).toBeVisible();
  await button(page, 'Show results').click();
  const handIn = await download(page, 'Save as file');

  await page.goto('/?mode=labs&page=grading');
  await field(page, 'Paste links').fill(link);
  await button(page, 'Add').click();
  await filePicker(page).setInputFiles(
    new File([handIn], 'zhang.json'),
    new File([handIn.replace('张三', '=1+1')], 'copy.json'),
    new File([handIn.slice(0, 300)], 'cut.json'),
  );
  await expect(page.getByText('Grading finished')).toHaveCount(1);
  await expect(page.getByRole('listitem').filter({ hasText: 'cut.json' })).toContainText(
    'incomplete or damaged',
  );
  await expect(page.getByRole('row', { name: /^=1\+1/ })).toContainText('Wrong variant · Identical actions');

  const score = button(page, /^100 points\. Open the run of 张三/);
  await score.click();
  await expect(terminalOf(page)).toContainText('configmap/answer created');
  await button(page, 'Back to the hand-ins').click();
  await expect(score).toBeFocused();
  expect(await download(page, 'Export CSV')).toMatch(
    /^\ufeff"Name".*\r\n"'=1\+1",50,50,.*\r\n"张三",100,100,/s,
  );

  const asksBeforeLeaving = () =>
    !page.window.dispatchEvent(new page.window.Event('beforeunload', { cancelable: true }));
  await button(page, 'Create an assignment').click();
  expect(asksBeforeLeaving()).toBe(true);
  await button(page, 'Grade hand-ins').click();
  await button(page, 'Clear all').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Clear all' }).click();
  await expect(page.getByText('Drop hand-ins here')).toBeVisible();
  expect(asksBeforeLeaving()).toBe(false);
});

test('a teacher assigns a mock exam and collects it, and the student learns why a check failed', async () => {
  const page = await openPage('/?mode=labs&page=assignments');
  await page.getByRole('radio', { name: 'CKA mock exam' }).click();
  await expect(field(page, 'Exam number')).toHaveValue(/^1\d{9}$/);
  await field(page, 'Exam number').fill('36393');
  for (const name of ['CKAD mock exam', 'Selected labs', 'CKA mock exam'])
    await page.getByRole('radio', { name }).click();
  await expect(field(page, 'Exam number')).toHaveValue('36393');
  await field(page, 'Title').fill('Rehearsal');
  await expect(page.getByText('Allow traffic from one namespace')).toBeVisible();

  await page.goto(await assignmentLink(page));
  await field(page, 'Your name').fill('Ada');
  await expect(page.getByText('Allow traffic from one namespace')).toHaveCount(0);
  await button(page, 'Start').click();
  await button(page, /^Task 9:/).click();
  await waitForLab(page);
  await expect(page.getByText('and its own shell')).toBeVisible();
  for (const step of currentLab(page).problems[0]?.cheats[1] ?? [])
    if (step.kind === 'run') await runInLab(page, step.line);
  await button(page, 'More actions').click();
  await page.getByRole('menuitem', { name: 'End exam' }).click();
  await button(page, 'End exam').click();

  const first = page.getByRole('row').nth(1);
  await expect(first).toContainText(/^9 Allow traffic.*Failed: Only \w+ reaches port 80/);
  const handIn = await download(page, 'Save as file');
  await first.getByRole('button').click();
  await expect(page.locator('[data-check="namespace"]')).toContainText(
    /worth 66\.7 points.*from a new Pod.*The connection is blocked.*connected/,
  );
  await expect(page.getByRole('region', { name: 'Debrief' })).toContainText('Still failing: Only');

  await page.goto('/?mode=labs&page=grading');
  await filePicker(page).setInputFiles(new File([handIn], 'ada.json'));
  await expect(page.getByRole('row', { name: 'Ada' })).toContainText('Not passed · 1%');
  expect(await download(page, 'Export CSV')).toMatch(/"Percent".*\r\n"Ada",(0,){8}33,(0,){8}33,1,/);
});

test('a teacher makes a lab in the Playground, and it is solved with kubectl edit', async () => {
  const page = await openPage('/?mode=playground');
  await runInTerminal(page, 'kubectl create deployment web --image=nginx:lates');
  await advanceBy(page, 15_000_000);
  await runInTerminal(page, 'kubectl set image deployment/web nginx=nginx:1.27');
  page.session.set({ overlay: 'lab-maker' });
  await expect(page.getByRole('checkbox', { name: 'Deployment `web` is ready' })).toBeChecked();
  await field(page, 'Title').fill('No <b>Pods</b>');
  await field(page, /^Task/).fill('Make **`web` ready**, `a**b**`.');
  await button(page, 'Test lab').click();
  await expect(page.getByText('The lab works')).toBeVisible();
  expect(untranslatedCodes(page)).toEqual([]);
  await download(page, 'Save file');
  expect(page.downloads.map(({ name }) => name)).toEqual(['no-b-pods-b.lab']);

  await button(page, 'Try as a student').click();
  await waitForLab(page);
  await expect(page.getByRole('heading', { name: 'No <b>Pods</b>' })).toBeVisible();
  await expect(page.locator('p strong').filter({ hasText: /^web ready$/ })).toBeVisible();
  await expect(page.getByText('Make web ready, a**b**.')).toBeVisible();
  await typeLine(page, 'kubectl edit deployment web');
  await expect(field(page, /^Editor: .*kubectl-edit/)).toBeFocused();
  await page.keyboard.type(':%s/lates/1.27/\n:wq\n');
  await expect(terminalOf(page)).toContainText('deployment.apps/web edited');
  await button(page, 'Submit task').click();
  await expect(page.locator('[data-verdict]')).toContainText('Passed');
  await expect(button(page, 'New variant')).toHaveCount(0);

  await button(page, 'Back to editing').click();
  await expect(field(page, 'Title')).toHaveValue('No <b>Pods</b>');
  await expect(page.getByRole('checkbox', { name: 'Deployment `web` is ready' })).toBeChecked();
});

test('an assignment that is being written survives a reload', async () => {
  const page = await openPage('/?mode=labs&page=assignments');
  await field(page, 'Title').fill('Week 1');
  await page.getByRole('checkbox', { name: /^Fix Pods that never start/ }).click();
  await filePicker(page).setInputFiles(new File([OWN_LAB], 'answer.lab'));
  await expect(page.getByText(/^2 labs/)).toBeVisible();
  const link = await assignmentLink(page);
  await page.reload();
  await expect(field(page, 'Link to the assignment')).toHaveValue(link);
});

test('a name that was typed for one assignment does not fill the field of another', async () => {
  const page = await openPage('/?mode=labs&page=assignments');
  await field(page, 'Title').fill('Week 1');
  await filePicker(page).setInputFiles(new File([OWN_LAB], 'answer.lab'));
  const first = await assignmentLink(page);
  await field(page, 'Title').fill('Week 2');
  await page.eventually(() => assignmentLink(page)).not.toBe(first);
  const second = await assignmentLink(page);

  await page.goto(first);
  await field(page, 'Your name').fill('张三');
  await page.goto(second);
  await expect(page.getByRole('heading', { name: 'Week 2' })).toBeVisible();
  await expect(field(page, 'Your name')).toHaveValue('');
  await page.goto(first);
  await expect(field(page, 'Your name')).toHaveValue('张三');
});

test('the assignment form warns of a due date in the past', async () => {
  const page = await openPage('/?mode=labs&page=assignments');
  const due = page.locator('input[type="datetime-local"]');
  await due.fill('2001-01-01T10:00');
  await expect(page.getByRole('alert')).toContainText('This due date has passed');
  await due.fill('2999-01-01T10:00');
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('grades cannot be exported while some are still missing', async () => {
  const page = await openPage('/?mode=labs&page=assignments');
  await field(page, 'Title').fill('Week 1');
  await page.getByRole('checkbox', { name: /^Fix Pods that never start/ }).click();
  await page.goto(await assignmentLink(page));
  await field(page, 'Your name').fill('Ada');
  await button(page, 'Start').click();
  await waitForLab(page);
  await typeLine(page, 'kubectl get pods');
  await expect(terminalOf(page)).toContainText(/No resources|NAME/);
  await button(page, 'More actions').click();
  await page.getByRole('menuitem', { name: 'Give up' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Give up' }).click();
  await button(page, 'Show results').click();
  const handIn = await download(page, 'Save as file');

  await page.goto('/?mode=labs&page=grading');
  page.profile.engineGate.hold();
  await filePicker(page).setInputFiles(new File([handIn], 'ada.json'));
  await expect(page.getByRole('row', { name: /^Ada/ })).toContainText('Waiting');
  await expect(button(page, 'Export CSV')).toBeDisabled();
  page.profile.engineGate.release();
  await expect(button(page, 'Export CSV')).toBeEnabled();
});

test('Make a lab suggests no check of a timestamp, and can remove a command check', async () => {
  const page = await openPage('/?mode=playground');
  await runInTerminal(page, 'kubectl cordon node-1');
  await advanceBy(page, 5_000_000);
  page.session.set({ overlay: 'lab-maker' });
  await expect(page.getByRole('checkbox', { name: /spec\.taints\[0\]\.key/ })).toBeVisible();
  await expect(page.getByRole('checkbox', { name: /timeAdded/ })).toHaveCount(0);

  await field(page, 'Command that must succeed').fill('kubectl get service typo');
  await page.keyboard.press('Escape');
  await page.input(() => page.session.set({ overlay: 'lab-maker' }));
  await expect(field(page, 'Command that must succeed')).toHaveValue('kubectl get service typo');
  await button(page, 'Add check').click();
  await expect(page.getByText('Still fails after the repair')).toBeVisible();
  await button(page, 'Remove check').click();
  await expect(page.getByRole('checkbox', { name: /spec\.unschedulable/ })).toBeVisible();
  await expect(page.getByText('Still fails after the repair')).toHaveCount(0);

  // The removed check is back in the form. A second check of the same command does not replace it.
  await button(page, 'Add check').click();
  await field(page, 'Command that must succeed').fill('kubectl get service typo');
  await field(page, 'Text in its output').fill('ClusterIP');
  await button(page, 'Add check').click();
  await expect(button(page, 'Remove check')).toHaveCount(2);
});

test('the repair starts with the edit of a file, so that students do not get the corrected file', async () => {
  const page = await openPage('/?mode=playground');
  await runInTerminal(page, 'kubectl create configmap app --from-literal=mode=wrong');
  await advanceBy(page, 1_000_000);
  const files = {
    'app.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: app }\ndata: { mode: right }\n',
  };
  const upload = { kind: 'kubectl', session: 't1', line: UPLOAD, files } as const;
  await page.input(() => void runActionAt(page.session, Math.floor(page.session.playhead.us), upload));
  await advanceBy(page, 1_000_000);
  await runInTerminal(page, 'kubectl apply -f app.yaml');
  await expect(terminalOf(page)).toContainText('configmap/app configured');
  await advanceBy(page, 1_000_000);
  await page.input(() => page.session.set({ overlay: 'lab-maker' }));
  await expect(page.getByRole('dialog')).toContainText(/Repair, shown as the last hint\s*upload app\.yaml/);
  await expect(page.getByRole('checkbox', { name: 'kubectl apply -f app.yaml' })).toBeChecked();
});

test('an assignment with an invalid time limit asks for that, not for its title', async () => {
  const page = await openPage('/?mode=labs&page=assignments');
  await field(page, 'Title').fill('Week 1');
  await filePicker(page).setInputFiles(new File([OWN_LAB], 'answer.lab'));
  await field(page, 'Time limit in minutes').fill('0');
  await expect(page.getByText('Correct the time limit to get the link.')).toBeVisible();
});

test('a second lab takes over the text of the first only if the teacher says so', async () => {
  const page = await openPage('/?mode=playground');
  const makeLabOf = async (line: string) => {
    await page.input(() => page.session.set({ overlay: null }));
    await page.input(() => void page.session.reset());
    await runInTerminal(page, line);
    await page.input(() => page.session.set({ overlay: 'lab-maker' }));
  };
  await makeLabOf('kubectl create configmap one');
  await field(page, 'Title').fill('First');
  await makeLabOf('kubectl create configmap two');
  await expect(page.getByRole('alert')).toContainText('“First”');
  await button(page, 'Keep the text').click();
  await expect(field(page, 'Title')).toHaveValue('First');

  await button(page, 'New lab').click();
  await button(page, 'Discard the text').click();
  await expect(field(page, 'Title')).toHaveValue('');
});

test('Make a lab leads from another place to the Playground', async () => {
  const page = await openPage('/?mode=labs');
  await page.input(() => page.session.set({ overlay: 'lab-maker' }));
  await button(page, 'Go to the Playground').click();
  await page.eventually(() => page.session.state.place.kind).toBe('playground');
});

test("Make a lab waits for the user's cluster", async () => {
  const page = await openPage('/?mode=playground');
  await runInTerminal(page, 'kubectl create deployment web --image=nginx:lates');
  await openLessonFromPalette(page, builtInLesson('api-server-dies'));
  await button(page, 'Exit lesson').click();
  await page.getByRole('radio', { name: 'Labs' }).click();
  page.profile.engineGate.hold();
  await button(page, 'Make a lab').click();
  await expect(page.getByRole('dialog', { name: 'Make a lab' })).toContainText('Loading');
  page.profile.engineGate.release();
  await expect(page.getByRole('dialog', { name: 'Make a lab' })).toContainText('--image=nginx:lates');
});
