import { expect, test } from 'vitest';
import type { TraceUpdate } from '../../protocol/update.ts';
import { BranchPositions } from './branch-positions.ts';
import type { Playhead } from './playhead.ts';

test('the playhead returns once to where it left a branch, and keeps its time on later switches', () => {
  const playhead = { us: 20, place: (us: number) => void (playhead.us = us) };
  const positions = new BranchPositions(playhead as unknown as Playhead);
  const switchFrom = (us: number): number => {
    playhead.us = us;
    positions.follow({ branch: 'main', rewindToUs: 0, frontierUs: 100 } as TraceUpdate, true);
    return playhead.us;
  };
  positions.markLeft('main');
  expect([switchFrom(50), switchFrom(70), switchFrom(200)]).toEqual([20, 70, 100]);
});
