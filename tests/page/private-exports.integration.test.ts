/** No export holds a credential or an unread file by default, and each still opens with the same objects. */
import { describe, expect, test } from 'vitest';
import { testSize } from '../../src/base/testing/test-size.ts';
import { cachedHost } from '../../src/host/testing/cached-host.ts';
import type { KubeObject } from '../../src/kube/json/value.ts';
import { readDraft } from '../../src/lessons/format/lesson-draft.ts';
import type { JournalEntry } from '../../src/protocol/action.ts';
import { openHeadlessRun } from '../../src/ui/figure/headless-run.ts';
import { readLabText } from '../../src/ui/labs/maker/recording.ts';
import { recordOfDraft } from '../../src/ui/learn/editor/export-lesson.ts';
import type { Session } from '../../src/ui/session/session.ts';
import type { TraceWindow } from '../../src/ui/trace/trace-window.ts';
import { gradeHandIn } from '../integration/releases/grade-hand-in.ts';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { shareLink } from './support/controls.ts';
import { labsOf, runInLab, waitForLab } from './support/labs.ts';
import { openPaused } from './support/paused.ts';
import { privateProject, unpacked } from './support/private-project.ts';
import { advanceBy, goToInstant, nowUs, runAndAdvance } from './support/time.ts';

const SECOND_IN_US = 1_000_000;
const SEEDS = Array.from({ length: testSize('PRIVATE_SEEDS', 1, 12) }, (_, i) => i + 1);

const labWith = (checks: string) => `checks:
${checks}
solutions: ['true']
--- en
# Deploy your app
## task
Deploy it. The password of the demo is \`made-up-2026\`.
## check.1
One
## check.2
Two
`;

const button = (page: TestPage, name: string) => page.getByRole('button', { name, exact: true });

async function download(page: TestPage, name: string): Promise<string> {
  const { length } = page.downloads;
  await expect(button(page, name)).toBeEnabled();
  await button(page, name).click();
  await page.eventually(() => page.downloads).toHaveLength(length + 1);
  return new Blob(page.downloads.slice(length)).text();
}

async function open(page: TestPage, overlay: Session['state']['overlay']): Promise<void> {
  await page.input(() => page.session.set({ overlay: null }));
  await page.input(() => page.session.set({ overlay }));
}

/** The user's objects, in which a text that has a mark equals one that has a placeholder. */
function objectsOf(trace: TraceWindow, us: number): unknown {
  const objects = trace.objectsAt(us).flatMap(({ key, object }) => {
    const { kind, spec, data } = object as KubeObject;
    const isOwn = key.includes('/default/') && ['Deployment', 'Secret', 'ConfigMap'].includes(kind ?? '');
    return isOwn && !key.endsWith('kube-root-ca.crt') ? [[key, { spec, data }] as const] : [];
  });
  return JSON.parse(JSON.stringify(Object.fromEntries(objects)), (_, value: unknown) =>
    typeof value === 'string' && /zq|redacted-|BEGIN CERT/.test(unpacked(value)) ? '*' : value,
  );
}

function objectsAfter(preset: string, seed: number, journal: readonly JournalEntry[]): unknown {
  const run = openHeadlessRun(cachedHost, preset, seed);
  for (const { atUs, action } of journal) run.act(action, atUs);
  run.runTo(run.trace.frontierUs + 10 * SECOND_IN_US);
  return objectsOf(run.trace, run.trace.frontierUs);
}

async function figuresOf(page: TestPage): Promise<Record<string, string>> {
  const whenDrawn = () => expect(page.getByRole('dialog').locator('[aria-busy="false"]')).toHaveCount(1);
  await open(page, 'take-home');
  await whenDrawn();
  await page.getByRole('radio', { name: /^Animation/ }).click();
  await whenDrawn();
  const svg = await download(page, 'Download SVG');
  await button(page, 'Copy Markdown').click();
  const markdown = await page.profile.clipboard.readText();
  await button(page, 'Video, transcript, trace…').click();
  const transcript = await download(page, 'Transcript, Markdown');
  return { svg, markdown, transcript, trace: await download(page, 'Trace, JSON') };
}

