import { expect, test } from 'vitest';
import { estimateVideoSeconds } from '../../src/ui/panels/export/video.ts';
import { openPage, TestBrowser } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { runningLesson } from './support/lessons.ts';
import { expectPlace } from './support/places.ts';
import { openPaused } from './support/paused.ts';
import { advanceBy, goToInstant, runAndAdvance } from './support/time.ts';

const CREATE = 'kubectl create deployment web --image=nginx --replicas=3';

const dialogOf = (page: TestPage) => page.getByRole('dialog');
const radio = (page: TestPage, name: string | RegExp) => dialogOf(page).getByRole('radio', { name });
const whenDrawn = (page: TestPage) => expect(dialogOf(page).locator('[aria-busy="false"]')).toHaveCount(1);

async function openExport(page: TestPage): Promise<void> {
  await page.input(() => page.session.set({ overlay: 'take-home' }));
  await whenDrawn(page);
}

async function copied(page: TestPage): Promise<string> {
  await whenDrawn(page);
  await dialogOf(page).getByRole('button', { name: 'Copy Markdown' }).click();
  return page.profile.clipboard.readText();
}

async function savedSvg(page: TestPage): Promise<string> {
  const count = page.downloads.length;
  await whenDrawn(page);
  await dialogOf(page).getByRole('button', { name: 'Download SVG' }).click();
  await page.eventually(() => page.downloads).toHaveLength(count + 1);
  return (await page.downloads[count]?.text()) ?? '';
}

