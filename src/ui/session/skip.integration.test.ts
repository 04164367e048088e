import { describe, expect, test } from 'vitest';
import { findSkipTarget, skipAhead } from './skip-ahead.ts';
import { goToLatest, skipToResult } from './skip.ts';
import { TimedSession } from './testing/timed-session.ts';

const SECOND = 1_000_000;
const CREATE = 'kubectl create deployment web --image=nginx:1.27';

/** With one etcd member, an idle cluster has far fewer events to compute. */
const open = (pace: 'step' | 'live') => TimedSession.open(pace, undefined, 'standard+single-cp');

describe('Skip to the result', () => {
  test.each([CREATE, 'kubectl get nope', 'sleep 200'])(
    'goes to the exit of %s and stays paused',
    async (line) => {
      const page = await open('step');
      await skipToResult(page.session, await page.type(line));
      expect(page.logs().at(-1)).toMatchObject({ stream: 'exit', atUs: page.session.playhead.us });
      expect(page.session.state).toMatchObject({ pace: 'step', playing: false });
    },
  );

  test('goes to the next output of a watch, and says so when there is none', async () => {
    const page = await open('step');
    const prompt = await page.type('kubectl get namespaces -w');
    await skipToResult(page.session, prompt);
    expect(page.logs().at(-1)?.text).toContain('kube-system');
    const { us } = page.session.playhead;
    await skipToResult(page.session, prompt);
    expect(page.session.playhead.us).toBe(us);
    expect(page.session.state.banners).toHaveLength(1);
  });

  test.each([0, SECOND])(
    'one press of "To the latest moment", %i µs back, finishes a command',
    async (backInUs) => {
      const page = await open('step');
      await page.type(`${CREATE} && kubectl rollout status deployment/web`);
      page.session.playhead.seek(page.session.playhead.us - backInUs);
      await goToLatest(page.session);
      expect(page.logs().at(-1)).toMatchObject({ stream: 'exit', text: '0' });
      expect(page.podPhases()).toEqual(['Running']);
    },
  );
});

describe('Skip ahead', () => {
  /** Lets the last action's immediate effects pass, and skips. Returns the target and the seconds skipped. */
  async function skip(page: TimedSession) {
    await page.wait(1, 100);
    const fromUs = page.session.playhead.us;
    const target = await findSkipTarget(page.session);
    if (target !== undefined) skipAhead(page.session, target);
    return { target, seconds: (page.session.playhead.us - fromUs) / SECOND };
  }

  test('is not offered in an idle cluster, which is not computed far ahead', async () => {
    const page = await open('live');
    expect((await skip(page)).target).toBeUndefined();
    expect(page.session.trace.frontierUs - page.session.playhead.us).toBeLessThan(5 * SECOND);
  });

  test('goes to the end of a sleep', async () => {
    const page = await open('live');
    await page.type('sleep 30');
    expect((await skip(page)).seconds).toBeCloseTo(29, 0);
    expect(page.logs().at(-1)?.stream).toBe('exit');
    expect(page.session.state).toMatchObject({ pace: 'live', playing: true });
  });

  test('goes to the end of an image pull, and then of a grace period', async () => {
    const page = await open('live');
    await page.type('kubectl run db --image=postgres:16 -- sleep 3600');
    await skip(page);
    expect(page.podPhases()).toEqual(['Running']);
    await page.type('kubectl delete pod db --wait=false');
    const { target, seconds } = await skip(page);
    expect(target).toMatchObject({ key: 'pods/default/db' });
    expect(seconds).toBeCloseTo(29, 0);
  });

  test('skips the back-offs of a crash loop', async () => {
    const page = await open('live');
    await page.type('kubectl run crash --image=busybox:1.36 -- false');
    const skips = [];
    for (let i = 0; i < 12; i += 1) skips.push(await skip(page));
    const long = skips.filter(({ seconds }) => seconds > 8);
    expect(long.length).toBeGreaterThan(1);
    for (const { target } of long) expect(target).toMatchObject({ key: 'pods/default/crash' });
  });

  test('goes to the moment when a dead node is marked as not ready', async () => {
    const page = await open('live');
    await page.session.act({ kind: 'fault', fault: { kind: 'crash', part: 'kubelet/node-1' } });
    await page.wait(1, 100);
    const { target, seconds } = await skip(page);
    expect(target).toMatchObject({ key: 'nodes/node-1' });
    expect(seconds).toBeGreaterThan(30);
  });

  test('ignores a target from a future that an action has replaced', async () => {
    const page = await open('live');
    await page.type('sleep 30');
    await page.wait(1, 100);
    const target = await findSkipTarget(page.session);
    const { atUs } = await page.type('sleep 60');
    await page.session.waitForFrontier(atUs + 40 * SECOND);
    skipAhead(page.session, target ?? expect.unreachable());
    expect(page.session.playhead.us).toBe(atUs);
  });
});
