import { expect, test } from 'vitest';
import { chooseSpeed, inspectOnScene, leaveChapter } from './support/controls.ts';
import { goToPost, openWithFirstPod, phaseOfWeb, RUN_WEB, selectPost } from './support/first-pod.ts';
import { podRow, showPods } from './support/pods.ts';
import { buttonOf, captionOf, inspectorOf, messagesInFlight } from './support/regions.ts';
import { openPaused } from './support/paused.ts';
import {
  advanceBy,
  expectOneInstant,
  goToEvent,
  goToInstant,
  playLatest,
  runAndAdvance,
} from './support/time.ts';

/** A text code without a translation is shown as it is. */
const TEXT_CODE = /(?:inspector|evidence|canvas|terms|captions)\.[a-z]+[.\w-]*/;

test('a request shows what was sent and stored, and leads back to the user’s action', async () => {
  const page = await openWithFirstPod();
  await selectPost(page);
  const inspector = inspectorOf(page);
  await expect(inspector).toContainText('In flight');
  await inspector.getByRole('button', { name: 'Raw request and response' }).click();
  await expect(inspector).toContainText('/api/v1/namespaces/default/pods?fieldManager=kubectl-run');
  const body = inspector.getByRole('radiogroup', { name: 'Body' });
  await expect(inspector).toContainText(/nginx:1\.27.*201 Created.*uid/s);
  await body.getByRole('radio', { name: /^Diff \+\d+/ }).click();
  const diff = inspector.getByRole('group', { name: 'What differs' });
  await expect(diff).toContainText('+');
  await expect(diff).toContainText('kube-api-access-');
  await inspector.getByRole('tab', { name: 'Trace' }).click();
  await expect(inspector).toContainText(RUN_WEB);
  await expect(inspector.getByRole('heading', { name: 'Effects' })).toBeVisible();
  await inspector.getByRole('button', { name: 'Go to your action' }).click();
  await expect(inspector).toContainText(`You ran: ${RUN_WEB}`);
  await expectOneInstant(page);
});

test('every type of message is explained, with its cause, in both languages', async () => {
  const page = await openWithFirstPod();
  const { session } = page;
  const types = new Map(session.trace.hops.map((hop) => [`${hop.wire} ${hop.verb} ${hop.role}`, hop.id]));
  expect(types.size).toBeGreaterThan(30);
  for (const [locale, causedBy] of [
    ['en', 'Why'],
    ['zh-CN', '原因'],
  ] as const) {
    session.set({ locale });
    for (const [type, id] of types) {
      session.select({ kind: 'hop', id: String(id) });
      await page.eventually(() => session.state.details[id]).toBeDefined();
      const details = page.locator(`[data-selection="hop:${id}"]`);
      await expect(details).toContainText(causedBy);
      expect(await details.text(), `${type} in ${locale}`).not.toMatch(TEXT_CODE);
    }
  }
});

test('a click inspects a message, a Pod, a link or a component', async () => {
  const page = await openWithFirstPod();
  await chooseSpeed(page, '1/1000×');
  await goToEvent(page, { kind: 'hop', wire: 'cri', verb: 'PullImage' }, 0.5);
  const inspector = inspectorOf(page);
  await messagesInFlight(page)
    .getByRole('button', { name: /^PullImage/ })
    .click();
  await expect(inspector).toContainText('PullImage');
  await inspectOnScene(page, buttonOf(page, /^Pod web, /));
  await expect(inspector).toContainText('ContainerCreating');
  await page.getByRole('button', { name: 'HTTP request from kubectl to load-balancer' }).click();
  await expect(inspector.getByRole('heading', { name: 'Link' })).toBeVisible();

  await inspectOnScene(page, buttonOf(page, /^kube-scheduler/));
  await inspector.getByText('≈ simplified').click();
  await expect(inspector).toContainText('The real scheduler can also allocate a specific device');
  await expect(inspector.getByRole('link').first()).toHaveAttribute(
    'href',
    /^https:\/\/v1-36\.docs\.kubernetes\.io\//,
  );
});

test('a Pod and its row highlight each other, and its logs can be searched', async () => {
  const page = await openWithFirstPod();
  const running = page.session.trace.hops.findLast(
    ({ verb, label, background }) => verb === 'MODIFIED' && label === 'pods/default/web' && !background,
  );
  await goToInstant(page, Math.round(((running?.atUs ?? 0) + (running?.dueAtUs ?? 0)) / 2));
  await showPods(page);
  const pod = buttonOf(page, /^Pod web, /);
  await expect(podRow(page, 'web')).not.toHaveAttribute('data-lit', 'true');
  await pod.hover();
  await expect(podRow(page, 'web')).toHaveAttribute('data-lit', 'true');
  await podRow(page, 'web').hover();
  await expect(pod).toHaveAttribute('data-lit');

  const inspector = inspectorOf(page);
  await playLatest(page);
  await captionOf(page).locator('[title="Show the evidence"]').click();
  await expect(inspector.locator('[data-selection]')).toHaveAttribute('data-selection', /^(hop|event):/);
  await leaveChapter(page);

  await inspectOnScene(page, pod);
  await inspector.getByRole('button', { name: 'Logs' }).click();
  const logs = inspector.getByRole('group', { name: 'Logs' });
  const search = inspector.getByRole('searchbox', { name: 'Search the logs' });
  await expect(logs).toContainText('nginx/1.27');
  await search.fill('no such line');
  await expect(logs).toHaveText('No lines.');
  await search.fill('worker');
  await expect(inspector).toContainText(/Showing [1-9]\d* of \d+ lines/);
  await inspector.getByRole('button', { name: /^--timestamps/ }).click();
  await expect(logs).toContainText('2026-01-05T09:00:');
});

