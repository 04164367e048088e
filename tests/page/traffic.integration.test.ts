import { expect, test } from 'vitest';
import { formatClock } from '../../src/ui/kit/template.ts';
import { FRAME_IN_MS } from './driver/clock.ts';
import { openPage } from './driver/test-browser.ts';
import type { TestPage } from './driver/test-page.ts';
import { changeWorld } from './support/controls.ts';
import { RUN_WEB } from './support/first-pod.ts';
import { buttonOf, captionOf, inspectorOf, sceneOf } from './support/regions.ts';
import { openPaused } from './support/paused.ts';
import { runInTerminal } from './support/terminal.ts';
import {
  advanceBy,
  goToInstant,
  nowUs,
  performAndAdvance,
  playLatest,
  runAndAdvance,
} from './support/time.ts';
import { untranslatedCodes } from './support/untranslated.ts';

const sendButtonOf = (page: TestPage) => buttonOf(page, 'Clients, Send requests');

test('external requests reach a Service through a NodePort, and every Pod serves some', async () => {
  const page = await openPaused();
  const send = sendButtonOf(page);
  await expect(send).toHaveCount(0);
  expect(await runInTerminal(page, 'create deployment web --image=nginx:1.27 --replicas=3')).toBe(
    'deployment.apps/web created',
  );
  await advanceBy(page, 15_000_000);
  expect(await runInTerminal(page, 'expose deployment web --port=80')).toContain('service/web exposed');

  await send.click();
  const panel = inspectorOf(page);
  await expect(panel).toContainText('Service web is not reachable from outside the cluster.');
  await panel.getByRole('button', { name: 'Expose as NodePort' }).click();
  await advanceBy(page, 1_000_000);
  await expect(panel).toContainText('To Service web');
  const startUs = nowUs(page);
  await panel.getByRole('button', { name: 'Send requests' }).click();

  const clients = buttonOf(page, /^Clients, 10 requests\/s/);
  await expect(clients).toBeVisible();
  await advanceBy(page, 10_000_000);
  await expect(buttonOf(page, /^Clients, 10 requests\/s.*, Requests succeed$/)).toBeVisible();
  await expect(buttonOf(page, /^Service web, .*3 of 3 endpoints ready/)).toBeVisible();
  await expect(page.locator('[data-pod^="web-"]').filter({ hasText: /[1-9]\d* responses?/ })).toHaveCount(3);
  await expect(buttonOf(page, /^kube-apiserver, app traffic bypasses it/)).toBeVisible();
  const successes = panel.getByRole('row', { name: /^200 \d+$/ });
  await expect(successes).toBeVisible();
  expect(untranslatedCodes(page)).toEqual([]);

  const laterUs = nowUs(page);
  await goToInstant(page, startUs - 1_000);
  await expect(clients).toHaveCount(0);
  await goToInstant(page, laterUs);
  await expect(clients).toBeVisible();

  await panel.getByRole('button', { name: 'Stop' }).click();
  await expect(clients).toHaveCount(0);
  await expect(successes).toBeVisible();
});

test('failing requests are marked in the scene, and lead to their diagnosis', async () => {
  const page = await openPaused();
  await runAndAdvance(page, 'kubectl create deployment web --image=nginx:1.27', 15_000_000);
  for (const flags of ['--name=other', '--target-port=8080 --type=NodePort'])
    await runAndAdvance(page, `kubectl expose deployment web --port=80 ${flags}`, 1_000_000);

  await sendButtonOf(page).click();
  const panel = inspectorOf(page);
  await panel.getByLabel('Target').selectOption('Service other');
  await expect(panel).toContainText('Service other is not reachable');
  await panel.getByLabel('Target').selectOption('Service web');
  await panel.getByRole('button', { name: 'Send requests' }).click();
  await expect(buttonOf(page, /^Clients, /)).toBeVisible();
  await advanceBy(page, 5_000_000);

  await expect(buttonOf(page, /^Clients, .*All requests fail/)).toBeVisible();
  await expect(buttonOf(page, /^Service web, .*listens on port 8080/)).toBeVisible();
  await expect(panel).toContainText('All requests fail');
  await panel.getByRole('button', { name: 'Stop' }).click();
  await advanceBy(page, 1_000_000);
  await expect(panel).toContainText('The last requests failed');
  await panel.getByRole('button', { name: 'Send requests' }).click();
  await advanceBy(page, 5_000_000);
  await panel.getByRole('button', { name: 'Show diagnosis' }).click();
  await expect(page.getByRole('tabpanel', { name: /^Diagnosis/ })).toContainText('spec.ports[0].targetPort');
});

