import { expect, it } from 'vitest';
import { makeAdaptiveQuality } from './adaptive-quality.ts';

/** Plays frames that lie `gapInMs` apart; answers at which of them the detail changed. */
function player() {
  const thrift = makeAdaptiveQuality();
  let now = 0;
  let was = false;
  return (gapInMs: number, frames: number): readonly string[] => {
    const turns: string[] = [];
    for (let i = 1; i <= frames; i += 1) {
      now += gapInMs;
      const is = thrift.next(now);
      if (is !== was) turns.push(`${is ? 'less' : 'all'} at ${i}`);
      was = is;
    }
    return turns;
  };
}

it('draws less after a second of slow frames, and everything again after quick ones', () => {
  const play = player();
  expect(play(16, 200)).toEqual([]);
  const [less, ...others] = play(60, 200);
  expect(less).toMatch(/^less at \d+$/);
  expect(others).toEqual([]);
  expect(play(30, 200)).toEqual([]);
  expect(play(16, 200)).toEqual([expect.stringMatching(/^all at \d+$/)]);
});

it('takes neither one slow frame nor a pause for a slow machine', () => {
  const play = player();
  for (let i = 0; i < 20; i += 1) expect([...play(16, 40), ...play(200, 1), ...play(5000, 1)]).toEqual([]);
});
