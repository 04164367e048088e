import { expect, test } from 'vitest';
import { runGesture } from './gesture.ts';
import { TimedSession } from './testing/timed-session.ts';
import { runningPrompt } from '../trace/terminal-commands.ts';

test('gestures start their chapters, and leave a busy terminal alone', async () => {
  const page = await TimedSession.open();
  const { session } = page;
  session.set({ isMainSession: true, place: { kind: 'playground' } });
  const runPod = (name: string) =>
    runGesture(session, {
      action: { kind: 'kubectl', session: 't1', line: `kubectl run ${name} --image=nginx:1.27` },
      trigger: 'click',
    });
  const watch = await page.type('kubectl get pods -w');

  await runPod('web');
  expect(session.state.replay?.prompt).toMatchObject({ source: 't2' });
  expect(page.podPhases()).toEqual([]);
  await runPod('api');
  expect(session.state.replay?.prompt).toMatchObject({ text: expect.stringContaining('api') });
  expect(session.state.player.waiting[0]).toMatchObject({ prompt: { text: expect.stringContaining('web') } });
  session.player.leave();
  expect(page.podPhases()).toEqual(['Running', 'Running']);

  await runGesture(session, { action: { kind: 'add-machine', machine: 'node-4' }, trigger: 'click' });
  expect(session.state).toMatchObject({ replay: { prompt: { code: 'root.machine-added' } }, banners: [] });

  session.set({ slowMotion: false });
  await Promise.all([runPod('db'), runPod('cache')]);
  await page.wait(1, 500);
  expect(page.podPhases()).toHaveLength(4);
  expect(session.state.branches.map(({ journal }) => journal.length)).toEqual([6]);
  expect(runningPrompt(session.trace, 't1', session.playhead.us)).toEqual(watch);

  await session.act({
    kind: 'kubectl',
    session: 't2',
    line: 'kubectl config set-context --current --namespace=kube-public',
  });
  await page.wait(1, 500);
  await runPod('mail');
  await page.wait(1, 500);
  expect(session.trace.objectAt('pods/default/mail', session.playhead.us)).toBeDefined();
});

test('a gesture that waits for its turn does not run on the cluster that a reset brings', async () => {
  const page = await TimedSession.open();
  const { session } = page;
  session.set({ isMainSession: true, place: { kind: 'playground' } });
  await page.type('kubectl get pods');
  const gesture = runGesture(session, {
    action: { kind: 'add-machine', machine: 'node-4' },
    trigger: 'click',
  });
  await Promise.all([session.reset(), gesture]);
  await page.wait(1, 500);
  expect(session.state.branches.map(({ journal }) => journal.length)).toEqual([1, 0]);
});
