import { afterAll, test } from 'vitest';
import { CASES } from '../../src/ui/scene/testing/cases.ts';
import { casePlayer } from './case-player.ts';
import { checkReplay, QUICK_CASES } from './replay-checks.ts';

const { play, forget } = casePlayer(QUICK_CASES.map((name) => CASES[name]));
// The worker goes on to other files, and would keep the clusters.
afterAll(forget);

test.each(QUICK_CASES)('replays/%s is true and legible, and matches its pin and its transcript', (name) => {
  checkReplay(name, play(CASES[name]));
});
