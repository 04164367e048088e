/** Next, Back and What if, in a session on the real engine. */
import { expect, test } from 'vitest';
import type { Decision } from '../../protocol/view-state.ts';
import type { SchedulingChanges } from '../../protocol/what-if.ts';
import { translatorFor } from '../kit/i18n.ts';
import { schedulingCyclesOf } from '../narration/decision/cycles.ts';
import { motionSecondsOf, type StoryStep } from '../narration/story-step.ts';
import { closeOnCanvas } from '../session/change-canvas.ts';
import { openDecision } from '../session/open-decision.ts';
import { TimedSession } from '../session/testing/timed-session.ts';
import { PodStory } from '../story/pod-story.ts';

const POD = 'pods/default/web';

async function runPod(): Promise<TimedSession> {
  const page = await TimedSession.open();
  await page.type('kubectl run web --image=nginx:1.27');
  await page.wait(8, 500);
  return page;
}

async function openAtFirstStep(): Promise<{ page: TimedSession; step: (index: number) => StoryStep }> {
  const page = await runPod();
  const { session } = page;
  openDecision(session, POD);
  session.narrateScene(new PodStory(POD, translatorFor('en')));
  const step = (index: number) => session.storySteps[index] as StoryStep;
  session.playhead.seek(step(0).standUs);
  return { page, step };
}

test('Next plays one motion and holds, a second Next finishes it, and Back returns', async () => {
  const { page, step } = await openAtFirstStep();
  const { playhead } = page.session;
  const shareOf = ({ atUs, standUs }: StoryStep) => (playhead.us - atUs) / (standUs - atUs);
  playhead.step(1, 'storyStep');
  await page.wait((motionSecondsOf(step(1)) ?? 0) / 2);
  expect(shareOf(step(1))).toBeCloseTo(0.5, 1);
  await page.wait(3);
  expect(playhead.us).toBe(step(1).standUs);

  playhead.step(1, 'storyStep');
  await page.wait(0.2);
  playhead.step(1, 'storyStep');
  await page.wait(0.2);
  expect(playhead.us).toBe(step(2).standUs);
  playhead.step(-1, 'storyStep');
  expect(playhead.us).toBe(step(1).standUs);

  page.session.set({ reducedMotion: true });
  playhead.step(1, 'storyStep');
  expect(playhead.us).toBe(step(2).standUs);
});

test('Play gives a motion its own time, however short its events are', async () => {
  const { page, step } = await openAtFirstStep();
  const { playhead, storySteps } = page.session;
  const filter = step(storySteps.findIndex(({ what }) => what.code.startsWith('scene.schedule.filter')));
  playhead.seek(filter.atUs);
  playhead.play();
  await page.wait((motionSecondsOf(filter) ?? 0) / 2);
  expect((playhead.us - filter.atUs) / (filter.standUs - filter.atUs)).toBeCloseTo(0.5, 1);
});

test.each(['atUs', 'standUs'] as const)('Play moves at once from the first step’s %s', async (instant) => {
  const { page, step } = await openAtFirstStep();
  const { playhead } = page.session;
  playhead.seek(step(0)[instant]);
  playhead.play();
  await page.wait(0.3);
  expect(playhead.us).toBeGreaterThan(step(1).atUs);
});

test('closing the decision returns a Live cluster to now', async () => {
  const { session } = await runPod();
  const nowUs = Math.floor(session.playhead.us);
  openDecision(session, POD);
  expect(session.playhead.isInPast).toBe(true);
  closeOnCanvas(session, 'decision');
  expect([session.state.isLive, Math.floor(session.playhead.us)]).toEqual([true, nowUs]);
});

test('Back to Live closes the decision', async () => {
  const { session } = (await openAtFirstStep()).page;
  session.player.leave();
  expect(session.state).toMatchObject({ canvas: { kind: 'cluster' }, isLive: true });
  expect([session.playhead.isInPast, session.playhead.playing]).toEqual([false, true]);
});

test('What if gets the scheduler’s answer, and leaves the run as it is', async () => {
  const { session } = await runPod();
  session.playhead.pause();
  const [cycle] = schedulingCyclesOf(session.trace, POD);
  const { scheduler = '', decision: original } = cycle ?? {};
  const ask = (changes: Partial<SchedulingChanges>) =>
    new Promise<Decision | null>((resolve) => {
      const request = {
        scheduler,
        atUs: original?.startedAtUs ?? 0,
        milliCpu: 0,
        tainted: [],
        cordoned: [],
        ...changes,
      };
      session.ask({ kind: 'what-if', ...request }, (update) => {
        if (update.kind === 'what-if') resolve(update.decision);
        return update.kind === 'what-if';
      });
    });
  const hash = () =>
    new Promise<string>((resolve) => {
      session.ask({ kind: 'state-hash', atUs: Math.floor(session.playhead.us) }, (update) => {
        if (update.kind === 'state-hash') resolve(update.stateHash);
        return update.kind === 'state-hash';
      });
    });
  const before = await hash();
  expect(await ask({})).toEqual(original);
  expect((await ask({ tainted: ['node-1'], cordoned: ['node-3'] }))?.chosen).toBe('node-2');
  expect((await ask({ milliCpu: 4000 }))?.chosen).not.toBe('');
  expect((await ask({ milliCpu: 4100 }))?.message).toContain('3 Insufficient cpu');
  expect(await hash()).toBe(before);
});
