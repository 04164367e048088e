import type { Page } from '@playwright/test';
import { goTo, computeFirstPodLifecycle, settle } from '../scripts/browser/moments.ts';
import type { SessionState } from '../src/ui/session/state.ts';
import { smallTexts } from '../scripts/browser/small-texts.ts';
import { expect, test } from './support/test-fixture.ts';

/** As most projectors show it. */
test.use({ viewport: { width: 1280, height: 720 } });

const LEAST_IN_PX = 14;
const POST = { where: { kind: 'hop', verb: 'POST', from: 'kubectl' }, at: 0.5, select: true } as const;
const RUNS = {
  where: { kind: 'object', key: 'pods/default/web' },
  at: 1,
  last: true,
  select: 'pod',
} as const;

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
const DEPTHS_AND_INSIDES: Views = [
  ['Components', { faultMenu: null }],
  ...INSIDE.map((part) => [`inside ${part}`, { xray: part }] as const),
  ['Story', { xray: null, depth: 1 }],
  ['the decision', { inside: 'pods/default/web' }],
];

async function expectReadable(page: Page, name: string): Promise<void> {
  await settle(page);
  expect.soft(await smallTexts(page, LEAST_IN_PX), name).toEqual([]);
}

async function walkThrough(page: Page, views: Views): Promise<void> {
  for (const [name, state] of views) {
    await page.evaluate((change) => window.__orrery.set(change), state);
    await expectReadable(page, name);
  }
}

// A recording of so many views would take longer than the journey.
test.use({ trace: 'off' });

test('with Present on nothing is under 14 px, and the choice is kept', { tag: '@full' }, async ({
  stage: page,
}) => {
  await page.getByRole('button', { name: 'Present' }).click();
  await expectReadable(page, 'first visit');
  await computeFirstPodLifecycle(page);
  await goTo(page, POST);
  await expectReadable(page, 'a message in the Story');
  await page.evaluate(() => window.__orrery.set({ depth: 2 }));
  await walkThrough(page, AROUND_THE_MAP);
  await goTo(page, RUNS);
  await walkThrough(page, DEPTHS_AND_INSIDES);
  await page.reload();
  await expect(page.locator('html')).toHaveAttribute('data-text', 'large');
});
