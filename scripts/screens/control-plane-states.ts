/** States of the inside views of kube-apiserver and the controller manager. */
import type { Page } from '@playwright/test';
import { insideCanvas } from '../../src/ui/session/testing/canvases.ts';
import { performAndAdvance, waitForWorld } from '../browser/moments.ts';

const SERVER = 'kube-apiserver/cp-1';
const MANAGER = 'kube-controller-manager/cp-1';
const RUN_WEB = 'run web --image=nginx:1.27';
const CREATE_SHOP = 'create deployment shop --image=nginx:1.27 --replicas=3';

const after =
  (xray: string, xrayView: string, ...commands: readonly string[]) =>
  async (page: Page): Promise<void> => {
    await waitForWorld(page);
    for (const command of commands)
      await performAndAdvance(
        page,
        { kind: 'kubectl', session: 't1', line: `kubectl ${command}` },
        12_000_000,
      );
    await page.evaluate((state) => window.__orrery.set(state), { canvas: insideCanvas(xray, xrayView) });
    await page.locator('[data-xray]').waitFor();
  };

export const CONTROL_PLANE_STATES: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  'apiserver-request': after(SERVER, 'gates', RUN_WEB),
  'apiserver-rejected': after(SERVER, 'gates', 'run Web --image=nginx:1.27'),
  'apiserver-watches': after(SERVER, 'watches', RUN_WEB),
  'apiserver-details': after(SERVER, 'details', RUN_WEB),
  'controller-loop': after(MANAGER, 'compare', CREATE_SHOP, 'scale deployment shop --replicas=5'),
  'controller-details': after(MANAGER, 'details', CREATE_SHOP),
  'etcd-beside-scene': after('etcd-1', '', RUN_WEB),
  'scheduler-beside-scene': after('kube-scheduler/cp-1', '', RUN_WEB),
};
