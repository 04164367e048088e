import { expect, test } from 'vitest';
import { SessionHost } from '../../src/host/worker/session-host.ts';
import { figureStepsOf } from '../../src/ui/figure/figure.ts';
import { openHeadlessRun } from '../../src/ui/figure/headless-run.ts';
import { playRun } from '../../src/ui/figure/play-run.ts';
import { translatorFor } from '../../src/ui/kit/i18n.ts';
import { loadDiagnosis } from '../../src/ui/narration/diagnosis-at.ts';
import { actionStory } from '../../src/ui/replay/action-story.ts';
import { formatRunLink, type RunLink } from '../../src/ui/storage/link/run-link.ts';
import type { Locator } from './driver/locator.ts';
import { openPage, TestBrowser } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { expectPlace } from './support/places.ts';
import { buttonOf, captionOf } from './support/regions.ts';
import { runInTerminal, terminalOf } from './support/terminal.ts';

const SMALL = { files: {}, preset: 'nodes-1', seed: 42 } as const;

const hashOf = (commands: readonly string[], more: Partial<RunLink> = {}): string =>
  `#${formatRunLink({ ...SMALL, commands, ...more })}`;

const commandsOf = (page: TestPage): Locator => page.getByRole('region', { name: 'Commands from a link' });
const alertOf = (page: TestPage): Locator => page.getByRole('alert');

/** The captions that `kube-orrery figure --step` draws. */
async function figureCaptionsOf(link: RunLink): Promise<readonly string[]> {
  await loadDiagnosis();
  const t = translatorFor('en');
  const cluster = openHeadlessRun((post) => new SessionHost(post), link.preset, link.seed);
  const story = actionStory(cluster.trace, playRun(cluster, link), t);
  return figureStepsOf(cluster, story, t).map(({ what }) => what);
}

const SCALE: RunLink = {
  ...SMALL,
  seed: 7,
  files: { 'ns.yaml': '# 100%41 & more\napiVersion: v1\nkind: Namespace\nmetadata:\n  name: shop\n' },
  commands: [
    'kubectl apply -f ns.yaml',
    'kubectl -n shop create deploy web --image=nginx',
    'kubectl -n shop get pods -w',
    'kubectl -n shop scale deploy/web --replicas=2',
  ],
};

test('a link shows all its commands, and has the steps of its figure in the page and in an embed', async () => {
  const captions = await figureCaptionsOf(SCALE);
  const hash = `#${formatRunLink({ ...SCALE, step: 2 })}`;
  const page = await openPage(`/${hash}`);
  await expect(captionOf(page).locator('h2')).toHaveText(captions[1] ?? '');
  for (const text of [...SCALE.commands, 'File ns.yaml', '# 100%41 & more'])
    await expect(commandsOf(page)).toContainText(text);
  const marks = page.getByRole('list', { name: 'Chapters and steps' }).getByRole('button');
  expect(marks.elements().map((mark) => mark.getAttribute('aria-label'))).toEqual(captions);
  await page.locator('#map').press('PageDown');
  await expect(captionOf(page).locator('h2')).toHaveText(captions[2] ?? '');
  await page.locator('#map').press('ArrowLeft');
  await expect(captionOf(page).locator('h2')).toHaveText(captions[1] ?? '');
  await marks.last().click();
  await buttonOf(page, 'Play again').click();
  await expect(captionOf(page).locator('h2')).toHaveText(captions[0] ?? '');
  expect(page.window.location.hash).toBe(hash);
  await page.close();

  const embed = await openPage(`/?embed=1${hash}`);
  await expect(captionOf(embed)).toContainText(captions[1] ?? '');
  for (const text of SCALE.commands) await expect(commandsOf(embed)).toContainText(text);
  // As in a sandbox without pop-ups.
  embed.window.open = () => null;
  await buttonOf(embed, 'Open full page').click();
  await expect(embed.getByRole('textbox')).toHaveValue(`http://localhost/${hash}`);
});

test('a link without a step plays from the start, and stays at the last step', async () => {
  const link = { ...SMALL, commands: ['kubectl create configmap a'] };
  const captions = await figureCaptionsOf(link);
  const page = await openPage(`/#${formatRunLink(link)}`);
  await expect(captionOf(page).locator('h2')).toHaveText(captions[0] ?? '');
  await expect(buttonOf(page, 'Pause')).toBeVisible();
  await page.until(() => expect(buttonOf(page, 'Play').elements()).toHaveLength(1), 60_000);
  await expect(captionOf(page).locator('h2')).toHaveText(captions.at(-1) ?? '');
});

test('a link neither sees nor changes the reader’s work, and a reload plays it again', async () => {
  const page = await openPage();
  await runInTerminal(page, 'echo private > notes.txt; kubectl create configmap mine');
  await page.finish(page.session.saveNow());
  const saved = () => page.session.savedClusters().map(({ actions }) => JSON.stringify(actions));
  const before = saved();

  await page.goto(`/?mode=playground${hashOf(['cat notes.txt', 'true'])}`);
  await expect(alertOf(page)).toHaveText('A setup command failed with exit code 1: cat notes.txt');
  await expect(page.locator('#map')).toContainText('No such file');
  const hash = hashOf(['kubectl create configmap mine', 'kubectl create configmap theirs'], { step: 1 });
  await page.goto(`/${hash}`);
  await expect(captionOf(page)).toContainText('theirs');
  await page.reload();
  await expect(captionOf(page)).toContainText('theirs');

  await buttonOf(page, 'Open the Playground').click();
  await expectPlace(page, 'playground');
  await expect(terminalOf(page)).toContainText('configmap/mine created');
  expect(saved()).toEqual(before);
  expect(page.workers.filter(({ isTerminated }) => !isTerminated)).toHaveLength(1);
  await page.travel(-1);
  await expect(captionOf(page)).toContainText('theirs');
});

