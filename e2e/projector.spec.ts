import type { Page } from '@playwright/test';
import {
  computeFirstPodLifecycle,
  goTo,
  goToOutcome,
  performAndAdvance,
  POD_RUNS,
  settle,
  showMessages,
  waitForWorld,
} from '../scripts/browser/moments.ts';
import type { SessionState } from '../src/ui/session/state.ts';
import { smallTexts } from '../scripts/browser/small-texts.ts';
import { decisionCanvas, insideCanvas } from '../src/ui/session/testing/canvases.ts';
import { leaveChapter } from './support/controls.ts';
import { promptOf, typeInPrompt } from './support/terminal.ts';
import { expect, test } from './support/test-fixture.ts';

/** The size of most projectors. */
test.use({ viewport: { width: 1280, height: 720 } });

const TEXT_MIN_IN_PX = 14;
const POST = { where: { kind: 'hop', verb: 'POST', from: 'kubectl' }, at: 0.5, select: true } as const;

const TABS = ['terminal', 'manifest', 'resources', 'events', 'trace', 'faults'] as const;
const SHEETS = ['palette', 'shortcuts', 'settings', 'go-to', 'mark', 'share'] as const;
const INSIDE = [
  'kubectl',
  'kube-apiserver/cp-1',
  'etcd-1',
  'kube-scheduler/cp-1',
  'kube-controller-manager/cp-1',
  'kubelet/node-1',
] as const;

type Views = readonly (readonly [string, Partial<SessionState>])[];

/** Each row changes what the one before it left. */
const AROUND_THE_MAP: Views = [
  ...TABS.map((tab) => [`tab ${tab}`, { bottomTab: tab, splitTab: null }] as const),
  ...SHEETS.map((sheet) => [`sheet ${sheet}`, { overlay: sheet }] as const),
  ['fault menu', { overlay: null, faultMenu: { target: { kind: 'part', id: 'etcd-2' }, x: 300, y: 200 } }],
];
const INSIDES: Views = [
  ['the cluster', { faultMenu: null }],
  ...INSIDE.map((part) => [`inside ${part}`, { canvas: insideCanvas(part) }] as const),
  ['the decision', { canvas: decisionCanvas('pods/default/web') }],
];

async function expectReadable(page: Page, name: string): Promise<void> {
  await settle(page);
  expect.soft(await smallTexts(page, TEXT_MIN_IN_PX), name).toEqual([]);
}

async function walkThrough(page: Page, views: Views): Promise<void> {
  for (const [name, state] of views) {
    await page.evaluate((change) => window.__orrery.set(change), state);
    await expectReadable(page, name);
  }
}

// Recording so many views would take longer than the test.
test.use({ trace: 'off' });

test('dense views are readable on a projector', { tag: '@full' }, async ({ stage: page }) => {
  await test.step('in Present, no text is under 14 px', async () => {
    await page.getByRole('button', { name: 'Present' }).click();
    await expectReadable(page, 'first visit');
    await computeFirstPodLifecycle(page);
    await goToOutcome(page);
    await expectReadable(page, 'a chapter');
    await leaveChapter(page);
    await showMessages(page);
    await goTo(page, POST);
    await expectReadable(page, 'a message');
    await walkThrough(page, AROUND_THE_MAP);
    await goTo(page, { ...POD_RUNS, select: 'pod' });
    await walkThrough(page, INSIDES);
  });

  await test.step('the outage timeline keeps a readable column for its explanations', async () => {
    await page.setViewportSize({ width: 1366, height: 768 });
    await page.evaluate(() =>
      window.__orrery.set({ presenting: null, textSize: 'normal', canvas: { kind: 'cluster' } }),
    );
    await page.evaluate(() => window.__orrery.changeWorld('standard+dns+prometheus+logs'));
    await waitForWorld(page);
    await performAndAdvance(page, { kind: 'kubectl', session: 't1', line: 'kubectl version' }, 45e6);
    await performAndAdvance(page, { kind: 'fault', fault: { kind: 'power-off', machine: 'node-1' } }, 120e6);
    await page.evaluate(
      (canvas) => window.__orrery.set({ bottomTab: 'terminal', canvas }),
      insideCanvas('outage'),
    );

    const timeline = page.getByRole('region', { name: 'Outage timeline' });
    const explanation = timeline.getByText('pending, to ignore brief failures');
    await explanation.waitFor({ state: 'attached' });
    expect((await explanation.boundingBox())?.width).toBeGreaterThan(150);
    await expect(explanation).toBeInViewport({ ratio: 1 });
    await expect(timeline.getByRole('heading', { name: /^Logs/ })).toBeInViewport({ ratio: 1 });
  });
});

test('the command line leaves out output that has no room', async ({ stage: page }) => {
  await page.getByRole('button', { name: 'Present' }).click();
  const output = promptOf(page).locator('samp > span');
  await typeInPrompt(page, 'echo ok');
  await expect(output).toHaveText('ok');
  await expect(output).toBeInViewport();
  const text = 'a command of this length leaves room for a few letters of output';
  await typeInPrompt(page, `echo ${text}`);
  await expect(output).toHaveText(text);
  await expect(output).not.toBeInViewport();
});