async function labOf(page: TestPage): Promise<string> {
  await open(page, 'lab-maker');
  for (const name of [/^Title/, /^Task/]) await page.getByRole('textbox', { name }).fill('Text');
  return download(page, 'Save file');
}

async function lessonOf(page: TestPage): Promise<string> {
  await open(page, 'lesson-maker');
  await button(page, 'Create from this session').click();
  return download(page, 'Save as file');
}

const leaksIn = (exports: Readonly<Record<string, string>>, marks: readonly string[]) =>
  Object.entries(exports).flatMap(([name, text]) => {
    const whole = unpacked(text).toLowerCase();
    // A picture may cut a value short.
    return marks
      .filter((mark) => whole.includes(mark.slice(0, 7).toLowerCase()))
      .map((mark) => `${name}: ${mark}`);
  });

async function startAssignment(checks: string) {
  const labs = [{ id: 'own', file: labWith(checks) }];
  const assignment = JSON.stringify({ kubeOrreryAssignment: 1, title: 'Homework', mode: 'exam', labs });
  const page = await openPage('/?mode=labs');
  await page.drop(new File([assignment], 'assignment.json'));
  await page.getByRole('textbox', { name: 'Your name' }).fill('Ada');
  await button(page, 'Start').click();
  await waitForLab(page);
  return { page, assignment };
}

async function finish(page: TestPage): Promise<void> {
  await button(page, 'Submit task').click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Submit/ })
    .click();
  await button(page, 'Show results').click();
}