test('a deleted Pod and a delivered message stay selected', async () => {
  const page = await openWithFirstPod();
  const inspector = inspectorOf(page);
  await advanceBy(page, 9_000_000);
  await runAndAdvance(page, 'kubectl delete pod web --now', 0);
  page.session.select({ kind: 'pod', id: 'pods/default/web' });
  await expect(inspector).toContainText('web');
  await advanceBy(page, 8_000_000);
  expect(phaseOfWeb(page)).toBeUndefined();
  await expect(inspector).toContainText(/deleted at \d+\.\d{3} \d{3} s/);

  await chooseSpeed(page, '1/1000×');
  await goToPost(page);
  await messagesInFlight(page)
    .getByRole('button', { name: /^POST / })
    .first()
    .click();
  await expect(inspector).toContainText('In flight');
  const heading = inspector.getByRole('heading').first();
  const title = await heading.text();
  await advanceBy(page, 60_000);
  await expect(heading).toHaveText(title);
});

test('an event that carries a Reason shows it', async () => {
  const page = await openPaused();
  await runAndAdvance(
    page,
    'kubectl create cronjob tick --image=busybox:1.36 --schedule="0 3 * * *"',
    1_000_000,
  );
  const carrier = page.session.trace.events.findLast(({ reasons }) => reasons?.length);
  page.session.select({ kind: carrier?.kind === 'hop' ? 'hop' : 'event', id: String(carrier?.id) });
  await expect(inspectorOf(page)).toContainText(/CronJob tick.*next run: 03:00.*not due yet/);
});

test('a Pod lists its init containers', async () => {
  const page = await openPaused();
  const spec = { initContainers: [{ name: 'prep', image: 'busybox:1.36', command: ['sleep', '99'] }] };
  await runAndAdvance(page, `${RUN_WEB} --overrides='${JSON.stringify({ spec })}'`, 4_000_000);
  await showPods(page);
  await podRow(page, 'web').getByText('Init:0/1').click();
  await inspectorOf(page).getByRole('button', { name: 'Status and containers' }).click();
  await expect(page.locator('[data-selection]')).toContainText(
    /Containers.*prep.*initContainers.*web.*PodInitializing/,
  );
});

test('the trace is paged, walked with keys and panned', async () => {
  // In a short window, the tracks need more than one page.
  const page = await openWithFirstPod({ height: 500 });
  await goToEvent(page, { kind: 'hop', verb: '201', to: 'kubectl' }, 1);
  await page.keyboard.press('3');
  const trace = page.getByRole('region', { name: 'Trace: one track per component' });
  const fsync = trace.getByRole('button', { name: /^etcd-2: WAL fsync/ }).first();
  // The tracks of three API servers come first.
  do await trace.getByRole('button', { name: /more below/ }).click();
  while (fsync.current() === undefined);
  await fsync.click();
  await expect(trace.getByText('caused by MsgApp from etcd-1')).toBeVisible();
  const selected = page.session.state.selection?.id;
  await page.keyboard.press('.');
  expect(page.session.state.selection?.id).not.toBe(selected);
  await page.keyboard.press(',');
  expect(page.session.state.selection?.id).toBe(selected);

  const overview = trace.getByRole('slider');
  const start = async () => Number(await overview.getAttribute('aria-valuenow'));
  const before = await start();
  await overview.press('ArrowRight');
  expect(await start()).toBeGreaterThan(before);
});

test('the requests in the Trace tab are filtered', async () => {
  const page = await openWithFirstPod();
  await goToEvent(page, { kind: 'hop', verb: '201', to: 'kubectl' }, 1);
  await page.keyboard.press('3');
  await page.getByRole('radio', { name: 'Requests' }).click();
  const requests = page.getByRole('region', { name: 'Requests' });
  await requests.getByRole('combobox', { name: 'Wires' }).selectOption('http');
  await requests.getByRole('combobox', { name: 'Verbs' }).selectOption('POST');
  await expect(
    requests.getByRole('row', { name: /POST \/api\/v1\/namespaces\/default\/pods.* 201 / }),
  ).toHaveCount(1);
  await expect(requests.getByRole('row').filter({ hasText: 'MsgApp' })).toHaveCount(0);
});
