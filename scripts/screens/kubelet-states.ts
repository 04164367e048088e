/** The views of the kubelet's X-ray. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { insideCanvas } from '../../src/ui/session/testing/canvases.ts';
import { performAndAdvance, waitForWorld } from '../browser/moments.ts';

const PODS = readFileSync(join(import.meta.dirname, '../../src/ui/inside/kubelet/testing/pods.yaml'), 'utf8');
const SECOND_IN_US = 1_000_000;

const state = (xrayView: string, pod: string) => async (page: Page) => {
  await waitForWorld(page);
  const line = 'kubectl apply -f pods.yaml';
  await performAndAdvance(
    page,
    { kind: 'kubectl', session: 't1', line, files: { 'pods.yaml': PODS } },
    55 * SECOND_IN_US,
  );
  const shown = { canvas: insideCanvas('kubelet/node-1', xrayView, `pods/default/${pod}`) };
  await page.evaluate((change) => window.__orrery.set(change), shown);
};

export const KUBELET_STATES: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  'kubelet-init': state('timeline', 'shop'),
  'kubelet-probes': state('probes', 'hangs'),
  'kubelet-back-off': state('timeline', 'typo'),
  'kubelet-volumes': state('volumes', 'shop'),
  'kubelet-network': state('network', 'shop'),
  'kubelet-memory': state('memory', 'leaks'),
};
