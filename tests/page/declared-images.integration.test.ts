/** Declared images reach the cluster through the journal, so everything that replays it has them. */
import { expect, test } from 'vitest';
import { openPage, TestBrowser } from './driver/test-browser.ts';
import { inspectOnScene, shareLink } from './support/controls.ts';
import { inspectorOf } from './support/regions.ts';
import { runInTerminal, terminalOf } from './support/terminal.ts';
import { advanceBy, goToInstant, hashesAt, nowUs } from './support/time.ts';

const IMAGES = 'images: { alice/hello: { tags: [v1], logs: "hello from ${HOSTNAME}" } }';

test('a link and a reload keep a declaration, and rewinding undoes it', async () => {
  const page = await openPage('/?mode=playground');
  await page.eventually(() => page.session.state.engine).toBe('ready');
  await runInTerminal(page, 'kubectl get nodes');
  await advanceBy(page, 1_000_000);
  const beforeUs = nowUs(page);
  await advanceBy(page, 1_000_000);
  await page.finish(page.session.kubectl('orrery images load images.yaml', 't1', { 'images.yaml': IMAGES }));
  await runInTerminal(page, 'kubectl run web --image=alice/hello:v1');
  await advanceBy(page, 15_000_000);
  const link = await shareLink(page);
  const shared = await hashesAt(page, nowUs(page));

  const other = await new TestBrowser().open(link);
  await other.eventually(() => nowUs(other)).toBeGreaterThan(beforeUs);
  expect(await hashesAt(other, shared.atUs)).toEqual(shared);
  await other.finish(other.session.saveNow());
  await other.reload();
  await other.eventually(() => nowUs(other)).toBeGreaterThan(beforeUs);
  expect(await runInTerminal(other, 'kubectl logs web')).toBe('hello from web');
  await goToInstant(other, beforeUs);
  await other.finish(other.session.kubectl('orrery images list'));
  await advanceBy(other, 1_000_000);
  await expect(terminalOf(other)).toContainText('No images are declared.');
});

test('the scene marks a stand-in, and the Evidence panel says how to declare its image', async () => {
  const page = await openPage('/?mode=playground');
  await page.eventually(() => page.session.state.engine).toBe('ready');
  await runInTerminal(page, 'kubectl run own --image=alice/hello:v1; kubectl run web --image=nginx:1.27');
  await advanceBy(page, 15_000_000);
  await expect(page.getByRole('button', { name: /^Pod web, Running$/ })).toBeVisible();
  await inspectOnScene(page, page.getByRole('button', { name: /^Pod own, Running · stand-in$/ }));
  await inspectorOf(page).getByRole('button', { name: 'Status and containers' }).click();
  await expect(inspectorOf(page)).toContainText('container own runs a stand-in');
});

test('a lesson declares its images in its setup', async () => {
  const lesson = `minutes: 2
setup:
  - do:
      terminal: orrery images load images.yaml
      files:
        images.yaml: |
          images: { alice/hello: { tags: [v1], logs: "\${HOSTNAME}", exit: { code: 3 } } }
goal:
  - { object: pods/default/web, has: { status.phase: Failed } }
steps:
  - question: intro
  - break: run
    offer:
      - { text: button, kubectl: "run web --image=alice/hello:v1 --restart=Never" }
  - say: failed
    until: { object: pods/default/web, has: { status.phase: Failed } }
  - predict: phase
    choose: [Failed, Running]
    answer: { field: status.phase, of: pods/default/web, at: again }
  - say: again
    do: { kubectl: "get pods" }
    until: { object: pods/default/web }
  - check: which
    choose: [Failed, Running]
    answer: { field: status.phase, of: pods/default/web }
  - end: summary
--- en
# A broken build

why a Pod fails

## intro
What does a broken build do?

## run
Run it.

## button
Run the build

## failed
The Pod has failed.

## phase
Which phase comes next?

## phase.after
It is {answer}.

## again
Nothing restarts it.

## which
Which phase is it in?

## which.after
It is {answer}.

## summary
Done.
`;
  const page = await openPage();
  await page.drop(new File([lesson], 'mine.lesson'));
  await expect(page.getByText(/^Step 1 of/)).toBeVisible();
  await page.keyboard.press('PageDown');
  await page.getByRole('button', { name: 'Run the build' }).click();
  await advanceBy(page, 15_000_000);
  expect(page.session.trace.objectAt('pods/default/web', nowUs(page))?.object).toMatchObject({
    status: { phase: 'Failed' },
  });
});
