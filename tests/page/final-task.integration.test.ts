/** The lab that ends the course. */
import { expect, test } from 'vitest';
import { FINAL_TASK } from '../../src/lessons/course.ts';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { editorText } from './support/editor.ts';
import { currentLab, runInLab, waitForLab } from './support/labs.ts';
import { expectPlace } from './support/places.ts';
import { runInTerminal, terminalOf, typeLine } from './support/terminal.ts';
import { untranslatedCodes } from './support/untranslated.ts';

const TITLE = 'Deploy and debug your own app';

const button = (page: TestPage, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const tab = (page: TestPage, name: string) => page.getByRole('tab', { name });
const editorOf = (page: TestPage) => page.getByRole('region', { name: 'Editor', exact: true });
const checkOf = (page: TestPage, id: string) => page.locator(`[data-check="${id}"]`);

const manifestOf = (app: string, tag: number) => `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${app} }
spec:
  replicas: 2
  selector: { matchLabels: { run: web } }
  template:
    metadata: { labels: { run: web } }
    spec:
      containers: [{ name: web, image: '${app}:${tag}', readinessProbe: { httpGet: { port: 80 } } }]
---
apiVersion: v1
kind: Service
metadata: { name: ${app} }
spec: { type: NodePort, selector: { run: web }, ports: [{ port: 80 }] }
`;

async function edit(page: TestPage, name: string, change: (text: string) => string): Promise<void> {
  const editor = editorOf(page);
  await tab(page, 'Editor').click();
  await editor.getByRole('treeitem').filter({ hasText: name }).click();
  await expect(editor.getByRole('heading', { name: new RegExp(name) })).toBeVisible();
  const text = editor.locator('.cm-content');
  await text.fill(change(await editorText(text)));
}

const appOf = (page: TestPage): string =>
  /`(\w+):1`/.exec(currentLab(page).checks[0]?.label.en ?? '')?.[1] ?? '';

async function rollOut(page: TestPage, folder: string, tag: number): Promise<void> {
  const app = appOf(page);
  await runInLab(page, `docker build -t ${app}:${tag} site/${folder} && minikube image load ${app}:${tag}`);
  await edit(page, 'app.yaml', () => manifestOf(app, tag));
  await editorOf(page).getByRole('button', { name: 'Apply', exact: true }).click();
  await expect(editorOf(page)).toContainText(
    `deployment.apps/${app} ${tag === 1 ? 'created' : 'configured'}`,
  );
  await runInLab(page, 'sleep 8');
}

test('lesson 12 leads to the final task, which Learn records and the Playground continues', async () => {
  const page = await openPage('/#node-unplugged@16', { media: ['prefers-reduced-motion: reduce'] });
  const row = page.locator(`main [data-lesson="${FINAL_TASK.id}"]`);
  const openLearn = () => page.getByRole('radio', { name: 'Learn' }).click();
  await expect(button(page, 'Download shop.yaml')).toBeVisible();
  await button(page, 'Start the final task').click();
  await waitForLab(page);
  expect(currentLab(page)).toMatchObject({ ...FINAL_TASK, title: { en: TITLE } });
  const hints = page.getByRole('region', { name: 'Hints' });
  await button(page, /Where to look/).click();
  await expect(hints).toContainText('Run the two commands of step 1');
  await rollOut(page, 'v1', 1);
  await expect(hints).toContainText('Which Pod is not ready?');

  await openLearn();
  await expect(row).toContainText(TITLE);
  await expect(row.getByRole('img')).toHaveCount(0);
  await button(page, 'Continue: Final task').click();
  await waitForLab(page);
  await expect(checkOf(page, 'service')).toHaveAttribute('data-state', 'passing');
  await typeLine(page, `minikube service ${appOf(page)}`);
  await expect(page.getByText('200 OK')).toBeVisible();

  await rollOut(page, 'v2', 2);
  await expect(checkOf(page, 'release')).toContainText('is not complete');
  await runInLab(page, 'kubectl logs $(kubectl get pods | grep 0/1 | cut -d" " -f1)');
  await edit(page, 'site.conf', (text) => text.replace(/(?<=www)\/\w+/, ''));
  await tab(page, 'Terminal').click();
  await typeLine(page, 'cat site/v2/site.conf');
  await expect(terminalOf(page)).toContainText('www;');
  await rollOut(page, 'v2', 3);
  await button(page, 'Submit task').click();
  await expect(page.locator('[data-verdict]')).toHaveText('Passed95 of 100 points');
  const log = page.getByRole('region', { name: 'Debrief' }).locator('details ol');
  await expect(log).toContainText(
    /^\d+:\d+docker build.*Save filesRan\d+:\d+kubectl apply -f site\/app.yamlCompleted a step.*Showed the cause/,
  );
  expect(untranslatedCodes(page).filter((code) => code !== 'site.conf')).toEqual([]);

  const app = appOf(page);
  await button(page, 'Continue in the Playground').click();
  await expectPlace(page, 'playground');
  await expect(page.getByText('Your files are now in a new cluster.', { exact: false })).toBeVisible();
  await page.eventually(() => editorText(editorOf(page).locator('.cm-content'))).toBe(manifestOf(app, 3));
  expect(await runInTerminal(page, 'grep root site/v2/site.conf')).toMatch(/www;$/);
  await openLearn();
  await expect(row.getByRole('img')).toHaveCount(1);
  await expect(button(page, 'Continue: Controllers and reconciliation')).toBeVisible();
}, 300_000);

test('a hand-in with builds, Editor saves and vi gets the same grade from the teacher', async () => {
  const page = await openPage('/?mode=labs&page=assignments');
  await page.getByRole('textbox', { name: 'Title' }).fill('Final');
  await page.getByRole('checkbox', { name: new RegExp(TITLE) }).click();
  const linkField = page.getByRole('textbox', { name: 'Link to the assignment' });
  await expect(linkField).toHaveValue(/#assignment=/);
  const link = await linkField.inputValue();
  await page.goto(link);
  await page.getByRole('textbox', { name: 'Your name' }).fill('Ada');
  await button(page, 'Start').click();
  await waitForLab(page);
  await rollOut(page, 'v1', 1);
  await tab(page, 'Terminal').click();
  await typeLine(page, 'vi site/v2/site.conf');
  const vi = page.getByRole('textbox', { name: 'Editor: ~/site/v2/site.conf' });
  await expect(vi).toBeFocused();
  await page.keyboard.type(':%s#www/.*#www;#\n:wq\n');
  await expect(vi).toHaveCount(0);
  await rollOut(page, 'v2', 2);
  await button(page, 'Submit task').click();
  await expect(page.locator('[data-verdict]')).toHaveText('Passed100 of 100 points');
  await button(page, 'Show results').click();
  await page.getByRole('main').getByRole('button', { name: 'Save as file' }).click();
  await page.eventually(() => page.downloads).toHaveLength(1);
  const handIn = new File([await new Blob(page.downloads).text()], 'ada.json');

  await page.goto('/?mode=labs&page=grading');
  await page.getByRole('textbox', { name: 'Paste links' }).fill(link);
  await button(page, 'Add').click();
  await page.locator('main input[type="file"]').setInputFiles(handIn);
  await expect(button(page, /^100 points\. Open the run of Ada/)).toBeVisible();
}, 300_000);