test('the load balancer shows each node’s share, drops are counted, and Step adds a legend', async () => {
  // The shares and the legend need the wide layout.
  const page = await openPage('/?mode=playground', { width: 1600, height: 1000 });
  const scene = sceneOf(page);
  await changeWorld(page, 'standard+cloud');
  await runAndAdvance(page, `${RUN_WEB}; kubectl expose pod web --port=80 --type=LoadBalancer`, 10_000_000);
  const traffic = { url: 'http://203.0.113.1/', perSecond: 10, keptConnections: 0, headers: [] };
  await performAndAdvance(page, { kind: 'traffic', traffic }, 4_000_000);
  await expect(scene.getByRole('img', { name: /^Cloud load balancer/ })).toContainText(/node-3\s*33%/);
  const fault = { kind: 'loss', a: 'clients', b: '*', share: 0.8 } as const;
  await performAndAdvance(page, { kind: 'fault', fault }, 5_000_000);
  await expect(scene.getByText(/dropped \d×$/)).toBeVisible();
});

test('the scene names the latest Service, and lists the others on request', async () => {
  // The window is too short for six Services.
  const page = await openPage('/?mode=playground', { height: 640 });
  const services = sceneOf(page).getByRole('button', { name: /^Service / });
  for (const line of [
    RUN_WEB,
    'for name in a b c d e; do kubectl create service clusterip $name --tcp=80; done',
    'kubectl expose pod web --port=80',
  ])
    await runAndAdvance(page, line, 4_000_000);
  await expect(services.filter({ hasText: 'web' })).toBeVisible();
  expect(services.elements().length).toBeLessThan(6);
  await page.getByRole('button', { name: 'Show all Services' }).click();
  await expect(services).toHaveCount(6);
});

test('stepping follows a request from a Pod through DNS and DNAT, and back', async () => {
  const page = await openPage('/?mode=playground');
  const { playhead, trace } = page.session;
  for (const command of [
    'create deployment web --image=nginx:1.27 --replicas=2',
    'expose deployment web --port=80',
    'run client --image=busybox:1.36 -- sleep 1d',
    'exec client -- wget -qO- web',
  ])
    await runAndAdvance(page, `kubectl ${command}`, 8_000_000);
  const service = JSON.stringify(trace.objectAt('services/default/web', playhead.us));
  const clusterIp = /"clusterIP":"([\d.]+)"/.exec(service)?.[1] ?? 'no ClusterIP';
  await playLatest(page);
  const lookup = page.session.storySteps.find(
    ({ form }) => form?.name === 'packet' && form.keys[0] === 'dns',
  );
  await goToInstant(page, lookup?.standUs ?? 0);
  const packet = page.locator('[data-subject="packet"]');
  const path = page.getByRole('region', { name: "A packet's path" });
  const next = async () => {
    await page.keyboard.press('PageDown');
    await page.input(() => playhead.finishMotion());
  };

  await expect(packet).toContainText(clusterIp);
  await next();
  await expect(packet).toHaveText(`to${clusterIp}:80`);
  await next();
  await expect(packet).toHaveText(/^to10\.244\.\d+\.\d+:80$/);
  await expect(page.locator('[data-subject~="packet:conntrack"]')).toContainText(clusterIp);
  await next();
  await expect(page.locator('[data-subject~="packet:route"]')).toBeVisible();
  await next();
  await expect(packet).toHaveText(`200 from${clusterIp}:80`);
  await expect(path).toBeVisible();
  await next();
  await expect(path).toHaveCount(0);
  await expect(captionOf(page)).toContainText(/Pod client reaches Pod web-.* through Service web/);
});

test('in slowed Live, requests and the clock advance without being redrawn in every frame', async () => {
  const page = await openPaused();
  await runAndAdvance(page, 'kubectl create deployment web --image=nginx:1.27', 15_000_000);
  await runAndAdvance(page, 'kubectl expose deployment web --port=80 --type=NodePort', 1_000_000);
  await sendButtonOf(page).click();
  await inspectorOf(page).getByRole('button', { name: 'Send requests' }).click();
  await advanceBy(page, 5_000_000);
  const { playhead } = page.session;
  const { document } = page.window;
  const frameCount = 60;
  const framesOf = async (advance: () => Promise<void>, read: () => string | undefined) => {
    const distinct = new Set<string | undefined>();
    for (let frame = 0; frame < frameCount; frame += 1) {
      await advance();
      distinct.add(read());
    }
    return distinct.size;
  };

  // A frame of a 60 Hz display at 0.01×.
  const pictures = await framesOf(
    () => goToInstant(page, playhead.us + 167),
    () => document.querySelector('[data-live-motion]')?.innerHTML,
  );
  expect(pictures).toBeGreaterThan(frameCount / 4);
  expect(pictures).toBeLessThan(frameCount / 2);

  const clockText = () => document.querySelector('output.type-clock')?.textContent;
  playhead.setSpeed(0.01);
  playhead.play();
  const clockTexts = await framesOf(() => page.wait(FRAME_IN_MS), clockText);
  expect(clockTexts).toBeGreaterThan(frameCount / 4);
  expect(clockTexts).toBeLessThan(frameCount * 0.75);
  playhead.pause();
  expect(clockText()).toBe(`${formatClock(playhead.us)} s`);
});
