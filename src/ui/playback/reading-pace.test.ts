import { expect, test } from 'vitest';
import type { HopEvent } from '../../protocol/trace.ts';
import type { NarratedStep, StoryStep } from '../narration/story-step.ts';
import { PaceMap } from './pace.ts';
import { type ReadingPace, advanceAtReadingPace } from './reading-pace.ts';

const storyStep = (atUs: number, standUs = atUs, change: Partial<NarratedStep> = {}): NarratedStep => ({
  kind: 'narrated',
  root: 0,
  atUs,
  standUs,
  what: { code: 'a' },
  why: { code: 'b' },
  event: 0,
  lights: [],
  chapter: 'store',
  subject: '',
  ...change,
});

const hop = (id: number, atUs: number, dueAtUs: number): HopEvent => ({
  kind: 'hop',
  id,
  atUs,
  dueAtUs,
  cause: 0,
  background: false,
  from: 'a',
  to: 'b',
  wire: 'http',
  verb: 'GET',
  label: '',
  role: 'event',
  exchange: 0,
  subject: '',
  sizeInBytes: 0,
});

function reading(storySteps: readonly StoryStep[], change: Partial<ReadingPace> = {}): ReadingPace {
  const pace = new PaceMap({ counts: () => true });
  pace.extend([hop(1, 1_000, 1_300), hop(2, 1_400, 1_700), hop(3, 9_000_000, 9_000_300)], 9_000_300);
  return { storySteps, secondsOf: () => 4, pace, knownUs: 9_000_300, quiet: false, ...change };
}

/** Seconds that are played until `us` is reached, in frames as a screen makes them. */
function secondsUntil(line: ReadingPace, fromUs: number, us: number): number {
  let at = fromUs;
  for (let frames = 0; frames < 10_000; frames += 1) {
    if (at >= us) return frames / 60;
    at = advanceAtReadingPace(line, at, 1 / 60).us;
  }
  return Number.POSITIVE_INFINITY;
}

test('each beat stays for its words and a look, however much or little happens in it', () => {
  const line = reading([
    storyStep(1_000, 1_150),
    storyStep(1_750),
    storyStep(1_751),
    storyStep(9_000_000, 9_000_150),
  ]);
  expect(secondsUntil(line, 1_000, 1_750)).toBeCloseTo(5.2, 1);
  expect(secondsUntil(line, 1_750, 1_751)).toBeCloseTo(5.2, 1);
  expect(secondsUntil(line, 1_751, 9_000_000)).toBeCloseTo(5.2, 1);
});

test('an opening, before anything moves, stays for its words alone', () => {
  const line = reading([storyStep(400, 400, { chapter: 'ask' }), storyStep(1_000, 1_150)]);
  expect(secondsUntil(line, 400, 1_000)).toBeCloseTo(4, 1);
});

test('the message that a beat speaks of is on its way for most of that time', () => {
  const line = reading([storyStep(1_000, 1_150), storyStep(1_750)]);
  expect(secondsUntil(line, 1_000, 1_300)).toBeCloseTo(5.2 * 0.65, 1);
});

test('behind the last beat it waits until it is known how long that may last', () => {
  const line = reading([storyStep(1_000, 1_150)]);
  expect(advanceAtReadingPace(line, 1_000, 100)).toMatchObject({ us: 1_300, waits: true });
  expect(advanceAtReadingPace({ ...line, quiet: true }, 1_300, 1)).toEqual({
    us: 1_300,
    rest: 1,
    waits: false,
  });
});

test('an ending goes on by itself, and so does a time of which nothing is told', () => {
  expect(
    advanceAtReadingPace(reading([storyStep(1_000, 1_000, { ending: 'done' })]), 1_400, 1),
  ).toMatchObject({ rest: 1 });
  expect(advanceAtReadingPace(reading([]), 1_400, 1)).toMatchObject({ us: 1_400, rest: 1 });
  expect(advanceAtReadingPace(reading([storyStep(0)], { secondsOf: () => 0 }), 1_400, 1)).toMatchObject({
    rest: 1,
  });
});
