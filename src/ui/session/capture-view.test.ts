import { expect, test } from 'vitest';
import { memoryJournal } from '../storage/journal.ts';
import { samplePort } from './testing/sample-port.ts';
import { Session } from './session.ts';
import { openCaptureView } from './capture-view.ts';

const frames = { nowInMs: () => 0, request: () => () => undefined };

test('pictures and films have an instant of their own: the page stays where it is', async () => {
  const session = new Session({
    port: samplePort(),
    frames,
    journal: memoryJournal(),
    seed: 1,
    preset: 'standard',
  });
  await session.start();
  await Promise.resolve();
  session.playhead.pause();
  const stoodAtUs = session.playhead.us;
  const still = openCaptureView(session, {});
  still.show(12_000_000, true);
  expect(still.view.state.playheadUs).toBe(12_000_000);
  expect(still.view.state.roster).toEqual(session.state.roster);
  // The same film each time: it goes by the reader's seconds and not by a clock.
  const play = () => {
    still.show(12_000_000, true);
    return Array.from({ length: 100 }, () => still.advance(0.1));
  };
  const instants = play();
  expect(instants.at(-1)).toBeGreaterThan(12_000_500);
  expect(instants).toEqual([...instants].sort((a, b) => a - b));
  expect(play()).toEqual(instants);
  expect(session.playhead.us).toBe(stoodAtUs);
  still.close();
});