test('a replay is exported as its step, its Outcome, an animation and a sequence diagram', async () => {
  const page = await openPaused();
  await advanceBy(page, 7_000_000);
  await runAndAdvance(page, CREATE, 10_000_000);
  await page.getByRole('button', { name: CREATE }).click();
  await page.eventually(() => page.session.state.replay !== null && page.session.state.playing).toBe(true);
  await goToInstant(page, page.session.storySteps[4]?.standUs ?? 0);
  await page.getByRole('banner').getByRole('button', { name: 'Share this moment' }).click();
  await dialogOf(page)
    .getByRole('button', { name: /^Export/ })
    .click();
  await whenDrawn(page);
  await expect(dialogOf(page)).toContainText('Exported pictures are free to reuse.');
  expect(await savedSvg(page)).toContain('<title>kube-scheduler binds 3 Pods to nodes.</title>');
  // The link types the command at another time, which changes only the Pods' names and nodes.
  expect(await copied(page)).toMatch(
    /^\[!\[kube-scheduler binds.*\(create-deployment-web-5\.svg\)\]\(.*#run=kubectl\+create.*&step=5\)$/,
  );

  await radio(page, /^Sequence diagram/).click();
  expect(await copied(page)).toMatch(/create ReplicaSet web-[^]*#run=kubectl\+create\+deployment\+web/);

  await radio(page, /^Animation/).click();
  expect(await savedSvg(page)).toContain('<animate');

  await radio(page, /^Whole path/).click();
  await radio(page, '简体中文').click();
  await radio(page, 'Dark').click();
  const outcome = await savedSvg(page);
  expect(outcome).toContain('3 个 Pod 正在运行');
  expect(outcome).not.toContain('prefers-color-scheme');
});

test('Live offers the latest command, and draws it with placeholders if it has a credential', async () => {
  const page = await openPage('/?mode=playground');
  await expectPlace(page, 'playground');
  await openExport(page);
  await expect(radio(page, /^Whole path/)).toBeDisabled();
  expect(await savedSvg(page)).toContain('>node-3</text>');
  await page.keyboard.press('Escape');

  await runAndAdvance(page, 'kubectl get pods', 2_000_000);
  await runAndAdvance(page, 'kubectl create confgmap settings', 2_000_000);
  await runAndAdvance(page, 'kubectl create configmap settings', 2_000_000);
  await openExport(page);
  expect(await copied(page)).toMatch(/#run=kubectl\+create\+configmap\+settings&seed=1\)$/);
  await expect(dialogOf(page).getByRole('alert')).toHaveCount(0);
  await expect(dialogOf(page)).toContainText('works only on this computer');
  await page.keyboard.press('Escape');

  await runAndAdvance(page, 'kubectl create secret generic db --from-literal=password=hunter2', 2_000_000);
  await openExport(page);
  expect(await savedSvg(page)).toContain('password=redacted-1');
  expect(await copied(page)).toContain('password=redacted-1');
  await dialogOf(page).getByText('Credentials: 1 replaced, 0 included').click();
  await dialogOf(page)
    .getByRole('checkbox', { name: /secret\/db/ })
    .click();
  expect(await savedSvg(page)).toContain('password=hunter2');
  expect(await copied(page)).toContain('password=hunter2');
  await radio(page, /^This view/).click();
  expect(await copied(page)).toContain('#v1.');
});

test('a read keeps the share link if a link would find the cluster in another state', async () => {
  const page = await openPaused();
  await runAndAdvance(page, `${CREATE} &`, 200_000);
  await runAndAdvance(page, 'kubectl get pods', 2_000_000);
  await openExport(page);
  await radio(page, /^Whole path/).click();
  expect(await copied(page)).toContain('#v1.');
});

test('the map is exported with the stops of its layer', async () => {
  const page = await openPage('/?view=architecture');
  await expectPlace(page, 'architecture');
  await page.getByRole('radio', { name: 'Control' }).click();
  const caption = page.getByRole('region', { name: 'About this picture' });
  await expect(caption).toContainText('Step 1 of');
  await caption.getByRole('button', { name: /^Next/ }).click();
  await openExport(page);
  const svg = await savedSvg(page);
  expect(svg).toContain('<title>kube-apiserver stores the Deployment in etcd.</title>');
  expect(svg).toContain('>Worker nodes</text>');
});

test('a lesson is exported up to the step that has been played', async () => {
  const page = await openPage('/#rolling-update:2');
  await expect(runningLesson(page)).toHaveCount(1);
  await page.wait(0);
  const position = await page.getByText(/^Step 2 of/).text();
  await openExport(page);
  await expect(dialogOf(page)).toContainText(position);
  const svg = await savedSvg(page);
  expect(svg).toContain('>Rolling updates and rollbacks</text>');
  expect(svg).toContain(`>2 / ${position.split(' ').at(-1)}</text>`);
});

test('the overview of a federation is exported with all its clusters', async () => {
  const page = await openPage('/#one-deployment-three-clusters@5');
  await expect(runningLesson(page)).toHaveAttribute('data-step', 'each-runs-its-own');
  await openExport(page);
  const svg = await savedSvg(page);
  for (const name of ['east', 'north', 'west']) expect(svg).toContain(`>${name}</text>`);
  await expect(radio(page, /^Whole path/)).toBeDisabled();
});

test('the first page exports the Pod of its own session', async () => {
  const page = await new TestBrowser({
    width: 1366,
    height: 768,
    media: ['prefers-reduced-motion: reduce'],
  }).open('/');
  await page.getByRole('button', { name: 'Run your first Pod' }).click();
  await expect(page.getByRole('region', { name: 'The path of Pod web' })).toHaveAttribute(
    'data-motion',
    'request',
  );
  await openExport(page);
  expect(await savedSvg(page)).toContain('>The path of Pod web</text>');
  await page.keyboard.press('Escape');
  await expect(dialogOf(page)).toHaveCount(0);
});

test('the length of a video counts the captions of a run in the Playground', async () => {
  const page = await openPaused();
  await runAndAdvance(page, CREATE, 10_000_000);
  const span = { fromUs: 0, toUs: page.session.playhead.us };
  expect(estimateVideoSeconds(page.session, span)).toBeGreaterThan(30);
});
