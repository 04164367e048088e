import { describe, expect, test } from 'vitest';
import { memoryJournal } from '../storage/journal.ts';
import { TimedSession } from './testing/timed-session.ts';

const SECOND = 1_000_000;

describe('Live', () => {
  test('an idle cluster runs in real time, on two frames a second', async () => {
    const page = await TimedSession.open();
    // The scene may show the last events of the boot for four seconds.
    await page.wait(6);
    const { playhead, state } = page.session;
    const [fromUs, frames] = [playhead.us, page.frames.count];
    await page.wait(4);
    expect(state).toMatchObject({ isLive: true, playing: true, speed: 1 });
    expect(playhead.us - fromUs).toBe(4 * SECOND);
    expect(page.frames.count - frames).toBe(8);
  });

  test.each(['kubectl get nodes', 'kubectl create deployment web --image=nginx:1.27'])(
    '%s exits after as much playback as it took in the cluster',
    async (line) => {
      const page = await TimedSession.open();
      await page.wait(2);
      await page.type(line);
      await page.wait(0.2);
      expect(page.logs().at(-1)).toMatchObject({ stream: 'exit', text: '0' });
    },
  );

  test('the time that it takes to apply a command counts toward its duration', async () => {
    const page = await TimedSession.open();
    // A browser's frames leave the playhead between two microseconds.
    await page.wait(1, 100);
    page.session.playhead.advance(0.000_000_5);
    const typed = page.type('kubectl get nodes');
    page.frames.next(100);
    await typed;
    expect(page.logs().at(-1)).toMatchObject({ stream: 'exit', text: '0' });
  });

  test('commands that are typed while time runs all stay on one branch', async () => {
    const page = await TimedSession.open();
    await page.wait(1, 100);
    const sent = [];
    for (const name of ['a', 'b', 'c']) {
      sent.push(page.session.kubectl(`kubectl create configmap ${name}`, name));
      const atUs = page.session.playhead.us;
      page.frames.next(100);
      expect(page.session.playhead.us).toBe(atUs);
    }
    await Promise.all(sent);
    await page.wait(1);
    expect(page.session.state.branches.map(({ journal }) => journal.length)).toEqual([3]);
  });

  test('a command in the past runs at now while playing, and branches while paused', async () => {
    const page = await TimedSession.open();
    const { playhead } = page.session;
    await page.wait(3, 100);
    const nowUs = playhead.us;
    playhead.seek(nowUs - 2 * SECOND);
    expect((await page.type('kubectl get pods')).atUs).toBe(nowUs);
    expect(page.session.state.branches).toHaveLength(1);
    playhead.pause();
    playhead.seek(nowUs - 2 * SECOND);
    await page.type('kubectl get nodes');
    expect(page.session.state.branches).toHaveLength(2);
  });

  test('choosing Live in the past goes to now', async () => {
    const page = await TimedSession.open();
    const { session } = page;
    await page.wait(2, 100);
    const nowUs = session.playhead.us;
    session.playhead.pause();
    session.playhead.seek(nowUs - SECOND);
    session.player.leave();
    expect(session.state).toMatchObject({ isLive: true, playing: true, playheadUs: nowUs });
  });

  test.each([
    [20, 20],
    [7_200, 60],
  ])('after %i s in a hidden tab, the cluster catches up by %i s', async (hiddenInSeconds, expected) => {
    const page = await TimedSession.open();
    await page.wait(1, 100);
    const fromUs = page.session.playhead.us;
    page.frames.next(hiddenInSeconds * 1000);
    await page.wait(1, 100);
    expect((page.session.playhead.us - fromUs) / SECOND).toBeCloseTo(expected + 1, 0);
  });

  test('a reset starts a fresh cluster that keeps running', async () => {
    const page = await TimedSession.open();
    const bootedUs = page.session.playhead.us;
    await page.type('kubectl run web --image=nginx:1.27');
    await page.wait(5, 500);
    await page.session.reset();
    await page.wait(2, 100);
    expect((page.session.playhead.us - bootedUs) / SECOND).toBeCloseTo(2, 0);
    expect(page.podPhases()).toEqual([]);
  });

  test('a reload resumes Live, also with reduced motion', async () => {
    const journal = memoryJournal();
    const first = await TimedSession.open(journal);
    await first.type('kubectl get nodes');
    await first.session.saveNow();
    const { session } = await TimedSession.open(journal);
    expect(session.state).toMatchObject({ isLive: true, playing: true, hasActed: true });
    session.set({ reducedMotion: true });
    session.playhead.pause();
    await session.kubectl('kubectl get pods');
    expect(session.state.playing).toBe(true);
  });
});

test('Live and stories each keep their own speed', async () => {
  const page = await TimedSession.open();
  const { session } = page;
  session.playhead.setSpeed(10);
  await session.player.play([await page.type('kubectl get nodes')]);
  expect(session.state).toMatchObject({ isLive: false, speed: 1 });
  session.player.leave();
  expect(session.state).toMatchObject({ isLive: true, speed: 10 });
});