describe.each(SEEDS)('a random project with seed %i', (seed) => {
  const { zip, setup, commands, marks } = privateProject(seed);

  test('is shared without its credentials, and opens with the same objects', async () => {
    const page = await openPaused();
    await page.drop(zip);
    await expect(page.getByText(/^Saved \d+ files/)).toBeVisible();
    await advanceBy(page, SECOND_IN_US);
    for (const line of setup) await runAndAdvance(page, line, 5 * SECOND_IN_US);
    for (const [i, line] of commands.entries()) {
      const beforeUs = nowUs(page);
      await runAndAdvance(page, line, 5 * SECOND_IN_US);
      if ((i + seed) % 5 === 0) await goToInstant(page, beforeUs - 1);
    }
    await runAndAdvance(
      page,
      `kubectl create secret generic last --from-literal=a=${marks[0]}`,
      5 * SECOND_IN_US,
    );
    const figures = await figuresOf(page);
    await open(page, null);
    await runAndAdvance(page, 'kubectl scale deployment web --replicas=2', 10 * SECOND_IN_US);
    const expected = objectsOf(page.session.trace, nowUs(page));
    const link = await shareLink(page);
    const moment = await download(page, 'Save as file');
    const [lab, lesson] = [await labOf(page), await lessonOf(page)];
    expect(leaksIn({ link, moment, ...figures, lab, lesson }, marks)).toEqual([]);

    const other = await openPage(link.slice(link.indexOf('#')));
    await other.eventually(() => objectsOf(other.session.trace, nowUs(other))).toEqual(expected);
    expect(other.session.state.banners.map(({ text }) => text.code)).not.toContain('share.differs');
    const record = recordOfDraft(readDraft('a.lesson', lesson).draft ?? expect.unreachable());
    expect(objectsAfter(record.preset, record.seed, record.journal)).toEqual(expected);
    const { world, setup: start, startUs } = readLabText('a.lab', lab).lab ?? expect.unreachable();
    const repair = {
      kind: 'kubectl',
      session: 't1',
      line: 'kubectl scale deployment web --replicas=2',
    } as const;
    expect(objectsAfter(world.preset, world.seed, [...start, { atUs: startUs, action: repair }])).toEqual(
      expected,
    );
  });

  test('is handed in without its credentials, and keeps its grade', async () => {
    // Only the second check reads its file.
    const { page, assignment } = await startAssignment(
      '  1: { expect: { object: deployments.apps/default/web } }\n  2: { expect: { run: grep diary app/notes/index.txt } }',
    );
    await page.drop(zip);
    await page.eventually(() => labsOf(page).tasks[0]?.attempt.actions.length).toBe(1);
    for (const line of [...setup, ...commands]) await runInLab(page, line);
    await finish(page);
    const handIn = await download(page, 'Save as file');
    const field = page.getByRole('textbox', { name: /link/i });
    await expect(field).toHaveValue(/#hand-in=/);
    expect(leaksIn({ handIn, link: await field.inputValue() }, marks)).toEqual([]);
    expect(labsOf(page).tasks[0]?.grade?.score).toBe(100);
    const { graded, flags } = await gradeHandIn(assignment, handIn);
    expect([graded.grade.score, flags]).toEqual([100, []]);
  });
});

test('Share adds a file or a credential only when it is selected, and a private copy has everything', async () => {
  const page = await openPaused();
  const files = { '.env': 'TOKEN=zq81xk3f\n', 'start.txt': 'zqstarter\n', 'read.txt': 'zqpublic\n' };
  for (const [name, text] of Object.entries(files)) {
    await page.drop(new File([text], name));
    await page.eventually(() => JSON.stringify(page.session.state.branches)).toContain(name);
    await advanceBy(page, SECOND_IN_US);
  }
  await runAndAdvance(page, 'cat .env read.txt', SECOND_IN_US);
  const marks = ['zq81xk3f', 'zqstarter', 'zqpublic'];
  const held = async (name: string) => leaksIn({ file: await download(page, name) }, marks).join();
  const toggle = (name: RegExp) => page.getByRole('checkbox', { name }).click();
  await shareLink(page);
  await expect(page.getByRole('dialog')).toContainText('Files: 2 of 3 included');
  expect(await held('Save as file')).toBe('file: zqpublic');
  await toggle(/start\.txt/);
  expect(await held('Save as file')).toBe('file: zqstarter,file: zqpublic');
  await toggle(/Env file, replaced/);
  expect(await held('Save as file')).toContain('zq81xk3f');

  await open(page, 'share');
  expect(await held('Save as file')).toBe('file: zqpublic');
  expect((await held('Save a private copy')).split(',')).toHaveLength(3);
  expect(page.downloads.at(-1)?.name).toBe('kube-orrery-private-copy.json');
});

test('a hand-in asks before a placeholder lowers its score, and not about the values of its lab', async () => {
  const secretIs = (name: string, test: string) =>
    `{ expect: { run: "kubectl get secret ${name} -o jsonpath={.data.a} | base64 -d | grep ${test}" } }`;
  const { page, assignment } = await startAssignment(
    `  1: ${secretIs('demo', 'made-up-2026')}\n  2: ${secretIs('own', '[A-Z]')}`,
  );
  await runInLab(page, 'kubectl create secret generic demo --from-literal=a=made-up-2026');
  await runInLab(page, 'kubectl create secret generic own --from-literal=a=zqLong2026');
  await finish(page);
  await expect(page.getByRole('alert')).toContainText('“Deploy your app” scores 50 instead of 100.');
  await expect(button(page, 'Save as file')).toHaveCount(0);
  await expect(page.getByRole('checkbox')).toHaveCount(1);
  await button(page, 'Hand in with the changed score').click();
  const replaced = await gradeHandIn(assignment, await download(page, 'Save as file'));
  expect([replaced.graded.grade.score, replaced.flags]).toEqual([50, []]);

  await page.getByRole('checkbox', { name: /secret\/own/ }).click();
  expect((await gradeHandIn(assignment, await download(page, 'Save as file'))).graded.grade.score).toBe(100);
});

test('the preview of a draft is no published lesson, so its link has placeholders too', async () => {
  const page = await openPaused();
  await runAndAdvance(page, 'kubectl create secret generic db --from-literal=a=zq81xk3f', 3 * SECOND_IN_US);
  await open(page, 'lesson-maker');
  await button(page, 'Create from this session').click();
  for (const name of ['Title', 'Subtitle', 'Caption'])
    await page.getByRole('textbox', { name, exact: true }).last().fill('Text');
  await button(page, 'Preview').click();
  await page.eventually(() => page.session.state.place.kind).toBe('lesson');
  await runAndAdvance(page, 'kubectl create secret generic db --from-literal=a=zq81xk3f', 3 * SECOND_IN_US);
  expect(leaksIn({ link: await shareLink(page) }, ['zq81xk3f'])).toEqual([]);
});
