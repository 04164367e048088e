import { describe, expect, test } from 'vitest';
import { skipAhead } from './player/skip-ahead.ts';
import { goToLatest, skipToResult } from './skip.ts';
import { TimedSession } from './testing/timed-session.ts';

const SECOND = 1_000_000;
const CREATE = 'kubectl create deployment web --image=nginx:1.27';

/** With one etcd member, an idle cluster has far fewer events to compute. */
const open = () => TimedSession.open(undefined, 'standard+single-cp');

describe('Skip to the result', () => {
  test.each([CREATE, 'kubectl get nope', 'sleep 200'])(
    'goes to the exit of %s and stays paused',
    async (line) => {
      const page = await open();
      const prompt = await page.type(line);
      page.session.playhead.pause();
      await skipToResult(page.session, prompt);
      expect(page.logs().at(-1)).toMatchObject({ stream: 'exit', atUs: page.session.playhead.us });
      expect(page.session.state).toMatchObject({ playing: false });
    },
  );

  test('goes to the next output of a watch, and says so when there is none', async () => {
    const page = await open();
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
      const page = await open();
      await page.type(`${CREATE} && kubectl rollout status deployment/web`);
      page.session.playhead.seek(page.session.playhead.us - backInUs);
      await goToLatest(page.session);
      expect(page.logs().at(-1)).toMatchObject({ stream: 'exit', text: '0' });
      expect(page.podPhases()).toEqual(['Running']);
    },
  );
});

describe('Skip ahead', () => {
  /** Lets the last action's immediate effects pass, and skips. Returns what has changed, and the seconds skipped. */
  async function skip(page: TimedSession) {
    await page.wait(1, 100);
    const {
      fromUs = 0,
      toUs = 0,
      changed,
    } = (await skipAhead(page.session, new AbortController().signal)) ?? {};
    expect(page.session.playhead.us).toBe(toUs);
    return { changed, seconds: Math.floor((toUs - fromUs) / SECOND) };
  }

  test('goes to the end of a sleep', async () => {
    const page = await open();
    await page.type('sleep 30');
    expect((await skip(page)).seconds).toBeCloseTo(29, 0);
    expect(page.logs().at(-1)?.stream).toBe('exit');
    expect(page.session.state).toMatchObject({ isLive: true, playing: true });
  });

  test('goes to the end of an image pull, and then of a grace period', async () => {
    const page = await open();
    await page.type('kubectl run db --image=postgres:16 -- sleep 3600');
    await skip(page);
    expect(page.podPhases()).toEqual(['Running']);
    await page.type('kubectl delete pod db --wait=false');
    const { changed, seconds } = await skip(page);
    expect(changed).toBe('pods/default/db');
    expect(seconds).toBeCloseTo(29, 0);
  });

  test('skips the back-offs of a crash loop', async () => {
    const page = await open();
    await page.type('kubectl run crash --image=busybox:1.36 -- false');
    const skips = [];
    for (let i = 0; i < 12; i += 1) skips.push(await skip(page));
    const long = skips.filter(({ seconds }) => seconds > 8);
    expect(long.length).toBeGreaterThan(1);
    for (const { changed } of long) expect(changed).toBe('pods/default/crash');
  });

  test('goes to the moment when a dead node is marked as not ready', async () => {
    const page = await open();
    await page.session.act({ kind: 'fault', fault: { kind: 'crash', part: 'kubelet/node-1' } });
    await page.wait(1, 100);
    const { changed, seconds } = await skip(page);
    expect(changed).toBe('nodes/node-1');
    expect(seconds).toBeGreaterThan(30);
  });

  test('gives up if an action replaces the future', async () => {
    const page = await open();
    await page.type('sleep 30');
    await page.wait(1, 100);
    const skipped = skipAhead(page.session, new AbortController().signal);
    const { atUs } = await page.type('sleep 60');
    expect([await skipped, page.session.playhead.us]).toEqual([undefined, atUs]);
  });
});