test('a compressed link opens from the address and in an embed, and both forms from the field', async () => {
  const files = { 'big.txt': 'a line of text\n'.repeat(200) };
  const packed = hashOf(['kubectl create configmap big --from-file=big.txt'], { files, step: 1 });
  expect(packed).toMatch(/^#v1\./);
  const embed = await openPage(`/?embed=1${packed}`);
  await expect(captionOf(embed)).toContainText('big');
  await embed.close();
  const page = await openPage(`/${packed}`);
  await expect(captionOf(page)).toContainText('big');

  const plain = hashOf(['true # a note\nkubectl create configmap pasted'], { step: 1 });
  for (const [text, name] of [
    [`https://example.org/orrery/${plain}`, 'pasted'],
    [`${packed}.`, 'big'],
    [plain.slice(1), 'pasted'],
  ] as const) {
    await page.input(() => page.session.set({ overlay: 'share' }));
    await page.getByRole('textbox', { name: 'Open a link or code' }).fill(text);
    await page.keyboard.press('Enter');
    await expect(captionOf(page)).toContainText(name);
  }
});

test('a link makes no request to an approved host, opens no editor and loads no extension', async () => {
  const browser = new TestBrowser();
  browser.network = () => new Response('{apiVersion: v1, kind: ConfigMap, metadata: {name: fetched}}');
  const page = await browser.open();
  const download = 'kubectl apply -f https://files.acme.io/a.yaml';
  await page.getByRole('textbox', { name: 'Type a kubectl command.' }).focus();
  await page.keyboard.paste(download);
  await page.keyboard.press('Enter');
  await buttonOf(page, 'Allow').click();
  await expect(terminalOf(page)).toContainText('configmap/fetched created');
  const files = { 'p.js': 'export const score = () => 1;' };

  for (const [hash, message] of [
    [hashOf([download, 'true']), `failed with exit code 1: ${download}`],
    [hashOf(['vi a.txt', 'true']), 'failed with exit code 1: vi a.txt'],
    [hashOf(['true', 'orrery load p.js'], { files }), 'Command 2 loads an extension.'],
    [hashOf(['sh a.sh'], { files: { ...files, 'a.sh': 'orrery load p.js' } }), 'The file “a.sh” loads'],
    [hashOf(['V=load; orrery $V p.js'], { files }), 'do not run extension code, so the run stopped'],
    [hashOf(['K=js; kubectl run w --image=kube-orrery.example/$K-webhook']), 'this command: K=js'],
  ] as const) {
    await page.goto(`/?mode=playground${hash}`);
    await expect(alertOf(page)).toContainText(message);
  }
  expect(browser.requests).toHaveLength(1);
  expect(page.downloads).toEqual([]);
  expect(await browser.clipboard.readText()).toBe('');
});

test('a run can be stopped and started again, and ends after ten simulated minutes', async () => {
  const browser = new TestBrowser();
  browser.engineHoldsAt = ({ kind }) => kind === 'act';
  const page = await browser.open(`/${hashOf(['sleep 700', 'true'])}`);
  await expect(page.locator('#map')).toContainText('Running command 1 of 2');
  await buttonOf(page, 'Stop').click();
  await expect(page.getByRole('heading', { name: 'Stopped' })).toBeVisible();
  expect(page.workers.filter(({ isTerminated }) => isTerminated)).toHaveLength(1);
  browser.engineHoldsAt = () => false;
  browser.engineGate.release();
  await buttonOf(page, 'Run again').click();
  await expect(alertOf(page)).toHaveText(
    'The run reached its limit of 10 simulated minutes at this command: sleep 700',
  );

  browser.engineBreaksOn = ({ kind }) => kind === 'act';
  await buttonOf(page, 'Run again').click();
  await expect(alertOf(page)).toHaveText('The simulator stopped while it ran these commands.');
});

test.each(['/', '/?embed=1'])('at %s, a mistake is named and a command stays text', async (path) => {
  const page = await openPage(`${path}#run=true&stpe=2`);
  await expect(alertOf(page)).toContainText('“stpe” is not a parameter');
  expect(page.window.location.hash).toBe('#run=true&stpe=2');

  const markup = '<img src=x alt=injected>';
  await page.goto(`${path}${hashOf([`echo '${markup}'; false`, 'true'])}`);
  await expect(alertOf(page)).toContainText(markup);
  expect(page.locator('img[alt="injected"]').elements()).toEqual([]);

  await page.goto(`${path}${hashOf(['kubectl create configmap a'], { step: 99, locale: 'zh-CN' })}`);
  await expect(alertOf(page)).toContainText('没有第 99 步');
  expect(page.profile.localStorage.getItem('kube-orrery.preferences') ?? '').not.toContain('zh-CN');
});
