import { expect, test } from 'vitest';
import type { SessionState } from '../../src/ui/session/state.ts';
import { insideCanvas } from '../../src/ui/session/testing/canvases.ts';
import type { TestPage } from './driver/test-page.ts';
import { openPaused } from './support/paused.ts';
import { computeFirstPodLifecycle, goToEvent, playLatest } from './support/time.ts';
import { untranslatedCodes } from './support/untranslated.ts';

/** Each row changes what the previous one left. */
const VIEWS: Readonly<Record<string, Partial<SessionState>>> = {
  inspector: {},
  'manifest editor': { bottomTab: 'manifest' },
  'faults and events': { bottomTab: 'faults', splitTab: 'events' },
  'fault menu': { faultMenu: { target: { kind: 'part', id: 'etcd-2' }, x: 300, y: 200 } },
  shortcuts: { faultMenu: null, overlay: 'shortcuts' },
  'X-ray of the scheduler': { overlay: null, canvas: insideCanvas('kube-scheduler/cp-1') },
  'X-ray of etcd': { canvas: insideCanvas('etcd-1') },
  Trace: { canvas: { kind: 'cluster' }, bottomTab: 'trace' },
};
const CHINESE = /[\u4e00-\u9fff]/;

async function expectTranslated(page: TestPage, view: string): Promise<void> {
  await page.wait(400);
  await expect(page.locator('[class*="_loading_"]')).toHaveCount(0);
  expect(untranslatedCodes(page), view).toEqual([]);
}

test.each(['en', 'zh-CN'])('no view shows a translation code in %s', async (locale) => {
  const page = await openPaused({ preferences: { locale } });
  expect(page.root.lang).toBe(locale);
  await expectTranslated(page, 'first screen');
  await computeFirstPodLifecycle(page);
  const id = await goToEvent(page, { kind: 'hop', verb: 'POST', from: 'kubectl' }, 0.5);
  page.session.select({ kind: 'hop', id });
  for (const [view, state] of Object.entries(VIEWS)) {
    page.session.set(state);
    await expectTranslated(page, view);
  }
});

test('every step of the first Pod has a Chinese caption', async () => {
  const page = await openPaused();
  const { player, playhead } = page.session;
  await computeFirstPodLifecycle(page);
  await playLatest(page);
  page.session.set({ locale: 'zh-CN' });
  await expect(page.locator('[data-caption]')).toContainText(CHINESE);
  expect(page.root.lang).toBe('zh-CN');

  const lines = page.locator('[data-caption] h2, [data-caption] p:not([role="log"] p)');
  const captions = new Set<string>();
  while (player.nextMove().kind === 'step') {
    await page.input(() => player.step(1));
    await page.input(() => playhead.finishMotion());
    for (const { textContent } of lines.elements()) captions.add(textContent);
  }
  expect(captions.size).toBeGreaterThan(10);
  expect([...captions].filter((caption) => !CHINESE.test(caption))).toEqual([]);
});
