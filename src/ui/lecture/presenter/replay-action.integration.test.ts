import { expect, test } from 'vitest';
import { memoryJournal } from '../../storage/journal.ts';
import { Session } from '../../session/session.ts';
import { realEngine } from '../../session/testing/real-engine.ts';
import { whenReady } from '../../session/when-ready.ts';
import { lastActionBefore, replayAction } from './replay-action.ts';

/** Frames that come when they are asked for, a tenth of a second apart. */
function handFrames() {
  let nowMs = 0;
  let due: ((nowInMs: number) => void) | null = null;
  return {
    frames: {
      nowInMs: () => nowMs,
      request: (tick: (nowInMs: number) => void) => {
        due = tick;
        return () => {
          due = null;
        };
      },
    },
    next: () => {
      nowMs += 100;
      const tick = due;
      due = null;
      tick?.(nowMs);
      return nowMs / 1000;
    },
  };
}

const session = new Session({
  port: realEngine(),
  frames: { nowInMs: () => 0, request: () => () => undefined },
  journal: memoryJournal(),
  seed: 1,
  preset: 'standard',
  settings: { depth: 1, reducedMotion: true },
});

await session.start();
await whenReady(session.store);
await session.runFirstPod();
await session.waitForFrontier(session.playhead.us + 5_000_000);
session.playhead.seek(session.trace.frontierUs);

test('the last act is over when kubectl has its answer, and concerns who had a part in it', () => {
  const act = lastActionBefore(session.trace, session.storySteps, session.playhead.us);
  const told = session.trace.notes.find(({ code }) => code === 'root.action');
  expect(act?.fromUs).toBe(told?.atUs);
  const answer = session.trace.foreground.findLast((event) => event.kind === 'hop' && event.to === 'kubectl');
  expect(act?.toUs).toBe(answer?.kind === 'hop' ? answer.dueAtUs : 0);
  const kinds = new Set(act?.about.map((id) => id.replace(/\/.*|-\d+$/, '')));
  expect([...kinds].sort()).toEqual(['etcd', 'kube-apiserver', 'kubectl']);
  expect(act?.moves.length).toBeGreaterThan(1);
});

test('of an act that goes on, only what the class has seen is shown; before it nothing is', () => {
  const us = session.playhead.us;
  const act = lastActionBefore(session.trace, session.storySteps, us);
  if (act === null) throw new Error('there is an act');
  const half = Math.floor((act.fromUs + act.toUs) / 2);
  expect(lastActionBefore(session.trace, session.storySteps, half)?.toUs).toBeLessThanOrEqual(half);
  expect(lastActionBefore(session.trace, session.storySteps, act.fromUs - 1)).toBeNull();
});

test.each([false, true])(
  'it goes forward from the act to its end and takes its time (reduced motion: %s)',
  (isStill) => {
    session.set({ reducedMotion: isStill });
    const act = lastActionBefore(session.trace, session.storySteps, session.trace.frontierUs);
    if (act === null) throw new Error('there is an act');
    const { frames, next } = handFrames();
    const places: number[] = [];
    let hasEnded = false;
    replayAction(session, act, frames, () => {
      hasEnded = true;
    });
    let seconds = 0;
    for (let i = 0; i < 600 && !hasEnded; i += 1) {
      places.push(session.playhead.us);
      seconds = next();
    }
    expect(hasEnded).toBe(true);
    expect(places[0]).toBe(act.fromUs);
    expect(places).toEqual([...places].sort((one, two) => one - two));
    expect(places.at(-1)).toBeGreaterThan(act.fromUs);
    expect(seconds).toBeGreaterThan(3);
    expect(seconds).toBeLessThan(30);
  },
);
